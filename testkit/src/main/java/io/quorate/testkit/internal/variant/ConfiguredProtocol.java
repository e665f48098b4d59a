package io.quorate.testkit.internal.variant;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.api.Configuration;
import io.quorate.api.ConfigurationException;
import io.quorate.api.NodeId;
import io.quorate.internal.config.SimulatedParts;
import io.quorate.spi.Channel;
import io.quorate.spi.Mark;
import io.quorate.spi.Protocol;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ProtocolSetup;
import io.quorate.spi.ReconfigurationPolicy;
import io.quorate.spi.StoredProgress;
import io.quorate.spi.wire.MessageCodec;
import java.util.List;
import java.util.Optional;

/**
 * A protocol that carries its settings through the simulator. A cluster that begins with it uses its policy, and a failure
 * names its settings.
 *
 * @param plain the factory that does the work
 * @param variant the settings that have an effect on the protocol, its election or the policy
 * @param policy empty if the settings leave the policy to the simulator
 */
public record ConfiguredProtocol(ProtocolFactory plain, Variant variant, Optional<ReconfigurationPolicy> policy)
        implements ProtocolFactory {
    private static final String ELECTION = "leader-election";
    private static final String TIME = ".* [\\d.]+(ms|millis|milliseconds?|s|seconds?)|\\S*timeout \\d+";

    /** Creates a protocol of the class path, and drops the settings that have no effect on it. */
    public static ConfiguredProtocol of(String name, Variant wanted) {
        boolean needsElection =
                SimulatedParts.of(name, Variant.DEFAULTS.settings()).sections().contains(ELECTION);
        SimulatedParts parts = SimulatedParts.of(
                name,
                wanted.inSections(section -> needsElection || !section.equals(ELECTION))
                        .settings());
        Variant used = wanted.inSections(parts.sections()::contains);
        boolean hasPolicy = used.settings().keySet().stream().anyMatch(key -> key.startsWith("reconfiguration"));
        return new ConfiguredProtocol(
                parts.protocol(), used, hasPolicy ? Optional.of(parts.policy()) : Optional.empty());
    }

    /** Views any factory as a configured one. An ordinary factory has no settings. */
    public static ConfiguredProtocol from(ProtocolFactory factory) {
        return factory instanceof ConfiguredProtocol configured
                ? configured
                : new ConfiguredProtocol(factory, Variant.DEFAULTS, Optional.empty());
    }

    /** Returns the name of a protocol together with its settings. */
    public static String label(ProtocolFactory factory) {
        return from(factory).variant.label(factory.name());
    }

    /** Returns those settings of the protocol's plugin and its election that are times, such as {@code election-timeout 750ms}. */
    public List<String> times() {
        Config settings = ConfigFactory.parseMap(variant.settings())
                .withFallback(ConfigFactory.defaultReference().getConfig("quorate"));
        return sections().stream()
                .filter(section -> section.startsWith("protocol-") || section.startsWith(ELECTION + "-"))
                .filter(settings::hasPath)
                .flatMap(section -> settings.getConfig(section).entrySet().stream())
                .map(setting -> setting.getKey() + " "
                        + setting.getValue().unwrapped().toString().replace(" ", ""))
                .filter(setting -> setting.matches(TIME))
                .sorted()
                .toList();
    }

    private List<String> sections() {
        try {
            return SimulatedParts.of(name(), variant.settings()).sections();
        } catch (ConfigurationException e) {
            return List.of(); // The factory belongs to no plugin.
        }
    }

    @Override
    public String name() {
        return plain.name();
    }

    @Override
    public List<String> problems(Configuration configuration) {
        return plain.problems(configuration);
    }

    @Override
    public boolean changesVoters() {
        return plain.changesVoters();
    }

    @Override
    public boolean feedsLearners() {
        return plain.feedsLearners();
    }

    @Override
    public boolean hasAutomaticTimeouts() {
        return plain.hasAutomaticTimeouts();
    }

    @Override
    public Optional<byte[]> firstState(NodeId leader) {
        return plain.firstState(leader);
    }

    @Override
    public StoredProgress progress(byte[] state, Mark last) {
        return plain.progress(state, last);
    }

    @Override
    public Protocol create(ProtocolSetup setup) {
        return plain.create(setup);
    }

    @Override
    public MessageCodec codec(Channel channel) {
        return plain.codec(channel);
    }
}

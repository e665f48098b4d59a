package io.quorate.benchmarks.run;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.benchmarks.cluster.Quorates;
import io.quorate.benchmarks.ideal.Ideal;
import io.quorate.cli.UsageException;
import io.quorate.testkit.internal.variant.ConfiguredProtocol;
import io.quorate.testkit.internal.variant.Variant;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The option {@code --set}, which turns each candidate of Quorate into one for each combination of settings. */
final class SetOption {
    @Option(
            names = "--set",
            paramLabel = "KEY=VALUES",
            description = "A setting of a storage, a transport, a protocol or an election, such as transport=tcp,grpc."
                    + " Repeat it for other keys. Every combination of the values is a candidate.")
    private List<String> options = List.of();

    boolean concernsStorage() {
        return variants().get(0).settings().keySet().stream().anyMatch(key -> key.startsWith("storage"));
    }

    /** Returns the labels of all candidates. Refuses a setting that is wrong, or that no candidate reads. */
    List<String> apply(List<String> names) {
        if (options.isEmpty()) {
            return names;
        }
        List<String> labels = new ArrayList<>();
        List<Variant> used = new ArrayList<>();
        for (String name : names) {
            boolean isQuorate = !Candidates.isPeer(name) && !name.equals(Ideal.NAME);
            for (Variant wanted : variants()) {
                Variant read = isQuorate ? readBy(name, wanted) : Variant.DEFAULTS;
                used.add(read);
                labels.add(withoutDefaults(read).label(name));
            }
        }
        variants().get(0).keyMissingFrom(used).ifPresent(key -> {
            throw new UsageException("--set " + key + " has no effect on " + String.join(", ", names)
                    + ": a candidate takes the settings of its own storage, transport, protocol and election, except"
                    + " addresses and directories. Choose protocols with --only, and other plugins with --set");
        });
        return labels.stream().distinct().toList();
    }

    private List<Variant> variants() {
        try {
            return Variant.combinations(options);
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        }
    }

    private static Variant readBy(String name, Variant wanted) {
        String protocol = Candidates.plainOf(name);
        Variant ofCore = ConfiguredProtocol.of(protocol, wanted).variant();
        Quorates asked = new Quorates(protocol, wanted);
        Variant ofIo = wanted.inSections(List.of(
                "storage", "transport", "storage-" + asked.storage(), "transport-" + asked.transport())::contains);
        Variant read = wanted.only(key ->
                        ofCore.settings().containsKey(key) || ofIo.settings().containsKey(key))
                .only(key -> !key.matches("reconfiguration.*|.*\\.(directory|bind)"));
        new Quorates(protocol, read).check();
        UsageException.check(
                !name.endsWith("-cached")
                        || (asked.storage().equals("file")
                                && !read.settings().containsKey("storage-file.direct-writes")),
                name + " has the storage file without direct writes; give these settings to " + protocol);
        return read;
    }

    /** The candidate with the defaults keeps its plain name, and the report compares the others with it. */
    private static Variant withoutDefaults(Variant variant) {
        Config defaults = ConfigFactory.defaultReference().getConfig("quorate");
        return variant.only(key -> !defaults.hasPath(key)
                || !defaults.getValue(key)
                        .unwrapped()
                        .toString()
                        .replace(" ", "")
                        .equals(variant.settings().get(key)));
    }
}

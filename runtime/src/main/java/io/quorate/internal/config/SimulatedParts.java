package io.quorate.internal.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ReconfigurationPolicy;
import java.util.List;
import java.util.Map;

/**
 * The plugins of a configuration that need no thread and no file, so that a simulator can run them.
 *
 * @param protocol the protocol with its election
 * @param policy the policy for changes
 * @param sections the keys directly below {@code quorate} that choose or configure these parts
 */
public record SimulatedParts(ProtocolFactory protocol, ReconfigurationPolicy policy, List<String> sections) {
    /**
     * Creates the parts from settings whose keys lack the prefix {@code quorate}.
     *
     * @throws io.quorate.api.ConfigurationException if a key is unknown, or a part refuses its settings
     */
    public static SimulatedParts of(String protocol, Map<String, String> settings) {
        Config config = ConfigFactory.parseMap(settings, "the command line")
                .withValue("protocol", ConfigValueFactory.fromAnyRef(protocol, "the name of the protocol"));
        return ReplicaBuilder.DEFAULT
                .factory(config.atKey(ReferenceSettings.ROOT))
                .simulated();
    }
}

package io.quorate.examples.cli;

import io.quorate.cli.UsageException;
import io.quorate.testkit.internal.variant.ConfiguredProtocol;
import io.quorate.testkit.internal.variant.Variant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The option {@code --set} of the commands that simulate. */
final class SetOption {
    @Option(
            names = "--set",
            paramLabel = "KEY=VALUES",
            description =
                    "A setting of a protocol, an election or a policy, such as leader-election=ble,pulse. Repeat it"
                            + " for other keys. Every combination of the values runs with the same seeds.")
    private List<String> options = List.of();

    List<Variant> variants() {
        try {
            return Variant.combinations(options);
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        }
    }

    /** Returns each protocol in all variants that differ for it. Refuses a setting that has an effect on none. */
    List<ConfiguredProtocol> configure(List<String> protocols) {
        Map<String, ConfiguredProtocol> byLabel = new LinkedHashMap<>();
        for (String name : protocols) {
            for (Variant variant : variants()) {
                ConfiguredProtocol protocol = ConfiguredProtocol.of(name, variant);
                byLabel.putIfAbsent(ConfiguredProtocol.label(protocol), protocol);
            }
        }
        List<Variant> used =
                byLabel.values().stream().map(ConfiguredProtocol::variant).toList();
        variants().get(0).keyMissingFrom(used).ifPresent(key -> {
            throw new UsageException("--set " + key + " has no effect on a simulation of "
                    + String.join(" and ", protocols) + ": " + advice(key));
        });
        return List.copyOf(byLabel.values());
    }

    private static String advice(String key) {
        return switch (key.split("[.-]", 2)[0]) {
            case "protocol" -> "choose the protocol with --protocol";
            case "leader" ->
                "of the published protocols, only omnipaxos takes an election; use --protocol omnipaxos"
                        + " and --set leader-election=NAME";
            case "reconfiguration" -> "choose the policy that reads it with --set reconfiguration=NAME";
            case "storage", "transport" ->
                "disks and links are simulated; measure real ones with ./quorate bench --set";
            default -> "the simulator takes only the settings of protocols, elections and policies";
        };
    }
}

package io.quorate.system.stored;

import com.typesafe.config.ConfigUtil;
import io.quorate.internal.admin.AdminClient;
import io.quorate.testkit.FreePorts;
import io.quorate.transport.tcp.TcpDialer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The configuration files and directories of one cluster. Its logs keep only a few hundred deposits. */
final class BankFiles {
    static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final String LIMITS = """
            clients.allow.anonymous = [Open, Deposit, Balances, coordination]
            storage-file { segment-bytes = 64KiB, spare-bytes = 0 }
            snapshots { entries = 100, step = 100, margin-entries = 20, max-log-entries = 300 }
            snapshots { bytes = 64KiB, margin-bytes = 16KiB, max-log-bytes = 64KiB }
            """;

    private final Path directory;
    private final String protocol;
    private final String settings;
    private final Map<String, String> addresses = new TreeMap<>();

    /** Writes the files of a cluster that has the name of its directory. */
    BankFiles(Path directory, String protocol, int members) throws IOException {
        this(directory, protocol, members, LIMITS);
    }

    /** Writes the files for another application, with its own rights and limits. */
    BankFiles(Path directory, String protocol, int members, String settings) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.protocol = protocol;
        this.settings = settings;
        for (int i = 1; i <= members; i++) {
            addresses.put("n" + i, FreePorts.address());
        }
        for (String node : nodes()) {
            write(node, members());
        }
    }

    /** Writes the file of a node that waits to join. */
    void add(String node) throws IOException {
        String address = FreePorts.address();
        write(node, members() + ", address = \"" + address + "\"");
        addresses.put(node, address);
    }

    void remove(String node) {
        addresses.remove(node);
    }

    private String members() {
        return nodes().stream()
                .map(node -> node + " = \"" + address(node) + "\"")
                .collect(Collectors.joining(", ", "members { ", " }"));
    }

    private void write(String node, String members) throws IOException {
        List<String> lines = List.of(
                "quorate {",
                "cluster = " + directory.getFileName() + ", node = " + node + ", protocol = " + protocol,
                members,
                "storage-file.directory = " + ConfigUtil.quoteString(log(node).toString()),
                "state.directory = " + ConfigUtil.quoteString(state(node).toString()),
                settings,
                "}");
        Files.write(file(node), lines);
    }

    List<String> nodes() {
        return List.copyOf(addresses.keySet());
    }

    String address(String node) {
        return addresses.get(node);
    }

    String addresses() {
        return String.join(",", addresses.values());
    }

    AdminClient admin(String node) {
        return new AdminClient(new TcpDialer(), address(node), TIMEOUT);
    }

    Path directory() {
        return directory;
    }

    Path file(String node) {
        return directory.resolve(node + ".conf");
    }

    Path log(String node) {
        return directory.resolve(node + "-log");
    }

    Path state(String node) {
        return directory.resolve(node + "-state");
    }
}

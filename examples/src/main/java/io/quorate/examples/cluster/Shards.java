package io.quorate.examples.cluster;

import com.typesafe.config.ConfigUtil;
import io.quorate.api.Configuration;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.Role;
import io.quorate.cli.TextTable;
import io.quorate.examples.shards.Placement;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs the example {@code shards} under load. The cluster grows from three nodes to five, and then loses one. */
public final class Shards {
    private static final List<String> FIVE = List.of("n1", "n2", "n3", "n4", "n5");

    private final PrintStream out;
    private final Path directory;
    private final int groups;
    private final NodeProcesses nodes;

    private Shards(PrintStream out, Path directory, int groups, NodeProcesses nodes) {
        this.out = out;
        this.directory = directory;
        this.groups = groups;
        this.nodes = nodes;
    }

    /**
     * Runs all steps.
     *
     * @param out the stream for the output
     * @param directory the directory for the nodes' files
     * @param protocol the protocol of all groups
     * @param groups the number of groups
     * @return true if no write was lost or applied twice
     * @throws IOException if a process cannot be started
     * @throws InterruptedException if the thread is interrupted
     */
    public static boolean run(PrintStream out, Path directory, String protocol, int groups)
            throws IOException, InterruptedException {
        out.printf(
                Locale.ROOT,
                "%d groups run %s. Each node is a process with one port. Clients write until the end.%n"
                        + "L is the leader of a group, and v another voter.%n",
                groups,
                protocol);
        try (NodeProcesses nodes = new NodeProcesses(directory, protocol, 1_024);
                ShardLoad load = new ShardLoad(FIVE.stream().map(nodes::address).toList(), groups)) {
            return new Shards(out, directory, groups, nodes).run(protocol, load);
        }
    }

    private boolean run(String protocol, ShardLoad load) throws IOException, InterruptedException {
        step("1. start three nodes", load, () -> {
            list(NodeProcesses.FIRST, protocol);
            for (String name : NodeProcesses.FIRST) {
                nodes.start(name, ShardProcess.class, file(name).toString(), "--form");
            }
            nodes.await("all groups to serve", this::allServe);
            load.start();
        });
        step("2. grow to five", load, () -> {
            list(FIVE, protocol);
            for (String name : List.of("n4", "n5")) {
                nodes.start(name, ShardProcess.class, file(name).toString());
            }
        });
        String victim = Placement.owners(FIVE, 0).get(0);
        step("3. kill " + victim + ", and take it off the list", load, () -> {
            nodes.kill(victim);
            list(nodes.names(), protocol);
        });
        ShardLoad.Tally tally = load.check();
        out.printf(
                Locale.ROOT,
                "%n%,d acknowledged writes: %d lost, %d applied twice. %,d writes failed or had an unknown result.%n",
                tally.acknowledged,
                tally.lost,
                tally.twice,
                load.failed());
        return tally.isGood();
    }

    private Path file(String name) {
        return directory.resolve(name).resolve("node.conf");
    }

    /** Writes the files of these nodes, each with the list of them all. */
    private void list(List<String> names, String protocol) throws IOException {
        String all = names.stream()
                .map(name -> name + " = \"" + nodes.address(name) + "\"")
                .collect(Collectors.joining(", "));
        for (String name : names) {
            Path home = Files.createDirectories(directory.resolve(name));
            String data = ConfigUtil.quoteString(home.resolve("data").toString());
            String text = String.format(Locale.ROOT, """
                    quorate {
                      cluster = shop, node = %s, protocol = %s, address = "%s"
                      storage-file.directory = %s
                      autopilot.replace-after = 5s
                      clients.allow.anonymous = [Add, Count]
                    }
                    shards { groups = %d, nodes { %s } }
                    """, name, protocol, nodes.address(name), data, groups, all);
            Files.move(Files.writeString(home.resolve("next.conf"), text), file(name), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** Runs a step, waits until each replica is in its place, and prints what the nodes report. */
    private void step(String title, ShardLoad load, Scenario.Action action) throws IOException {
        out.printf(Locale.ROOT, "%n%s%n", title);
        long began = System.nanoTime();
        long before = load.acknowledged();
        action.run();
        List<List<String>> rows = new ArrayList<>();
        nodes.await("the replicas to reach their places", () -> {
            NodeProcesses.pass(1_000);
            rows.clear();
            for (String name : nodes.names()) {
                rows.add(row(name));
            }
            return rows.equals(nodes.names().stream().map(this::wantedRow).toList());
        });
        TextTable table = new TextTable(
                Stream.concat(Stream.of("group"), IntStream.range(0, groups).mapToObj(Integer::toString))
                        .toArray(String[]::new));
        rows.forEach(row -> table.row(row.toArray(String[]::new)));
        out.printf(
                Locale.ROOT,
                "%sSettled after %.0f s and %,d writes.%n",
                table,
                (System.nanoTime() - began) / 1e9,
                load.acknowledged() - before);
    }

    private boolean allServe() throws IOException {
        NodeProcesses.pass(500);
        for (int group = 0; group < groups; group++) {
            if (!nodes.status("n1", group).canServe()) {
                return false;
            }
        }
        return true;
    }

    private List<String> row(String name) throws IOException {
        List<String> row = new ArrayList<>(List.of(name));
        for (int group = 0; group < groups; group++) {
            boolean stored = Files.exists(directory.resolve(name).resolve("data/" + group));
            row.add(stored ? mark(nodes.status(name, group)) : ".");
        }
        return row;
    }

    private static String mark(ReplicaStatus status) {
        if (!status.canServe() || status.role() == Role.LEARNER) {
            return "moving";
        }
        Configuration now = status.configuration().orElseThrow();
        if (now.members().size() != Placement.VOTERS || !now.learners().isEmpty()) {
            return "moving";
        }
        return status.role() == Role.LEADER ? "L" : "v";
    }

    private List<String> wantedRow(String name) {
        List<String> row = new ArrayList<>(List.of(name));
        for (int group = 0; group < groups; group++) {
            int rank = Placement.owners(nodes.names(), group).indexOf(name);
            row.add(rank < 0 ? "." : rank == 0 ? "L" : "v");
        }
        return row;
    }
}

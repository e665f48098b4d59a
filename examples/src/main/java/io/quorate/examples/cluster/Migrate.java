package io.quorate.examples.cluster;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * Changes the members and the protocol while clients write. One of three nodes dies, and a new node replaces it. Two more
 * nodes join. The protocol is switched. Two nodes leave, including the leader.
 */
public final class Migrate {
    private Migrate() {}

    /**
     * Runs all steps. With a large state this takes some minutes.
     *
     * @param out the stream for the output
     * @param directory the directory for the nodes' files
     * @param protocol the first protocol: raft or omnipaxos
     * @param mib the size of the state in MiB
     * @param calmMillis the time to measure before and after each step
     * @return true if no write was lost and all nodes have the same state
     * @throws IOException if a process cannot be started
     * @throws InterruptedException if the thread is interrupted
     */
    public static boolean run(PrintStream out, Path directory, String protocol, long mib, long calmMillis)
            throws IOException, InterruptedException {
        try (Scenario scenario = new Scenario(out, directory, protocol, mib, calmMillis)) {
            return run(out, scenario, protocol).isGood();
        }
    }

    static Scenario.Result run(PrintStream out, Scenario scenario, String protocol)
            throws IOException, InterruptedException {
        NodeProcesses nodes = scenario.nodes;
        String other = protocol.equals("raft") ? "omnipaxos" : "raft";
        String leader = scenario.start();
        List<String> followers =
                nodes.names().stream().filter(name -> !name.equals(leader)).toList();
        String stays = followers.get(0);
        String dies = followers.get(1);
        out.printf(
                Locale.ROOT,
                "To add your own load, run:%n  redis-benchmark -p %d -t set,incr -n 1000000 -c 16 -q%n",
                nodes.redis(followers).get(0));
        scenario.step("replace a dead node", () -> {
            nodes.kill(dies);
            scenario.load.serversAre(nodes.redis(nodes.names()));
            scenario.say(dies + " is killed; " + leader + " leads");
            scenario.join("n4");
            scenario.change(stays, protocol, List.of(stays, leader, "n4"));
        });
        scenario.step("grow to five", () -> {
            scenario.join("n5");
            scenario.join("n6");
            scenario.change(stays, protocol, List.of(stays, leader, "n4", "n5", "n6"));
        });
        scenario.step(
                "switch to " + other, () -> scenario.change(stays, other, List.of(stays, leader, "n4", "n5", "n6")));
        scenario.step("shrink to three", () -> {
            scenario.change(stays, other, List.of(stays, "n4", "n5"));
            nodes.kill(leader);
            nodes.kill("n6");
            scenario.say(leader + " and n6 are stopped");
        });
        return scenario.end();
    }
}

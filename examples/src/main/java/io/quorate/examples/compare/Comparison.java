package io.quorate.examples.compare;

import io.quorate.Quorate;
import io.quorate.cli.TextTable;
import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Fault.Kind;
import io.quorate.testkit.sim.PartialPartition;
import io.quorate.testkit.sim.Timeline;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Runs the same faults with both protocols and the same seed, and compares the effect on clients.
 *
 * @param out receives the results
 * @param seed the seed of the simulation
 */
public record Comparison(ComparisonWriter out, long seed) {
    /** The default election timeouts in milliseconds. */
    private static final Map<String, Long> TIMEOUTS = new TreeMap<>(Map.of("omnipaxos", 450L, "raft", 750L));

    /** The election timeout that determines the duration of partial partitions. */
    private static final long UNIT_MILLIS = 750;

    private static final ComparisonWriter.Window WINDOW =
            new ComparisonWriter.Window("start", -3_000, Trial.FAULT_MILLIS, 500);

    private interface Play {
        Trial.Result play(ProtocolFactory factory);
    }

    /**
     * Runs all faults with both protocols. Blocks for some seconds.
     *
     * @throws io.quorate.testkit.sim.SimFailure if the simulator found a violation
     */
    public void run() {
        run(plays());
    }

    /** Runs only one fault. */
    void run(String fault) {
        run(Map.of(fault, plays().get(fault)));
    }

    private void run(Map<String, Play> plays) {
        out.begin(
                "Faults",
                String.format(
                        Locale.ROOT,
                        "Simulated with seed %d: %d faults of %.1f s each. Clients write to every node 20 times a second.",
                        seed,
                        plays.size(),
                        Trial.FAULT_MILLIS / 1e3));
        TextTable table = new TextTable(
                "fault", "protocol", "writes", "first after, s", "leader changes", "frames/write", "bytes/write");
        Map<String, Map<String, Timeline>> timelines = new LinkedHashMap<>();
        plays.forEach((fault, play) -> {
            out.progress(fault);
            TIMEOUTS.keySet().forEach(protocol -> {
                Trial.Result result = play.play(Quorate.with().protocol(protocol));
                row(table, protocol.equals("omnipaxos") ? fault : "", protocol, result);
                timelines.computeIfAbsent(fault, none -> new LinkedHashMap<>()).put(protocol, result.timeline());
            });
            table.rule();
        });
        out.table(
                table,
                String.format(
                        Locale.ROOT,
                        "writes: decided during the fault. first after: the time from the start of the fault until the first%n"
                                + "new write was decided. Election timeouts: omnipaxos %d ms, raft %d ms.%n"
                                + "quorum-loss: only the links of one follower work. constrained: the same, but this follower is lagging and%n"
                                + "does not reach the leader. chained: the link between the leader and one follower is cut.",
                        TIMEOUTS.get("omnipaxos"),
                        TIMEOUTS.get("raft")));
        out.report()
                .paragraph("A peak after a gap shows the writes that waited for a leader."
                        + " Clients stay with their node, so the throughput remains lower while a node is down or cut off."
                        + " Drag in a picture to zoom in; a double click zooms out.");
        timelines.forEach((fault, lines) -> out.pictures("Fault: " + fault, WINDOW, lines));
    }

    private Map<String, Play> plays() {
        Map<String, Play> plays = new LinkedHashMap<>();
        plays.put("none (3 nodes)", fault(3, Kind.DELAY, List.of(), 0));
        plays.put("leader crashes (3)", fault(3, Kind.CRASH, List.of(Fault.LEADER), 0));
        plays.put("leader cut off (5)", fault(5, Kind.ISOLATE, List.of(Fault.LEADER), 0));
        plays.put("leader hears nobody (3)", fault(3, Kind.DEAF, List.of(Fault.LEADER), 0));
        plays.put("1 of 10 frames lost (3)", fault(3, Kind.LOSS, List.of(), 10));
        plays.put("quorum-loss (5)", partition(PartialPartition.Kind.QUORUM_LOSS));
        plays.put("constrained (5)", partition(PartialPartition.Kind.CONSTRAINED));
        plays.put("chained (3)", partition(PartialPartition.Kind.CHAINED));
        return plays;
    }

    private Play fault(int nodes, Kind kind, List<String> targets, int strength) {
        Fault fault = new Fault(0, kind, Trial.FAULT_MILLIS, targets, strength);
        return factory -> Trial.play(factory, nodes, fault, seed);
    }

    private Play partition(PartialPartition.Kind kind) {
        return factory -> Trial.Result.of(PartialPartition.play(factory, kind, seed, UNIT_MILLIS), UNIT_MILLIS);
    }

    private static void row(TextTable table, String fault, String protocol, Trial.Result result) {
        boolean none = result.writes() == 0;
        table.row(
                fault,
                protocol,
                String.format(Locale.ROOT, "%,d", result.writes()),
                result.millisToDecide() < 0
                        ? "never"
                        : String.format(Locale.ROOT, "%.2f", result.millisToDecide() / 1e3),
                Integer.toString(result.leaderChanges()),
                none ? "-" : String.format(Locale.ROOT, "%.1f", result.framesPerWrite()),
                none ? "-" : String.format(Locale.ROOT, "%,.0f", result.bytesPerWrite()));
    }
}

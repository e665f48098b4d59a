package io.quorate.examples.compare;

import static io.quorate.examples.compare.FaultTrial.BYTES;
import static io.quorate.examples.compare.FaultTrial.ELECTIONS;
import static io.quorate.examples.compare.FaultTrial.FAULT_MILLIS;
import static io.quorate.examples.compare.FaultTrial.FRAMES;
import static io.quorate.examples.compare.FaultTrial.LATENCY;
import static io.quorate.examples.compare.FaultTrial.PAUSE;
import static io.quorate.examples.compare.FaultTrial.SERVED;
import static io.quorate.examples.compare.FaultTrial.WRITES;

import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.internal.variant.ConfiguredProtocol;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Fault.Kind;
import io.quorate.testkit.sim.SimCluster;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Compares the protocols in normal operation and under faults. */
record FaultStudy(List<ProtocolFactory> protocols) implements Study {
    /** Long enough for a follower to miss some writes, and too short for it to suspect the leader. */
    private static final long LAG_MILLIS = 250;

    @Override
    public String heading() {
        return "Faults";
    }

    @Override
    public List<String> method() {
        return List.of(
                String.format(
                        Locale.ROOT,
                        "Each fault begins at a random moment and lasts %d s. Clients write to every node every %d ms,"
                                + " and stay with their node.",
                        FAULT_MILLIS / 1_000,
                        FaultTrial.WRITE_MILLIS),
                "The last three faults are partial partitions. In the first, only the links of one follower work (quorum"
                        + " loss). In the second, this follower also lags and does not reach the leader (constrained"
                        + " election). In the third, the link between the leader and one follower is cut (chain).",
                "The pause is the longest time in which no client gets a decision. It has no end if the cluster decides"
                        + " nothing in the last half second of the fault. A write is served if it was sent to a running node, and was decided"
                        + " before the fault ended. The latency is the median of a run.");
    }

    @Override
    public List<Experiment> experiments() {
        return List.of(
                experiment("No fault, 3 nodes", 3, cluster -> {}),
                experiment("Leader crashes, 3 nodes", 3, atLeader(Kind.CRASH)),
                experiment("Leader's machine dies, 3 nodes", 3, atLeader(Kind.DEAD_MACHINE)),
                experiment("Leader is cut off, 5 nodes", 5, atLeader(Kind.ISOLATE)),
                experiment("Leader hears nobody, 3 nodes", 3, atLeader(Kind.DEAF)),
                experiment(
                        "10 % of frames lost, 3 nodes",
                        3, cluster -> cluster.begin(new Fault(0, Kind.LOSS, FAULT_MILLIS, List.of(), 10))),
                experiment(
                        "Only a follower has a quorum, 5 nodes", 5, cluster -> cutAllBut(cluster, follower(cluster))),
                experiment("Only a lagging node has a quorum, 5 nodes", 5, FaultStudy::constrain),
                experiment(
                        "Leader loses one link, 3 nodes",
                        3,
                        cluster -> cluster.cut(Leaders.await(cluster), follower(cluster))));
    }

    private Experiment experiment(String title, int nodes, Consumer<SimCluster> fault) {
        Map<String, Trial> trials = new LinkedHashMap<>();
        for (ProtocolFactory protocol : protocols) {
            trials.put(
                    ConfiguredProtocol.label(protocol),
                    seed -> Optional.of(new FaultTrial(protocol, nodes, seed).play(fault)));
        }
        return new Experiment(title, trials);
    }

    private static Consumer<SimCluster> atLeader(Kind kind) {
        return cluster -> cluster.begin(new Fault(0, kind, FAULT_MILLIS, List.of(Leaders.await(cluster)), 0));
    }

    private static String follower(SimCluster cluster) {
        return cluster.others(Leaders.await(cluster)).get(0);
    }

    private static void constrain(SimCluster cluster) {
        String hub = follower(cluster);
        cluster.cut(Leaders.await(cluster), hub);
        cluster.runFor(LAG_MILLIS);
        cutAllBut(cluster, hub);
    }

    private static void cutAllBut(SimCluster cluster, String hub) {
        for (String one : cluster.others(hub)) {
            cluster.others(hub, one).forEach(other -> cluster.cutOneWay(one, other));
        }
    }

    @Override
    public List<List<Measure>> tables() {
        return List.of(List.of(PAUSE, SERVED, WRITES, ELECTIONS), List.of(LATENCY, FRAMES, BYTES));
    }

    @Override
    public Window window() {
        return FaultTrial.WINDOW;
    }

    @Override
    public List<Conclusions> conclusions(List<Results> results) {
        List<Results> faults = results.subList(1, results.size());
        return List.of(
                Conclusions.of("What does normal operation cost?", results.subList(0, 1), LATENCY, FRAMES, BYTES),
                Conclusions.of("How long do clients wait after a fault?", faults, PAUSE)
                        .withNote(timeouts()),
                Conclusions.of("How many writes are served during a fault?", faults, SERVED));
    }

    private String timeouts() {
        String each = protocols.stream()
                .map(one -> ConfiguredProtocol.label(one) + ": " + times(one))
                .collect(Collectors.joining(". "));
        return "Unless a crash or a silence shortens it, a pause lasts a multiple of the contender's timeout. A verdict between"
                + " two pauses that end can therefore flip with --set. These are the times. " + each + ".";
    }

    private static String times(ProtocolFactory protocol) {
        List<String> times = ConfiguredProtocol.from(protocol).times();
        return times.isEmpty() ? "none in its settings" : String.join(", ", times);
    }
}

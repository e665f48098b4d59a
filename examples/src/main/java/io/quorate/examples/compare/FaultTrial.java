package io.quorate.examples.compare;

import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Runs one fault with one protocol and one seed. Clients write to every node, before and during the fault. */
final class FaultTrial {
    static final Measure PAUSE = Measure.cost("pause", "s", 2).withResolution(FaultTrial.WRITE_MILLIS / 1e3);
    static final Measure SERVED = new Measure("writes served", "%", 0, true);
    static final Measure WRITES = new Measure("throughput", "writes/s", 0, true);
    static final Measure LATENCY = Measure.cost("latency", "ms", 1);
    static final Measure ELECTIONS = Measure.cost("new leaders", "", 0);
    static final Measure FRAMES = Measure.cost("frames per write", "", 1);
    static final Measure BYTES = Measure.cost("bytes per write", "", 0);

    static final long FAULT_MILLIS = 5_000;
    static final long WRITE_MILLIS = 100;
    static final Window WINDOW = new Window("the fault begins", -500, 500);

    private final SimCluster cluster;
    private final List<Operation> writes = new ArrayList<>();

    private record Mark(int writes, int leaderships, long frames, long bytes) {}

    /** Starts a cluster, and lets clients write until a random moment. */
    FaultTrial(ProtocolFactory protocol, int nodes, long seed) {
        cluster = new SimCluster(SimSetup.of(protocol, seed).withNodes(nodes));
        Leaders.awaitFirst(cluster);
        write();
        // A fixed moment would always hit the same phase of the heartbeats.
        cluster.runFor(-WINDOW.from() + Randomness.of(seed, "moment").between(100, 1_000));
    }

    /** Begins a fault, and measures until its end. */
    Run play(Consumer<SimCluster> fault) {
        fault.accept(cluster);
        long began = cluster.nowMillis();
        Mark before = mark();
        cluster.runFor(FAULT_MILLIS);
        Mark after = mark();
        Answers answers = new Answers(writes, began);
        List<Double> latencies = writes.subList(before.writes, after.writes).stream()
                .filter(Operation::isDecided)
                .map(write -> (write.end() - write.begin()) / 1e3)
                .toList();
        Map<Measure, Double> figures = new HashMap<>();
        figures.put(WRITES, answers.perSecond(0, FAULT_MILLIS));
        figures.put(SERVED, 100.0 * latencies.size() / (after.writes - before.writes));
        figures.put(ELECTIONS, (double) (after.leaderships - before.leaderships));
        boolean serves = answers.count(FAULT_MILLIS - WINDOW.step(), FAULT_MILLIS) > 0;
        figures.put(PAUSE, serves ? answers.longestPause(0, FAULT_MILLIS) / 1e3 : Measure.NEVER);
        if (!latencies.isEmpty()) {
            figures.put(LATENCY, new Sample(LATENCY, latencies).median());
            figures.put(FRAMES, (after.frames - before.frames) / (double) latencies.size());
            figures.put(BYTES, (after.bytes - before.bytes) / (double) latencies.size());
        }
        return new Run(figures, answers.perSecond(WINDOW, FAULT_MILLIS));
    }

    /** Writes a command to every node, and continues in the same way. */
    private void write() {
        cluster.names().stream()
                .filter(cluster::isUp)
                .forEach(name -> writes.add(cluster.propose(name, "c" + writes.size())));
        cluster.at(cluster.nowMillis() + WRITE_MILLIS, this::write);
    }

    private Mark mark() {
        return new Mark(
                writes.size(),
                cluster.leaderships(),
                cluster.traffic().frames(),
                cluster.traffic().bytes());
    }
}

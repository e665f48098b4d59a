package io.quorate.examples.compare;

import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.PartialPartition;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.Timeline;
import java.util.ArrayList;
import java.util.List;

/** Runs one fault with one protocol. Clients write to every node every 50 ms, before and during the fault. */
final class Trial {
    /** The duration of each fault: 50 times the longer election timeout. */
    static final long FAULT_MILLIS = 50 * 750;

    private static final long WARM_UP_MILLIS = 10 * 750;
    private static final long ASK_MILLIS = 50;

    private final SimCluster cluster;
    private final List<Operation> asked = new ArrayList<>();
    private long number;

    /**
     * The measurements during the fault.
     *
     * @param writes the number of decided commands
     * @param millisToDecide the time until the first command from after the start of the fault was decided; -1 if none
     *     was
     * @param leaderChanges the number of newly elected leaders
     * @param framesPerWrite sent frames per decided command; 0 without decided commands
     * @param bytesPerWrite sent bytes per decided command; 0 without decided commands
     * @param timeline the answers before and after the start of the fault
     */
    record Result(
            long writes,
            double millisToDecide,
            int leaderChanges,
            double framesPerWrite,
            double bytesPerWrite,
            Timeline timeline) {
        static Result of(PartialPartition.Result seen, long unitMillis) {
            double millis = seen.timeoutsToDecide() < 0 ? -1 : seen.timeoutsToDecide() * unitMillis;
            return new Result(
                    seen.decidedMeanwhile(),
                    millis,
                    seen.leaderChanges(),
                    seen.framesPerDecided(),
                    seen.bytesPerDecided(),
                    seen.timeline());
        }
    }

    private record Mark(long decided, int leaderships, long frames, long bytes) {}

    private Trial(ProtocolFactory factory, int nodes, long seed) {
        this.cluster = new SimCluster(SimSetup.of(factory, seed).withNodes(nodes));
    }

    /**
     * Runs a fault, which starts when the cluster has a leader.
     *
     * @param factory creates the protocol cores
     * @param nodes the number of nodes
     * @param fault the fault; its start time is ignored
     * @param seed the seed of the simulation
     * @return the measurements
     * @throws io.quorate.testkit.sim.SimFailure if the simulator found a violation
     */
    static Result play(ProtocolFactory factory, int nodes, Fault fault, long seed) {
        return new Trial(factory, nodes, seed).play(fault);
    }

    private Result play(Fault fault) {
        write();
        cluster.runFor(WARM_UP_MILLIS);
        Mark before = mark();
        int first = asked.size();
        long began = cluster.nowMillis();
        cluster.begin(fault);
        boolean decided = cluster.runUntil(
                () -> asked.subList(first, asked.size()).stream().anyMatch(Operation::isDecided), FAULT_MILLIS);
        double millisToDecide = decided ? cluster.nowMillis() - began : -1;
        cluster.runFor(FAULT_MILLIS - (cluster.nowMillis() - began));
        Mark after = mark();
        long writes = after.decided - before.decided;
        return new Result(
                writes,
                millisToDecide,
                after.leaderships - before.leaderships,
                writes == 0 ? 0 : (after.frames - before.frames) / (double) writes,
                writes == 0 ? 0 : (after.bytes - before.bytes) / (double) writes,
                new Timeline(asked, began));
    }

    /** Writes a command to every node, and continues in the same way. */
    private void write() {
        cluster.names().stream()
                .filter(cluster::isUp)
                .forEach(name -> asked.add(cluster.propose(name, "c" + ++number)));
        cluster.at(cluster.nowMillis() + ASK_MILLIS, this::write);
    }

    private Mark mark() {
        return new Mark(
                asked.stream().filter(Operation::isDecided).count(),
                cluster.leaderships(),
                cluster.traffic().frames(),
                cluster.traffic().bytes());
    }
}

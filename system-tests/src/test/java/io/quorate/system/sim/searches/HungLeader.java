package io.quorate.system.sim.searches;

import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.Status;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;

/**
 * Tests a leader with a disk that does not answer. An entry on the disks of a majority is decided without the leader.
 * An entry on only one other disk is not, because the leader does not count its own disk. Then the leader crashes,
 * and continues with the node that lacks this entry.
 */
public final class HungLeader {
    private static final long TIMEOUT_MILLIS = 20_000;
    /** Shorter than the time after which a replica takes no part. */
    private static final long HANG_MILLIS = 1_500;

    private static final long ANSWER_MILLIS = 400;
    private static final int COMMANDS = 5;

    /**
     * The result of a test.
     *
     * @param decidedByOthers the number of decided commands, out of five, while the leader's disk did not answer
     * @param decidedByOne true if a command was decided that only one follower had on disk
     */
    public record Result(int decidedByOthers, boolean decidedByOne) {}

    private final SimCluster cluster;
    private int number;

    private HungLeader(ProtocolFactory factory, long seed) {
        this.cluster = new SimCluster(SimSetup.of(factory, seed).withNodes(3));
    }

    /**
     * Runs the test.
     *
     * @param factory the factory of the cores
     * @param seed the seed of all randomness
     * @return the result
     * @throws SimFailure if a rule was violated, for instance if a decided command was lost
     */
    public static Result play(ProtocolFactory factory, long seed) {
        return new HungLeader(factory, seed).play();
    }

    private Result play() {
        untilDecidedAt(cluster.names().get(0));
        String leader = cluster.leader().orElseThrow();
        List<String> others = cluster.others(leader);
        // The followers may have decided the command while the leader's own write is still in flight.
        cluster.await(
                () -> leader + " has written its log",
                () -> durable(leader) == cluster.status(leader).orElseThrow().last(),
                TIMEOUT_MILLIS);
        long durable = durable(leader);
        cluster.begin(new Fault(cluster.nowMillis(), Fault.Kind.HANG_DISK, HANG_MILLIS, List.of(leader), 0));
        List<Operation> byOthers = new ArrayList<>();
        for (int i = 1; i <= COMMANDS; i++) {
            byOthers.add(cluster.propose(leader, "others" + i));
        }
        cluster.runFor(ANSWER_MILLIS);
        int decided = (int) byOthers.stream().filter(Operation::isDecided).count();
        check(durable(leader) == durable, "the disk of " + leader + " has answered");
        cluster.cut(leader, others.get(1));
        cluster.cut(others.get(0), others.get(1));
        Operation byOne = cluster.propose(leader, "one");
        cluster.runFor(ANSWER_MILLIS);
        boolean decidedByOne = byOne.isDecided();
        crash(leader, others);
        return new Result(decided, decidedByOne);
    }

    private long durable(String node) {
        return cluster.status(node).map(Status::durable).orElseThrow();
    }

    /** Lets the two nodes without the last command continue, and keeps the third one away. */
    private void crash(String leader, List<String> others) {
        cluster.crash(leader);
        cluster.heal();
        cluster.cut(others.get(0), others.get(1));
        cluster.cut(others.get(0), leader);
        cluster.restart(leader);
        untilDecidedAt(leader);
        cluster.heal();
        cluster.await(() -> "the nodes agree", cluster::converged, TIMEOUT_MILLIS);
        cluster.checkHistory();
        cluster.checkAtRest();
    }

    /** Repeats commands on a node until one is decided. */
    private void untilDecidedAt(String node) {
        boolean decided = false;
        for (long end = cluster.nowMillis() + TIMEOUT_MILLIS; !decided && cluster.nowMillis() < end; ) {
            Operation asked = cluster.propose(node, "c" + ++number);
            decided = cluster.runUntil(asked::isDecided, ANSWER_MILLIS);
        }
        check(decided, node + " decides nothing");
    }

    private static void check(boolean holds, String otherwise) {
        if (!holds) {
            throw new SimFailure(otherwise, null);
        }
    }
}

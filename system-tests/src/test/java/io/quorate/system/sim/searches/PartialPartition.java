package io.quorate.system.sim.searches;

import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.Status;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;

/**
 * Tests the partitions that OmniPaxos handles: all nodes run, but some pairs are disconnected (OmniPaxos paper,
 * sections 2 and 7.2). Clients send requests to all nodes throughout the test.
 */
public final class PartialPartition {
    /** The links that are cut. The hub is one of the followers. */
    public enum Kind {
        /** Cuts all links except those of the hub. The leader is alive, but reaches only two of five nodes. */
        QUORUM_LOSS(5),
        /**
         * First cuts the link between the leader and the hub. Half an election timeout later, cuts all links except
         * those of the hub. The only quorum-connected node lacks the newest entries.
         */
        CONSTRAINED(5),
        /** Cuts the link between the leader and one follower. The two ends of the chain are disconnected. */
        CHAINED(3);

        private final int nodes;

        Kind(int nodes) {
            this.nodes = nodes;
        }

        /**
         * Returns the size of the cluster.
         *
         * @return the number of nodes
         */
        public int nodes() {
            return nodes;
        }
    }

    /**
     * The result of a test. Times are in election timeouts.
     *
     * @param kind the kind of partition
     * @param timeoutsToDecide the time from the last cut until a newly proposed command was decided; -1 if none was
     *     decided during the partition
     * @param decidedMeanwhile the number of commands decided during the partition
     * @param leaderChanges the number of new leaders during the partition
     * @param hubBehind true if the hub had a shorter log than every other follower when the partition was complete
     * @param timeoutsToRecover the time from the repair until every node decided a new command and all agreed; -1 for
     *     never
     * @param framesPerDecided the frames for each command decided during the partition, or 0
     * @param bytesPerDecided the bytes for each command decided during the partition, or 0
     * @param timeline the answers before and after the last cut
     */
    public record Result(
            Kind kind,
            double timeoutsToDecide,
            long decidedMeanwhile,
            int leaderChanges,
            boolean hubBehind,
            double timeoutsToRecover,
            double framesPerDecided,
            double bytesPerDecided,
            Timeline timeline) {}

    private static final int WARM_UP_TIMEOUTS = 10;
    private static final int CUT_TIMEOUTS = 50;
    private static final int RECOVERY_TIMEOUTS = 20;
    private static final long ASK_MILLIS = 50;

    private final SimCluster cluster;
    private final Kind kind;
    private final long timeout;
    private final List<Operation> asked = new ArrayList<>();
    private long number;

    private PartialPartition(ProtocolFactory factory, Kind kind, long seed, long timeoutMillis) {
        this.cluster = new SimCluster(SimSetup.of(factory, seed).withNodes(kind.nodes()));
        this.kind = kind;
        this.timeout = timeoutMillis;
    }

    /**
     * Runs one test: warm up, cut links, wait, and restore the links.
     *
     * @param factory the factory of the cores
     * @param kind the kind of partition
     * @param seed the seed of all randomness
     * @param timeoutMillis the election timeout of the protocol, which is the unit of the result
     * @return the result
     * @throws SimFailure if a rule was violated
     */
    public static Result play(ProtocolFactory factory, Kind kind, long seed, long timeoutMillis) {
        return new PartialPartition(factory, kind, seed, timeoutMillis).play();
    }

    private Result play() {
        run(WARM_UP_TIMEOUTS * timeout);
        String leader = cluster.leader()
                .orElseThrow(() -> new SimFailure("no leader after " + WARM_UP_TIMEOUTS + " timeouts", null));
        String hub = cluster.others(leader).get(0);
        cut(leader, hub);
        boolean behind = hubBehind(leader, hub);
        Mark begin = mark();
        double timeoutsToDecide = untilDecided();
        run(CUT_TIMEOUTS * timeout - (cluster.nowMillis() - begin.millis));
        Mark end = mark();
        long decided = end.decided - begin.decided;
        cluster.heal();
        double recovery = untilRecovered();
        cluster.checkHistory();
        return new Result(
                kind,
                timeoutsToDecide,
                decided,
                end.leaderships - begin.leaderships,
                behind,
                recovery,
                decided == 0 ? 0 : (end.frames - begin.frames) / (double) decided,
                decided == 0 ? 0 : (end.bytes - begin.bytes) / (double) decided,
                new Timeline(asked, begin.millis));
    }

    private record Mark(long millis, long decided, int leaderships, long frames, long bytes) {}

    private Mark mark() {
        return new Mark(
                cluster.nowMillis(),
                asked.stream().filter(Operation::isDecided).count(),
                cluster.leaderships(),
                cluster.traffic().frames(),
                cluster.traffic().bytes());
    }

    private void cut(String leader, String hub) {
        switch (kind) {
            case QUORUM_LOSS -> cutAllBut(hub);
            case CHAINED -> cluster.cut(leader, hub);
            case CONSTRAINED -> {
                cluster.cut(leader, hub);
                run(timeout / 2);
                cutAllBut(hub);
            }
        }
    }

    private void cutAllBut(String hub) {
        List<String> others = cluster.others(hub);
        for (String one : others) {
            for (String other : others) {
                if (one.compareTo(other) < 0) {
                    cluster.cut(one, other);
                }
            }
        }
    }

    private boolean hubBehind(String leader, String hub) {
        return cluster.others(leader, hub).stream().allMatch(name -> last(name) > last(hub));
    }

    private long last(String name) {
        return cluster.status(name).map(Status::last).orElse(0L);
    }

    /** Runs the cluster while clients send requests to every node. */
    private void run(long millis) {
        long end = cluster.nowMillis() + millis;
        while (cluster.nowMillis() < end) {
            ask();
            cluster.runFor(Math.min(ASK_MILLIS, end - cluster.nowMillis()));
        }
    }

    private void ask() {
        cluster.names().forEach(name -> asked.add(cluster.propose(name, "c" + ++number)));
    }

    private double untilDecided() {
        int first = asked.size();
        long begin = cluster.nowMillis();
        while (cluster.nowMillis() - begin < CUT_TIMEOUTS * timeout) {
            ask();
            boolean decided = cluster.runUntil(
                    () -> asked.subList(first, asked.size()).stream().anyMatch(Operation::isDecided), ASK_MILLIS);
            if (decided) {
                return (cluster.nowMillis() - begin) / (double) timeout;
            }
        }
        return -1;
    }

    private double untilRecovered() {
        long begin = cluster.nowMillis();
        List<Operation> fresh = new ArrayList<>();
        cluster.names().forEach(name -> fresh.add(cluster.propose(name, "f" + ++number)));
        boolean recovered = cluster.runUntil(
                () -> fresh.stream().allMatch(Operation::isDecided) && cluster.converged(),
                RECOVERY_TIMEOUTS * timeout);
        return recovered ? (cluster.nowMillis() - begin) / (double) timeout : -1;
    }
}

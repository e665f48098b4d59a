package io.quorate.examples.compare;

import io.quorate.Quorate;
import io.quorate.api.Change;
import io.quorate.api.Change.Result.Done;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.spi.support.BuiltInPolicy.Voters;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/**
 * Makes one configuration change with one mechanism in the simulator. Three nodes start with some log, and n1 leads.
 * Clients use a node that stays a member. New nodes wait with empty directories.
 */
final class ChangeTrial {
    static final long ASK_MILLIS = 2;
    private static final long CALM_MILLIS = 2_000;
    private static final long PATIENCE_MILLIS = 60_000;
    private static final int HISTORY = 2_000;
    private static final String COMMAND = "x".repeat(200) + "-";
    static final List<String> FIRST = List.of("n1", "n2", "n3");

    private final SimCluster cluster;
    /** The node that clients use. It is a member before and after the change. */
    private final String asking;

    private final List<Operation> asked = new ArrayList<>();
    private long number;
    /** True while a client writes. */
    private boolean loaded;

    /**
     * The change to make.
     *
     * @param before the protocol of the current epoch
     * @param after the protocol of the next epoch
     * @param voters the mechanism for changing voters
     * @param members the future voters
     */
    record PlannedChange(String before, String after, Voters voters, List<String> members) {
        /** Returns the name of this way in the table. */
        String how() {
            String mechanism = voters.name().toLowerCase(Locale.ROOT).replace('_', '-');
            return before.equals(after) ? before + ", " + mechanism : before + " -> " + after;
        }
    }

    /**
     * The costs of a change. Entries, frames and bytes are measured without clients, times with a client.
     *
     * @param entries log entries that are not commands
     * @param frames sent frames, without the usual number for the same time
     * @param leaderBytes bytes sent by the first leader, without the usual number for the same time
     * @param gapMillis the longest time between two decided commands during the change
     * @param usualGapMillis the longest time between two decided commands before the change
     * @param doneMillis the time until removed nodes may be stopped
     * @param timeline the answers before and after the start of the change
     */
    record Result(
            long entries,
            long frames,
            long leaderBytes,
            double gapMillis,
            double usualGapMillis,
            long doneMillis,
            Timeline timeline) {
        Result timedBy(Result loaded) {
            return new Result(
                    entries,
                    frames,
                    leaderBytes,
                    loaded.gapMillis,
                    loaded.usualGapMillis,
                    loaded.doneMillis,
                    loaded.timeline);
        }
    }

    private record Mark(long millis, long decided, long frames, long leaderBytes, int asked) {}

    private ChangeTrial(PlannedChange planned, long seed) {
        List<String> fresh =
                planned.members.stream().filter(name -> !FIRST.contains(name)).toList();
        asking = FIRST.stream()
                .filter(planned.members::contains)
                .reduce((one, other) -> other)
                .orElseThrow();
        SimSetup setup =
                SimSetup.of(Quorate.with().protocol(planned.before), seed).changing(planned.voters);
        cluster = new SimCluster(
                planned.before.equals(planned.after)
                        ? setup
                        : setup.withLater(0, Quorate.with().protocol(planned.after)));
        fresh.forEach(cluster::join);
        await(() -> cluster.leader().isPresent() && status().waiting().size() == fresh.size());
    }

    /**
     * Runs a change twice, without and with clients.
     *
     * @param planned the change
     * @param seed the seed of the simulation
     * @return the costs
     * @throws io.quorate.testkit.sim.SimFailure if the simulator found a violation
     */
    static Result play(PlannedChange planned, long seed) {
        return new ChangeTrial(planned, seed)
                .play(planned, false)
                .timedBy(new ChangeTrial(planned, seed).play(planned, true));
    }

    private Result play(PlannedChange planned, boolean withClients) {
        for (int i = 0; i < HISTORY; i++) {
            cluster.propose(asking, COMMAND + ++number);
            cluster.runFor(i % 10 == 0 ? 2 : 0);
        }
        done(cluster.replica(cluster.leader().orElseThrow()).orElseThrow().transferLeadership(NodeId.of("n1")));
        cluster.runFor(CALM_MILLIS);
        loaded = withClients;
        write();
        Mark calm = mark();
        cluster.runFor(CALM_MILLIS);
        Mark begin = mark();
        Configuration current = status().configuration().orElseThrow();
        done(cluster.replica(asking)
                .orElseThrow()
                .reconfigure(current.withVoters(planned.members.toArray(String[]::new))
                        .withProtocol(planned.after)
                        .withLeader(planned.members.contains("n1") ? "n1" : asking)));
        Mark end = mark();
        cluster.runFor(CALM_MILLIS);
        loaded = false;
        cluster.runFor(CALM_MILLIS);
        cluster.checkHistory();
        return seen(calm, begin, end);
    }

    /** Writes the next command, and continues while there is a client. */
    private void write() {
        if (loaded) {
            asked.add(cluster.propose(asking, COMMAND + ++number));
            cluster.at(cluster.nowMillis() + ASK_MILLIS, this::write);
        }
    }

    private Result seen(Mark calm, Mark begin, Mark end) {
        long commands = asked.subList(calm.asked, asked.size()).stream()
                .filter(Operation::isDecided)
                .count();
        double share = (end.millis - begin.millis) / (double) (begin.millis - calm.millis);
        return new Result(
                cluster.decided() - calm.decided - commands,
                Math.round(end.frames - begin.frames - share * (begin.frames - calm.frames)),
                Math.round(end.leaderBytes - begin.leaderBytes - share * (begin.leaderBytes - calm.leaderBytes)),
                gap(begin.asked, asked.size()),
                gap(calm.asked, begin.asked),
                end.millis - begin.millis,
                new Timeline(asked, begin.millis));
    }

    /** Returns the longest time between two decided commands, in milliseconds. */
    private double gap(int from, int to) {
        long longest = 0;
        long last = Long.MAX_VALUE;
        List<Long> ends = asked.subList(from, to).stream()
                .filter(Operation::isDecided)
                .map(Operation::end)
                .sorted()
                .toList();
        for (long end : ends) {
            longest = Math.max(longest, end - last);
            last = end;
        }
        return longest / 1e3;
    }

    private void done(Change change) {
        var result = change.result().toCompletableFuture();
        await(result::isDone);
        if (!(result.join() instanceof Done)) {
            throw new IllegalStateException("the change failed: " + result.join());
        }
    }

    private void await(BooleanSupplier so) {
        if (!cluster.runUntil(so, PATIENCE_MILLIS)) {
            throw new IllegalStateException("timed out; the last status was " + status());
        }
    }

    private ReplicaStatus status() {
        return cluster.replicaStatus(asking).orElseThrow();
    }

    private Mark mark() {
        return new Mark(
                cluster.nowMillis(),
                cluster.decided(),
                cluster.traffic().frames(),
                cluster.traffic().bytes("n1"),
                asked.size());
    }
}

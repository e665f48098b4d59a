package io.quorate.testkit.sim;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.coordination.Lease;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.BusyCluster.Bills;
import io.quorate.testkit.sim.BusyCluster.Plan;
import io.quorate.testkit.sim.BusyCluster.Shape;
import io.quorate.testkit.sim.BusyCluster.Touch;
import io.quorate.testkit.sim.BusyCluster.Work;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One run in which a heavy user asks for more than the appliers can do. A light client beside it sends five commands and one
 * query in a second, and holds a lease. No machine or link has a fault.
 */
final class HeavyUser {
    private static final int MILLIS = 15_000;
    private static final int FIRST_MILLIS = 3_000;
    private static final int WAVE_MILLIS = 11_000;
    private static final int FAST_ROWS = 6_000;
    private static final int SLOW_ROW_MICROS = 10_000;

    /** The seed chooses them in turn. */
    enum Kind {
        /** Offers a multiple of the capacity, whatever the outcomes. */
        OVERLOAD,
        /** Keeps many fast commands open, which suddenly become slow. */
        IMPORTER,
        /** Sets many timers that are due together. */
        TIMERS
    }

    private record Place(String node, boolean isRemote) {}

    private final SimSetup setup;
    private final Randomness random;
    private final Kind kind;
    private final Shape shape;
    private final int micros;
    private final List<String> story = new ArrayList<>();
    private final List<String> findings = new ArrayList<>();
    /** The first time of each state that must not occur. */
    private final Map<String, Long> troubles = new TreeMap<>();

    private BusyCluster cluster;
    private Lease lease;
    private String leader;
    private long begin;
    private int rows;

    HeavyUser(SimSetup setup) {
        this.setup = setup;
        random = Randomness.of(setup.seed(), "heavy user");
        kind = Kind.values()[Math.floorMod(setup.seed(), Kind.values().length)];
        shape = new Shape(random.chance(0.5), random.chance(0.4), random.chance(0.3) ? 40 : 0);
        micros = kind == Kind.IMPORTER ? SLOW_ROW_MICROS : random.any(List.of(10_000, 20_000, 40_000));
    }

    /** Returns the violated demands with the story of the run; empty if there is none. */
    String run() {
        try (BusyCluster started = new BusyCluster(setup, shape)) {
            cluster = started;
            play();
        } catch (SimFailure e) {
            findings.add(e.finding());
        }
        troubles.forEach((trouble, millis) -> findings.add(trouble + " after " + millis + " ms"));
        return findings.isEmpty()
                ? ""
                : "seed " + setup.seed() + ": " + kind + " of " + micros / 1_000 + " ms each, " + shape + ", "
                        + String.join(", ", story) + "\n    " + String.join("\n    ", findings);
    }

    private void play() {
        leader = cluster.leader();
        Place heavy = place();
        Place light = place();
        story.add("leader " + leader + ", heavy " + heavy + ", light " + light);
        Client<Shop> client = cluster.client(light.node, light.isRemote);
        lease = cluster.lease(client, Duration.ofSeconds(10));
        // Two callers of one replica differ only in the classes of their commands.
        boolean sharesClass = random.chance(0.3) && (light.isRemote || !light.equals(heavy));
        story.add(sharesClass ? "one class of commands" : "two classes of commands");
        Calls commands =
                new Calls(cluster.sim).every(200_000, () -> client.propose(sharesClass ? new Work(100) : new Touch()));
        Calls queries = new Calls(cluster.sim).every(1_000_000, () -> client.query(new Bills(1_000)));
        cluster.sim.runFor(random.below(1_000));
        begin = cluster.sim.nowMillis();
        switch (kind) {
            case OVERLOAD -> overload(cluster.client(heavy.node, heavy.isRemote));
            case IMPORTER ->
                importRows(heavy.isRemote ? cluster.remote(heavy.node, 60_000) : cluster.client(heavy.node, false));
            case TIMERS -> wave(cluster.client(heavy.node, heavy.isRemote));
        }
        commands.finish().losses().ifPresent(losses -> findings.add("the light client's commands: " + losses));
        queries.finish().losses().ifPresent(losses -> findings.add("the light client's queries: " + losses));
    }

    /** Returns the commands that the cluster applies in some time. With {@code failingAlone}, it also waits for round trips. */
    private int capacity(int millis) {
        double share = !shape.failsAlone() ? 1 : shape.roundTripMillis() > 0 ? 0.4 : 0.95;
        return (int) (share * millis * 1_000 / micros);
    }

    private Place place() {
        return new Place(random.any(cluster.sim.names()), random.chance(0.6));
    }

    /** Runs the cluster, and notes what a probe or the holder of the lease would see. */
    private void watch(long millis) {
        for (long left = millis; left > 0; left -= 50) {
            cluster.sim.runFor(50);
            List<String> now = new ArrayList<>(cluster.unready());
            if (!lease.held()) {
                now.add("the lease is lost");
            }
            if (!cluster.sim.leader().orElse("").equals(leader)) {
                now.add("the leadership is lost");
            }
            now.forEach(trouble -> troubles.putIfAbsent(trouble, cluster.sim.nowMillis() - begin));
        }
    }

    private void overload(Client<Shop> client) {
        long times = random.any(List.of(2, 3, 5, 10));
        story.add(times + " times the capacity");
        Calls calls = new Calls(cluster.sim).every(micros / times, () -> client.propose(new Work(micros)));
        watch(FIRST_MILLIS);
        calls.forgetOutcomes();
        watch(MILLIS - FIRST_MILLIS);
        int capacity = capacity(MILLIS - FIRST_MILLIS);
        if (calls.count(Outcome.Decided.class) < 0.9 * capacity
                || calls.count(Outcome.Unknown.class) >= 0.01 * calls.ended()) {
            findings.add("the capacity is " + capacity + " commands, but the heavy user has " + calls);
        }
    }

    /**
     * A long link needs all open commands under way, and the log cannot give them back when they become slow. So a far importer
     * has only as many as fit into the deadline of the light client.
     */
    private void importRows(Client<Shop> client) {
        int open = shape.roundTripMillis() > 0 ? capacity(3_000) : 2_000;
        story.add(open + " open commands");
        Calls calls =
                new Calls(cluster.sim).keepOpen(open, () -> client.propose(new Work(++rows > FAST_ROWS ? micros : 0)));
        cluster.sim.await(() -> "the fast rows", () -> rows > FAST_ROWS, 30_000);
        watch(FIRST_MILLIS);
        calls.forgetOutcomes();
        watch(MILLIS - FIRST_MILLIS);
        int capacity = capacity(MILLIS - FIRST_MILLIS);
        if (calls.count(Outcome.Decided.class) < capacity / 2) {
            findings.add("the capacity is " + capacity + " rows, but the importer has " + calls);
        }
    }

    private void wave(Client<Shop> client) {
        int timers = capacity(WAVE_MILLIS);
        cluster.await(client.propose(new Plan(timers, micros))).orThrow();
        watch(MILLIS);
        Outcome<Integer> fired = cluster.await(client.query(new Bills(0)));
        if (!(fired instanceof Outcome.Decided<Integer> decided && decided.result() == timers)) {
            findings.add(timers + " timers of " + WAVE_MILLIS + " ms in all have not fired in time: " + fired);
        }
    }
}

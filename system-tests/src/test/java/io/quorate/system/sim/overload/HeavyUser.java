package io.quorate.system.sim.overload;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.coordination.Lease;
import io.quorate.spi.support.Randomness;
import io.quorate.system.sim.Hang;
import io.quorate.system.sim.failing.Shop;
import io.quorate.system.sim.overload.BusyCluster.Bills;
import io.quorate.system.sim.overload.BusyCluster.Plan;
import io.quorate.system.sim.overload.BusyCluster.Shape;
import io.quorate.system.sim.overload.BusyCluster.Touch;
import io.quorate.system.sim.overload.BusyCluster.Work;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimSetup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One run in which a heavy user, or a {@link Crowd}, asks for more than the cluster can do. A light client beside it sends five
 * commands and one query in a second, and may hold a lease. The demands are the properties under "Overload" in
 * docs/reference/limits.md.
 *
 * <p>That more callers never lower the rate much has no check of its own: every number of callers and of open requests
 * must reach 0.85 of the capacity.
 */
final class HeavyUser {
    private static final int MILLIS = 15_000;
    private static final int FIRST_MILLIS = 3_000;
    private static final int WAVE_MILLIS = 11_000;
    private static final int DEADLINE_MILLIS = BusyCluster.USUAL_DEADLINE_MILLIS;
    private static final double CALM_LOAD = 0.79;
    private static final int FAST_ROWS = 6_000;
    private static final int SLOW_ROW_MICROS = 10_000;

    /** The seed chooses them in turn. */
    enum Kind {
        /** Offers a multiple of the capacity, whatever the outcomes. */
        OVERLOAD,
        /** Keeps many fast commands open, which suddenly become slow. */
        IMPORTER,
        /** Sets many timers that are due together. */
        TIMERS,
        // A crowd, named after what it sends.
        COMMANDS,
        QUERIES,
        COMMANDS_AND_QUERIES,
        UPLOADS,
        FAILURES;

        boolean isCrowd() {
            return compareTo(COMMANDS) >= 0;
        }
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
    private Optional<Lease> lease = Optional.empty();
    private Calls commands;
    private Calls queries;
    private String leader;
    private long begin;
    private int rows;

    HeavyUser(SimSetup setup) {
        this.setup = setup;
        random = Randomness.of(setup.seed(), "heavy user");
        kind = Kind.values()[Math.floorMod(setup.seed(), Kind.values().length)];
        shape = new Shape(random.chance(0.5), random.chance(0.4) || kind == Kind.FAILURES, random.chance(0.3) ? 40 : 0);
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
                : "seed " + setup.seed() + ": " + kind + ", " + shape + ", " + String.join(", ", story) + "\n    "
                        + String.join("\n    ", findings);
    }

    private void play() {
        leader = cluster.leader();
        Place heavy = place();
        Place light = place();
        story.add("leader " + leader + ", light " + light);
        if (!kind.isCrowd()) {
            story.add("heavy " + heavy + " with " + micros / 1_000 + " ms each");
        }
        Client<Shop> client = cluster.client(light.node, light.isRemote);
        if (!kind.isCrowd() || random.chance(0.7)) {
            story.add("a lease");
            lease = Optional.of(cluster.lease(client, Duration.ofSeconds(10)));
        }
        // Two callers of one replica differ only in the classes of their commands.
        // A node estimates costs by class, so a cheap command in a class of the crowd would count as a costly one.
        boolean sharesClass = random.chance(0.3) && !kind.isCrowd() && (light.isRemote || !light.equals(heavy));
        story.add(sharesClass ? "one class of commands" : "two classes of commands");
        commands =
                new Calls(cluster.sim).every(200_000, () -> client.propose(sharesClass ? new Work(100) : new Touch()));
        queries = new Calls(cluster.sim).every(1_000_000, () -> client.query(new Bills(1_000)));
        cluster.sim.runFor(random.below(1_000));
        begin = cluster.sim.nowMillis();
        load(heavy);
    }

    private void load(Place heavy) {
        switch (kind) {
            case OVERLOAD -> overload(cluster.client(heavy.node, heavy.isRemote));
            case IMPORTER ->
                importRows(heavy.isRemote ? cluster.remote(heavy.node, 60_000) : cluster.client(heavy.node, false));
            case TIMERS -> wave(cluster.client(heavy.node, heavy.isRemote));
            default -> {
                playCrowd(crowd(heavy.node));
                return;
            }
        }
        checkLightClient();
    }

    private void checkLightClient() {
        commands.finish().losses().ifPresent(losses -> findings.add("the light client's commands: " + losses));
        queries.finish().losses().ifPresent(losses -> findings.add("the light client's queries: " + losses));
    }

    /** Returns the commands that the cluster applies in some time. */
    private int capacity(int millis) {
        return (int) (busyShare() * millis * 1_000 / micros);
    }

    /** With {@code failingAlone}, the appliers also wait for round trips. */
    private double busyShare() {
        return !shape.failsAlone() ? 1 : shape.roundTripMillis() > 0 ? 0.4 : 0.95;
    }

    private Place place() {
        return new Place(random.any(cluster.sim.names()), random.chance(0.6));
    }

    /** Runs the cluster, and notes what a probe or the holder of the lease would see. */
    private void watch(long millis) {
        for (long left = millis; left > 0; left -= 50) {
            cluster.sim.runFor(50);
            List<String> now = new ArrayList<>(cluster.unready());
            if (lease.isPresent() && !lease.get().held()) {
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

    // Crowds

    /** Each node has its own capacity for queries, so their callers begin on one node. */
    private Crowd crowd(String node) {
        RequestMix mix = new RequestMix(Randomness.of(setup.seed(), "requests"));
        switch (kind) {
            case QUERIES -> mix.queries(0.7);
            case COMMANDS_AND_QUERIES -> mix.commands().queries(0.7);
            case FAILURES -> mix.failures(shape.roundTripMillis());
            case UPLOADS -> {
                long bytesPerSecond = 125_000L * random.any(List.of(30, 30, 50));
                cluster.sim.traffic().limit(bytesPerSecond);
                mix.uploads(bytesPerSecond);
                if (random.chance(0.7) && !shape.failsAlone()) { // With verdicts, slow syncs lower the capacity.
                    story.add(new Hardware(cluster.sim)
                            .varyDisks(FIRST_MILLIS + MILLIS)
                            .toString());
                }
            }
            default -> mix.commands();
        }
        boolean isSpread = kind != Kind.QUERIES && kind != Kind.COMMANDS_AND_QUERIES && random.chance(0.6);
        Crowd crowd = new Crowd(cluster, "crowd", mix, isSpread ? cluster.sim.names() : List.of(node));
        story.add(crowd.toString());
        return crowd;
    }

    /** Returns the part of the time in which the bottleneck can work for the crowd. */
    private double crowdCapacity() {
        return switch (kind) {
            case QUERIES -> shape.failsAlone() ? 1 - 5 * 2 * shape.roundTripMillis() / 1_000.0 : 1;
            case UPLOADS -> 1;
            case FAILURES -> 1 / 3.0;
            default -> busyShare();
        };
    }

    private void playCrowd(Crowd crowd) {
        double capacity = crowdCapacity();
        watch(500);
        if (random.chance(0.5)) {
            Crowd.Tally burst = crowd.count();
            crowd.burst(0.6 * DEADLINE_MILLIS * capacity);
            watch(FIRST_MILLIS);
            crowd.finish();
            demandAllAnswers("a burst that fits", burst);
        }
        peak(crowd, capacity);
        checkLightClient();
        crowd.mix.correct();
        recover(crowd, capacity);
    }

    private void peak(Crowd crowd, double capacity) {
        if (random.chance(0.6)) {
            double load = random.any(List.of(1.3, 2.0, 3.0, 6.0));
            story.add("a load of " + load);
            crowd.offer(load * capacity);
        } else {
            int millis = random.any(List.of(1_000, 3_000, 6_000, 20_000));
            story.add(millis + " ms of work open");
            crowd.keepOpen(millis * capacity);
        }
        crowd.grow(DEADLINE_MILLIS);
        crowd.turnOver(FIRST_MILLIS + MILLIS);
        watch(FIRST_MILLIS);
        Crowd.Tally peak = crowd.count();
        watch(MILLIS);
        double used = peak.answeredMicros / (1_000.0 * MILLIS * capacity);
        // The leader holds back callers whose commands throw, for a time that no origin can know.
        boolean isUncertain = kind != Kind.FAILURES && peak.unknown >= 0.05 * (peak.answered + peak.unknown);
        if (used < 0.85 || isUncertain) {
            findings.add("wasted work: the answers use " + Math.round(100 * used) + " % of the capacity, " + peak);
        }
    }

    /** Each node gets an equal share of the log, and queries get one beside it. A closed loop must fit into its share. */
    private void recover(Crowd crowd, double capacity) {
        int stall = random.any(List.of(0, 2_000, 8_000));
        List<String> stalled = cluster.sim.names();
        double catchUp = 0;
        if (random.chance(0.7)) {
            story.add("then a load of " + CALM_LOAD);
            crowd.offer(CALM_LOAD * capacity);
            if (random.chance(0.3)) { // A node that has stalled alone catches up only in the time that the load leaves.
                stalled = random.some(stalled, 1);
                catchUp = stall * CALM_LOAD / (1 - CALM_LOAD);
            }
        } else {
            boolean hasOneShare =
                    crowd.staysOnOneNode(stall > 0) && stall < DEADLINE_MILLIS && kind != Kind.COMMANDS_AND_QUERIES;
            int millis = DEADLINE_MILLIS / (hasOneShare ? 2 : 5);
            story.add("then " + millis + " ms of work open");
            crowd.keepOpen(millis * capacity);
        }
        story.add("a stall of " + stall + " ms on " + stalled);
        stalled.forEach(node -> Hang.applier(cluster.sim.node(node), 1_000L * stall));
        cluster.sim.runFor(stall + (long) catchUp + 4L * DEADLINE_MILLIS);
        Crowd.Tally calm = crowd.count();
        cluster.sim.runFor(2_000);
        crowd.finish();
        demandAllAnswers("no recovery", calm);
    }

    private void demandAllAnswers(String subject, Crowd.Tally tally) {
        if (tally.answered == 0 || tally.unknown + tally.refused > 0) {
            findings.add(subject + ": " + tally);
        }
    }
}

package io.quorate.system.sim.overload;

import io.quorate.coordination.Lease;
import io.quorate.spi.support.Randomness;
import io.quorate.system.sim.overload.BusyCluster.Shape;
import io.quorate.testkit.model.WatchedFactory;
import io.quorate.testkit.sim.SimSetup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One run with a load that real {@link Hardware} can usually carry. It finds false alarms of flow control by a control run, in which
 * flow control is wide open. If the control answers everything within half its deadline, and keeps its leader and its lease, then
 * the real run must answer everything and keep both, too. The same kind of cluster must also bear a {@link ShortPause}.
 *
 * <p>An import of slow commands can make a slower leader lag, with or without flow control. That leader is meant to transfer its role to
 * a faster node, and chance decides whether it does so within the run. One such transfer is therefore not a loss in either run.
 */
final class OrdinaryDay {
    private static final int MILLIS = 12_000;
    private static final int BURST_PERIOD_MILLIS = 4_000;
    private static final int LATER_MILLIS = 7;
    private static final String NEW_LEADER = "the leader has changed";

    /** A day with a loss is excused if its control run has trouble, too. Otherwise, it is a false alarm. */
    record Verdict(boolean isFalseAlarm, boolean isExcused, String story) {}

    private final Randomness random;
    private final Shape shape;
    private final BusyCluster cluster;
    private final List<String> story = new ArrayList<>();
    private final List<String> losses = new ArrayList<>();
    private final List<Crowd> crowds = new ArrayList<>();
    private long slowestMillis;
    private boolean writesDocuments;
    private boolean importsCommands;

    private OrdinaryDay(Randomness random, Shape shape, BusyCluster cluster) {
        this.shape = shape;
        this.random = random;
        this.cluster = cluster;
    }

    /** A day without a loss passes whatever its control does, so only the other days are run twice. */
    static Verdict judge(SimSetup setup) {
        OrdinaryDay real = run(setup, true, 0);
        Randomness random = Randomness.of(setup.seed(), "short pause");
        ShortPause pause = new ShortPause(real.shape, random.chance(0.5), false, (int) random.between(380, 600));
        List<String> afterPause =
                pause.losses(setup.withNodes(real.cluster.sim.names().size()));
        if (!afterPause.isEmpty()) {
            return new Verdict(true, false, "seed " + setup.seed() + ": " + pause + "\n    " + afterPause);
        }
        if (real.losses.isEmpty()) {
            return new Verdict(false, false, "");
        }
        OrdinaryDay control = run(setup, false, 0);
        if (control.losses.isEmpty() && real.losses.equals(List.of(NEW_LEADER))) {
            // Chance may have spared the control a transfer that has nothing to do with flow control.
            OrdinaryDay later = run(setup, false, LATER_MILLIS);
            control = later.losses.equals(real.losses) ? later : control;
        }
        boolean isEasy = control.losses.isEmpty() && 2 * control.slowestMillis <= BusyCluster.USUAL_DEADLINE_MILLIS;
        return new Verdict(
                isEasy,
                !isEasy,
                "seed " + setup.seed() + ": " + String.join(", ", real.story) + "\n    " + real.losses
                        + ", but the control needs at most " + control.slowestMillis + " ms");
    }

    private static OrdinaryDay run(SimSetup setup, boolean hasFlowControl, int beginMillis) {
        Randomness random = Randomness.of(setup.seed(), "ordinary day");
        Shape shape = new Shape(random.chance(0.3), random.chance(0.3), random.chance(0.3) ? 40 : 0);
        Transfers transfers = new Transfers();
        SimSetup watched = SimSetup.of(new WatchedFactory(setup.factory(), () -> transfers), setup.seed());
        watched = setup.recording() ? watched.recorded() : watched;
        try (BusyCluster cluster = new BusyCluster(
                watched.withNodes(random.chance(0.2) ? 5 : 3), shape, world -> world.hasFlowControl = hasFlowControl)) {
            OrdinaryDay day = new OrdinaryDay(random, shape, cluster);
            day.story.add(shape + ", leader " + cluster.leader());
            cluster.sim.runFor(beginMillis);
            day.play(transfers);
            return day;
        }
    }

    private void play(Transfers transfers) {
        Optional<Lease> lease = random.chance(0.5) ? Optional.of(lease()) : Optional.empty();
        int leaderships = cluster.sim.leaderships();
        String leader = cluster.leader();
        Hardware hardware = new Hardware(cluster.sim).varyDisks(MILLIS);
        double slowness = hardware.varyProcessors(MILLIS);
        String node = random.any(cluster.sim.names());
        write(random.chance(0.3) ? cluster.sim.names() : List.of(node), slowness);
        if (random.chance(0.6)) {
            read(random.any(cluster.sim.others(node)), slowness);
        }
        if (random.chance(writesDocuments ? 0.6 : 0.1)) {
            hardware.lengthenPaths(MILLIS);
        }
        story.add(hardware.toString());
        List<Crowd.Tally> tallies = crowds.stream().map(Crowd::count).toList();
        cluster.sim.runFor(MILLIS);
        crowds.forEach(Crowd::finish);

        for (Crowd.Tally tally : tallies) {
            slowestMillis = Math.max(slowestMillis, tally.slowestMillis);
            lostIf(tally.answered == 0 || tally.unknown + tally.refused > 0, tally.toString());
        }
        lostIf(lease.isPresent() && !lease.get().held(), "the lease is lost");
        checkLeader(leader, leaderships, transfers, hardware);
    }

    private void checkLeader(String leader, int leaderships, Transfers transfers, Hardware hardware) {
        String successor = cluster.sim.leader().orElse(leader);
        boolean isRelieved = importsCommands && transfers.wasAsked(successor) && hardware.isFaster(successor, leader);
        lostIf(cluster.sim.leaderships() != leaderships + (isRelieved ? 1 : 0), NEW_LEADER);
    }

    private void lostIf(boolean isLost, String loss) {
        if (isLost) {
            losses.add(loss);
        }
    }

    private Lease lease() {
        story.add("a lease");
        return cluster.lease(
                cluster.client(random.any(cluster.sim.names()), random.chance(0.5)), Duration.ofSeconds(10));
    }

    private Crowd crowd(String name, RequestMix mix, List<String> nodes) {
        Crowd crowd = new Crowd(cluster, name, mix, nodes);
        crowds.add(crowd);
        story.add(name + ": " + crowd);
        return crowd;
    }

    private void write(List<String> nodes, double slowness) {
        RequestMix mix = new RequestMix(random);
        double capacity = 1;
        String content = random.any(List.of("commands", "commands", "commands", "documents", "documents", "rows"));
        switch (content) {
            case "commands" -> {
                mix.commands();
                capacity /= slowness;
            }
            case "documents" -> {
                writesDocuments = true;
                long bytesPerSecond = 125_000L * random.any(List.of(50, 100));
                cluster.sim
                        .traffic()
                        .limit(bytesPerSecond
                                * random.any(List.of(1, 3))
                                * (cluster.sim.names().size() / 2));
                mix.uploads(bytesPerSecond);
            }
            default -> mix.rows();
        }
        Crowd writers = crowd("writers", mix, nodes);
        // An import of rows would go round as fast as the simulation can.
        switch (random.any(List.of("steady", "bursts", content.equals("rows") ? "bursts" : "import"))) {
            case "steady" -> {
                double load = random.any(List.of(0.1, 0.3, 0.6));
                story.add("a load of " + load);
                writers.offer(load * capacity);
            }
            case "import" -> {
                importsCommands = content.equals("commands");
                int millis = random.any(List.of(200, 500, 1_000));
                story.add(millis + " ms of work open");
                writers.keepOpen(millis * capacity);
            }
            default -> bursts(writers, random.any(List.of(500, 1_500)) * capacity);
        }
    }

    private void bursts(Crowd writers, double millis) {
        story.add("bursts of " + Math.round(millis) + " ms");
        for (int at = 1; at < MILLIS; at += BURST_PERIOD_MILLIS) {
            cluster.sim.at(cluster.sim.nowMillis() + at, () -> writers.burst(millis));
        }
    }

    private void read(String node, double slowness) {
        double load = random.any(List.of(0.1, 0.3));
        crowd("readers", new RequestMix(random).queries(0.4), List.of(node)).offer(load / slowness);
        story.add("a load of " + load);
    }
}

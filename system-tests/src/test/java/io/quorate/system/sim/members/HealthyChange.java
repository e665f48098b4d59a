package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.system.sim.members.TimedCounter.Add;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;

/** One change among healthy nodes. It must be done at the first attempt, without trouble, and soon after its new nodes serve. */
final class HealthyChange {
    private static final long PROMPT_MILLIS = 5_000;
    private static final int PADDING_BYTES = 2_000;

    enum Request {
        REPLACEMENT,
        /** A new directory takes over the name of a voter. */
        SAME_NAME,
        MOVE_OF_ALL_VOTERS,
        AWAITED_LEARNER
    }

    /** The work that a new node needs its time for. */
    enum Work {
        NONE,
        SNAPSHOT_DOWNLOAD,
        LOG_DOWNLOAD,
        SNAPSHOT_LOAD
    }

    enum Circumstance {
        /** An earlier change has replaced a voter. */
        SECOND_CHANGE,
        AFTER_PROTOCOL_SWITCH,
        /** The state machines work for 90 % of the time. */
        BUSY,
        /** All round trips take 200 ms. */
        DISTANT,
        ASKED_AT_FOLLOWER
    }

    record Case(Request request, Work work, int workSeconds, List<Circumstance> circumstances) {
        static Case of(Request request, Work work, int workSeconds, Circumstance... circumstances) {
            return new Case(request, work, workSeconds, List.of(circumstances));
        }

        boolean is(Circumstance circumstance) {
            return circumstances.contains(circumstance);
        }
    }

    private final Mechanism mechanism;
    private final Case plan;
    private final ChangingCluster cluster;

    private HealthyChange(Mechanism mechanism, Case plan, ChangingCluster cluster) {
        this.mechanism = mechanism;
        this.plan = plan;
        this.cluster = cluster;
    }

    static void check(Mechanism mechanism, Case plan, long seed) {
        SimSetup setup =
                plan.is(Circumstance.AFTER_PROTOCOL_SWITCH) ? mechanism.setupBeforeSwitch(seed) : mechanism.setup(seed);
        try (ChangingCluster cluster = new ChangingCluster(ChangingCluster.withSlowTransfers(setup))) {
            new HealthyChange(mechanism, plan, cluster).run();
        }
    }

    private void run() {
        makeEarlierChanges();
        createWork();
        String asked = plan.is(Circumstance.ASKED_AT_FOLLOWER) ? cluster.follower(0) : cluster.leader();
        List<String> newNodes = startNewNodes();
        applyCircumstances();
        long decided = cluster.sim.decided();

        WatchedChange change = request(asked, newNodes);

        // A busy node gains one second in ten.
        long millis = cluster.await(
                newNodes + " serve",
                () -> newNodes.stream().allMatch(node -> serves(node, decided)),
                60_000 + plan.workSeconds * 60_000L);
        change.endsWithoutTrouble(PROMPT_MILLIS);
        assertThat(millis).as("the time for the work").isGreaterThanOrEqualTo(plan.workSeconds * 900L);
        for (String node : newNodes) {
            assertThat(cluster.votes(node)).isEqualTo(plan.request != Request.AWAITED_LEARNER);
            assertThat(cluster.host(node).loads > 0).as("has loaded a snapshot").isEqualTo(needsSnapshot());
        }
    }

    private void makeEarlierChanges() {
        if (plan.is(Circumstance.AFTER_PROTOCOL_SWITCH)) {
            cluster.change(cluster.leader(), present -> present.withProtocol(mechanism.protocol))
                    .endsWithoutTrouble(PROMPT_MILLIS);
            cluster.sim.runFor(2_000);
            assertThat(cluster.configuration().protocol()).isEqualTo(mechanism.protocol);
        }
        if (plan.is(Circumstance.SECOND_CHANGE)) {
            String leaving = cluster.follower(1);
            cluster.join("n4");
            cluster.changeTo(cluster.leader(), cluster.follower(0), "n4").endsWithoutTrouble(PROMPT_MILLIS);
            cluster.sim.switchOff(leaving);
            // The log is kept for a removed node during the retention time.
            cluster.sim.runFor(12_000);
            assertThat(cluster.configuration().epoch()).isGreaterThanOrEqualTo(mechanism.usesStopSign() ? 1 : 0);
        }
    }

    private boolean needsSnapshot() {
        return plan.work == Work.SNAPSHOT_DOWNLOAD || plan.work == Work.SNAPSHOT_LOAD;
    }

    private void createWork() {
        if (plan.work == Work.SNAPSHOT_DOWNLOAD) {
            cluster.write(new Add(0, ChangingCluster.bytesFor(plan.workSeconds), ""));
        } else if (plan.work == Work.LOG_DOWNLOAD) {
            for (int i = 0; i < ChangingCluster.bytesFor(plan.workSeconds) / PADDING_BYTES; i++) {
                cluster.write(new Add(0, 0, "x".repeat(PADDING_BYTES)));
            }
        }
        if (needsSnapshot()) {
            cluster.write(Add.taking(0));
            cluster.compact();
        }
    }

    private List<String> startNewNodes() {
        List<String> names = switch (plan.request) {
            case REPLACEMENT, AWAITED_LEARNER -> List.of("n5");
            case SAME_NAME -> List.of(cluster.follower(1));
            case MOVE_OF_ALL_VOTERS -> List.of("n5", "n6", "n7");
        };
        if (plan.request == Request.SAME_NAME) {
            cluster.kill(names.get(0));
        }
        for (String name : names) {
            cluster.join(name, plan.work == Work.SNAPSHOT_LOAD ? plan.workSeconds * 1_000L : 0);
        }
        return names;
    }

    private void applyCircumstances() {
        if (plan.is(Circumstance.DISTANT)) {
            for (String node : cluster.sim.names()) {
                cluster.world.network.roundTrip(cluster.sim.node(node).place, 200);
            }
        }
        if (plan.is(Circumstance.BUSY)) {
            cluster.keepWriting(200, 1, Add.taking(180));
        }
        cluster.sim.runFor(500 + 130 * (cluster.world.setup.seed() % 8));
    }

    private WatchedChange request(String asked, List<String> newNodes) {
        String first = newNodes.get(0);
        return switch (plan.request) {
            case REPLACEMENT ->
                cluster.change(asked, present -> present.withVoters(cluster.leader(), cluster.follower(0), first));
            case SAME_NAME -> cluster.change(asked, present -> present.withReplaced(first));
            case MOVE_OF_ALL_VOTERS ->
                cluster.change(asked, present -> present.withVoters(newNodes.toArray(String[]::new)));
            case AWAITED_LEARNER -> cluster.watch(cluster.replica(asked).addLearner(NodeId.of(first), true));
        };
    }

    private boolean serves(String node, long decided) {
        return cluster.status(node).canServe() && cluster.status(node).applied() >= decided;
    }
}

package io.quorate.system.sim.failing;

import io.quorate.api.Configuration;
import io.quorate.api.Consistency;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.internal.admin.StateCheck;
import io.quorate.spi.support.Invariant;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimSetup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * One random run with commands and migrations that write and then throw, in all releases or in some, during the faults of {@link
 * ShopTrouble}. In some runs, they also throw at random ({@link FlakyTrials}). An operator helps only with a
 * {@code BlockedCommand}. The run demands:
 *
 * <ul>
 *   <li>Once the faults stand still, a new command is decided within seconds, also while one node stays faulty.
 *   <li>A replica is degraded only if its own release throws at an entry that has worked on the leader. In the end, such a node
 *       gets the correction.
 *   <li>All members then serve the same state, which contradicts no answer, read or subscriber.
 * </ul>
 */
final class FailingCommands {
    private static final int STEPS = 40;
    private static final int MAX_HELPS = 12;
    private static final long SERVICE_MILLIS = 10_000;
    private static final long QUIET_MILLIS = 30_000;

    private final Randomness random;
    private final FlakyTrials flaky;
    private final ShopReleases releases;
    private final ShopCluster cluster;
    private final SimCluster sim;
    private final ShopHistory history = new ShopHistory();
    private final ShopLoad load;
    private final ShopTrouble trouble;

    /** What a run has reached. */
    record Report(
            int failed,
            int underTrust,
            int helps,
            int disputed,
            int degraded,
            int changes,
            int migrated,
            long fetched,
            long millis) {
        Report plus(Report other) {
            return new Report(
                    failed + other.failed,
                    underTrust + other.underTrust,
                    helps + other.helps,
                    disputed + other.disputed,
                    degraded + other.degraded,
                    changes + other.changes,
                    migrated + other.migrated,
                    fetched + other.fetched,
                    millis + other.millis);
        }
    }

    FailingCommands(SimSetup setup) {
        random = Randomness.of(setup.seed(), "failing commands");
        flaky = new FlakyTrials(setup.seed());
        releases = new ShopReleases(setup.seed(), flaky);
        cluster = new ShopCluster(setup, releases.first());
        sim = cluster.sim;
        load = new ShopLoad(cluster, history, new SimClient<>(sim, releases.first(), sim.names()).client());
        trouble = new ShopTrouble(cluster, releases, load::started);
        history.atFailure = trouble::failureAnswered;
    }

    Report run() {
        try {
            sim.names().forEach(load::started);
            cluster.untilAllServe();
            sim.runFor(600); // The rules for verdicts begin when the leader has heard the release of every member.
            if (flaky.isOn()) {
                trouble.disputeTrials(load);
            } else if (releases.beginsWithTrust()) {
                load.beginHarmlessly();
            }
            workDuringFaults();
            flaky.end();
            Optional<String> faulty = trouble.standStill();
            demandService(faulty);
            trouble.end();
            if (faulty.isPresent()) {
                demandService(Optional.empty());
            }
            List<String> last = lastState();
            history.check(last);
            compareStates();
            return new Report(
                    history.failed.size(),
                    sim.world.trust.firstFailures(),
                    trouble.helps(),
                    flaky.disputed(),
                    history.degradations(),
                    trouble.changesDone(),
                    last.contains("migrated") ? 1 : 0,
                    sim.snapshotsFetched(),
                    sim.nowMillis());
        } catch (IOException | RuntimeException | AssertionError e) {
            throw new SimFailure(
                    "seed " + sim.world.setup.seed() + " at " + sim.nowMillis() + " ms: " + e.getMessage()
                            + history.findings() + "\nfaults: " + trouble + sim.statuses(),
                    e);
        }
    }

    /** A change that was refused for the moment is asked for again, so it may remove the node that compares. */
    private void compareStates() throws IOException {
        Configuration before = configuration();
        StateCheck check;
        try {
            check = cluster.admin(members().get(0)).check();
        } catch (IOException e) {
            if (configuration().equals(before)) {
                throw e;
            }
            history.check(lastState());
            compareStates();
            return;
        }
        Invariant.check(check.isEqual(), () -> "sessions, timers or failures differ in silence: " + check);
    }

    private void workDuringFaults() {
        double troubleChance = random.any(List.of(0.04, 0.1, 0.2));
        trouble.begin(load);
        for (int i = releases.hasMigration() ? 2 * STEPS : STEPS; i > 0; i--) {
            load.step();
            if (random.chance(troubleChance)) {
                trouble.step();
            }
            runFor(random.any(List.of(0, 1, 1, 2, 5, 20, 30, 150)));
        }
    }

    private void runFor(long millis) {
        sim.runFor(millis);
        degraded().forEach(node -> history.degraded(node, cluster.health(node).detail()));
    }

    /** Proposes good commands until one is decided, or until no voter is left that could apply it. */
    private void demandService(Optional<String> faulty) {
        List<CompletableFuture<Outcome<Integer>>> sent = new ArrayList<>();
        long begin = sim.nowMillis();
        for (int poll = 0; sent.stream().noneMatch(FailingCommands::isDecided); poll++) {
            List<String> able = configuration().voterIds().stream()
                    .map(NodeId::text)
                    .filter(node -> !faulty.equals(Optional.of(node)) && !needsTheCorrection(node, faulty))
                    .toList();
            if (able.isEmpty()) {
                return;
            }
            Invariant.check(
                    sim.nowMillis() < begin + SERVICE_MILLIS,
                    () -> "none of " + able + " decides a command"
                            + faulty.map(" without "::concat).orElse(""));
            if (poll % 25 == 0) {
                able.stream().filter(sim::isUp).forEach(node -> sent.add(load.proposeGood(node)));
                sim.names().forEach(node -> load.read(node, Consistency.LOCAL));
            }
            runFor(20);
            begin = helps() ? sim.nowMillis() : begin;
        }
        sim.names().forEach(node -> load.read(node, Consistency.LINEARIZABLE));
    }

    private boolean helps() {
        Invariant.check(trouble.helps() < MAX_HELPS, () -> "the advice for a blocked command does not help");
        return trouble.helpWithBlockedCommand();
    }

    private static boolean isDecided(CompletableFuture<Outcome<Integer>> sent) {
        return sent.getNow(null) instanceof Outcome.Decided;
    }

    /**
     * True if a node is degraded, or lacks entries that a degraded one has dropped, or a faulty one beside it. Neither exports its
     * state.
     */
    private boolean needsTheCorrection(String node, Optional<String> faulty) {
        long last = sim.replicaStatus(node).map(ReplicaStatus::last).orElse(Long.MAX_VALUE);
        long droppedByFaulty =
                faulty.flatMap(sim::replicaStatus).map(ReplicaStatus::base).orElse(0L);
        return degraded().stream()
                .anyMatch(one -> one.equals(node) || Math.max(status(one).base(), droppedByFaulty) > last);
    }

    /** Corrects the degraded nodes, waits until nothing is decided any more, and returns the state of all members. */
    private List<String> lastState() {
        long end = sim.nowMillis() + QUIET_MILLIS;
        Set<String> corrected = new TreeSet<>();
        while (true) {
            Invariant.check(sim.nowMillis() < end, () -> "the members " + members() + " do not come to rest");
            long decided = sim.decided();
            runFor(60);
            end = helps() ? sim.nowMillis() + QUIET_MILLIS : end;
            for (String node : degraded()) {
                Invariant.check(corrected.add(node), () -> node + " is degraded with the correction");
                trouble.correct(node);
            }
            if (isQuiet(decided)) {
                List<String> members = members();
                List<Outcome<List<String>>> reads = members.stream()
                        .map(node -> cluster.done(cluster.replica(node).read(Shop::view))
                                .join())
                        .toList();
                if (isQuiet(decided)) { // Otherwise a late change may have removed one of them.
                    List<List<String>> views =
                            reads.stream().map(Outcome::orThrow).toList();
                    Invariant.check(
                            views.stream().distinct().count() == 1, () -> members + " differ in silence: " + views);
                    return views.get(0);
                }
            }
        }
    }

    private boolean isQuiet(long decided) {
        return sim.decided() == decided
                && load.hasEnded()
                && trouble.hasEnded()
                && members().stream()
                        .allMatch(node -> cluster.is(node, Health.State.SERVING)
                                && status(node).applied() == decided
                                && status(node).last() == decided);
    }

    private ReplicaStatus status(String node) {
        return sim.replicaStatus(node).orElseThrow();
    }

    private List<String> degraded() {
        return sim.names().stream()
                .filter(node -> cluster.is(node, Health.State.DEGRADED))
                .toList();
    }

    private List<String> members() {
        return configuration().members().stream()
                .map(member -> member.id().text())
                .toList();
    }

    /** Returns the newest configuration. While all nodes are starting, it waits for one. */
    private Configuration configuration() {
        cluster.until("a configuration", () -> newestConfiguration().isPresent());
        return newestConfiguration().orElseThrow();
    }

    private Optional<Configuration> newestConfiguration() {
        return sim.names().stream()
                .flatMap(node -> sim.replicaStatus(node).flatMap(ReplicaStatus::configuration).stream())
                .max(Comparator.comparingLong(Configuration::id));
    }
}

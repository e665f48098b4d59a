package io.quorate.system.sim.failing;

import static io.quorate.system.sim.failing.TrustCluster.FOR_EVER_MICROS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Consistency;
import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.StateMachine;
import io.quorate.internal.data.SystemEntry.Verdict;
import io.quorate.internal.data.Trust;
import io.quorate.system.sim.failing.Shop.Put;
import io.quorate.system.sim.failing.Shop.Release;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** With default settings, a command that throws fails alone, and a cluster pays for verdicts only while it has such a bug. */
@Tag("slow")
@ParameterizedClass(name = "{0}, stored: {1}")
@CsvSource({"omnipaxos, false", "raft, true"})
class TrustTest {
    @Parameter(0)
    String protocol;

    @Parameter(1)
    boolean isStored;

    private TrustCluster cluster;
    private ShopCluster shop;
    private SimCluster sim;

    private StateMachine<Shop> machine(Release release) {
        return Shop.plain(release, isStored);
    }

    @BeforeEach
    void start() {
        cluster = new TrustCluster(protocol, machine(Release.BUGGY));
        shop = cluster.shop;
        sim = cluster.sim;
    }

    @Test
    void theCommandsAroundAFailureKeepTheirResults() {
        var before = cluster.propose(cluster.follower, "before");
        var failed = cluster.propose(cluster.follower, "bug");
        var after = cluster.propose(cluster.follower, "after");

        cluster.assertFails(failed);
        assertThat(Stream.of(before, after).map(shop::result)).containsExactly(2, 3);
        cluster.assertViews(sim.names(), "created", "first", "before", "after");
    }

    @Test
    void theFirstCommandOfANewClusterFailsAlone() {
        for (long seed = 1; seed <= 10; seed++) {
            shop = new ShopCluster(SimSetup.of(Quorate.with().protocol(protocol), seed), machine(Release.BUGGY));
            shop.until("the start", () -> shop.sim.names().stream().allMatch(shop.sim::isUp));
            var failed = shop.sim.names().stream()
                    .map(node -> shop.replica(node).propose(new Put("bug")))
                    .toList();

            assertThat(failed).as("seed " + seed).allMatch(one -> shop.done(one).isCompletedExceptionally());
        }
    }

    /** The applier finds these tasks behind the chunk, before the loop knows of the exception. */
    @Test
    void noReadOrSnapshotThatWaitsBehindTheChunkSeesHalfACommand() {
        sim.names().forEach(node -> cluster.hang(node, 300_000));
        var failed = cluster.propose(cluster.follower, "bug");
        sim.runFor(100);
        List<CompletableFuture<Outcome<List<String>>>> reads = new ArrayList<>();
        for (String node : sim.names()) {
            reads.add(shop.replica(node).read(Shop::view, Consistency.LOCAL));
            var unused = sim.snapshot(node);
        }

        cluster.assertFails(failed);
        assertThat(reads).allSatisfy(read -> assertThat(shop.result(read)).containsExactly("created", "first"));
        sim.runFor(2_000);
        sim.names().forEach(sim::crash);
        sim.names().forEach(sim::restart);
        shop.untilAllServe();
        cluster.assertViews(sim.names(), "created", "first");
    }

    @Test
    void aLaterFailureDependsOnNoSingleNode() {
        cluster.assertFails(cluster.propose(cluster.follower, "bug1"));
        cluster.hang(cluster.third, FOR_EVER_MICROS);
        var second = cluster.propose(cluster.follower, "bug2");
        sim.runFor(1);
        sim.crash(cluster.third);

        cluster.assertFails(second);
    }

    @Test
    void fullSpeedReturnsWhenTheCorrectionIsRolledOut() throws IOException {
        cluster.assertFails(cluster.propose(cluster.follower, "bug"));
        sim.runFor(70_000);
        assertThat(sim.names()).allMatch(cluster::needsVerdicts);
        assertThat(shop.admin(cluster.third).status().notes())
                .anyMatch(note -> note.contains("Full speed returns once [n1, n2, n3] have restarted"));

        for (String node : List.of(cluster.follower, cluster.leader)) {
            shop.upgrade(node, machine(Release.FIXED));
            shop.untilAllServe();
            sim.runFor(600);
            cluster.assertFails(cluster.propose(node, "bug"));
        }
        shop.upgrade(cluster.third, machine(Release.FIXED));
        shop.untilAllServe();
        sim.runFor(60_000);

        cluster.untilNamed(sim.names());
        assertThat(sim.names()).noneMatch(cluster::needsVerdicts);
        cluster.put(cluster.third, "bug");
        cluster.assertViews(sim.names(), "created", "first", "bug");
    }

    @Test
    void nobodyIsTrustedWithinAMinuteOfAFailure() {
        cluster.hang(cluster.third, 4_000_000); // It loses the trust, so it never throws.
        cluster.put(cluster.follower, "late");
        cluster.untilNamed(sim.others(cluster.third));
        cluster.assertFails(cluster.propose(cluster.follower, "bug"));
        shop.untilAllServe();
        for (String node : sim.others(cluster.third)) {
            shop.upgrade(node, machine(Release.BUGGY));
            shop.untilAllServe();
        }
        assertThat(shop.leader()).isEqualTo(cluster.third);

        sim.runFor(30_000);
        assertThat(cluster.named()).isEmpty();
        cluster.untilNamed(sim.names());
    }

    @Test
    void aSuccessOnOneFollowerWins() {
        shop.upgrade(cluster.third, machine(Release.FIXED));
        shop.untilAllServe();
        cluster.untilNamed(sim.names());

        cluster.put(cluster.third, "bug");

        List<String> old = sim.others(cluster.third);
        shop.until("the failures", () -> old.stream().allMatch(node -> shop.is(node, State.DEGRADED)));
        old.forEach(node -> shop.upgrade(node, machine(Release.FIXED)));
        shop.untilAllServe();
        cluster.assertViews(sim.names(), "created", "first", "bug");
    }

    @Test
    void aNodeThatThrowsAloneIsDegradedAndTheOthersKeepTheirSpeed() {
        shop.upgrade(cluster.third, machine(Release.QUIRKY));
        shop.untilAllServe();
        cluster.untilNamed(sim.names());

        cluster.put(cluster.follower, "odd");

        shop.until("the failure", () -> shop.is(cluster.third, State.DEGRADED));
        sim.runFor(1_000);
        assertThat(cluster.named()).containsExactlyElementsOf(sim.others(cluster.third));
        cluster.assertFails(cluster.propose(cluster.follower, "bug"));
    }

    @Test
    void aClusterWithADeadNodeKeepsItsSpeedAndLetsCommandsFailAlone() {
        sim.crash(cluster.leader);
        cluster.untilNamed(sim.others(cluster.leader));
        sim.runFor(2_000);

        assertThat(verdictsDuringThreeSecondsOfCommands()).isBetween(2, 4);
        cluster.assertFails(cluster.propose(cluster.follower, "bug"));
    }

    private int verdictsDuringThreeSecondsOfCommands() {
        int before = cluster.logged(Verdict.class).size();
        for (long end = sim.nowMillis() + 3_000; sim.nowMillis() < end; sim.runFor(50)) {
            cluster.put(cluster.follower, "put");
        }
        return cluster.logged(Verdict.class).size() - before;
    }

    @Test
    void aRestartedNodeIsTrustedAgainAndAnIdleClusterWritesNothing() {
        Trust before = cluster.lastTrust();
        for (String node : sim.names()) {
            cluster.put(node, "at " + node);
            shop.upgrade(node, machine(Release.BUGGY));
            shop.untilAllServe();
        }
        cluster.untilNamed(sim.names());
        assertThat(cluster.lastTrust().processes()).doesNotContainAnyElementsOf(before.processes());
        assertThat(verdictsDuringThreeSecondsOfCommands()).isBetween(2, 4);

        sim.runFor(2_000);
        long decided = sim.decided();
        sim.runFor(120_000);
        assertThat(sim.decided()).isEqualTo(decided);
    }

    /** Its last report is still fresh when the next process connects. */
    @Test
    void aProcessThatHasEndedIsNeverNamedAgain() {
        Trust.NodeProcess ended =
                cluster.lastTrust().processes().get(sim.names().indexOf(cluster.third));
        sim.crash(cluster.third);
        cluster.untilNamed(sim.others(cluster.third));
        int known = cluster.logged(Trust.class).size();

        sim.restart(cluster.third);
        sim.runFor(3_000);

        assertThat(cluster.logged(Trust.class).stream().skip(known))
                .isNotEmpty()
                .noneMatch(trust -> trust.processes().contains(ended));
    }

    /** The new leader has never applied the command, and its follower cannot apply it without a verdict. */
    @Test
    void aCommandThatOnlyASnapshotContainsGetsItsVerdict() {
        cluster.put(cluster.leader, "last");
        shop.done(sim.snapshot(cluster.leader).toCompletableFuture());
        shop.done(sim.snapshot(cluster.follower).toCompletableFuture());
        sim.names().forEach(sim::crash);
        sim.restart(cluster.leader);
        sim.restart(cluster.follower);
        shop.untilServing(cluster.follower);
        sim.restart(cluster.third);

        shop.untilAllServe();
        cluster.assertViews(sim.names(), "created", "first", "last");
    }

    @Test
    void failingAloneTrustsNobodyUntilAReleaseDropsIt() {
        cluster = new TrustCluster(protocol, machine(Release.BUGGY).failingAlone());
        shop = cluster.shop;
        assertThat(cluster.logged(Trust.class)).containsExactly(new Trust(Trust.Rule.FAIL_AND_DROP_TIMERS, List.of()));
        cluster.assertFails(cluster.propose(cluster.follower, "bug"));

        for (String node : shop.sim.names()) {
            shop.upgrade(node, machine(Release.FIXED));
            shop.untilAllServe();
            cluster.put(node, "at " + node);
        }

        cluster.untilNamed(shop.sim.names());
        assertThat(cluster.lastTrust().rule()).isEqualTo(Trust.Rule.FAIL);
        cluster.assertViews(shop.sim.names(), "created", "first", "at n1", "at n2", "at n3");
    }

    @Test
    void aVersionThatAddsFailingAloneEndsTheTrust() {
        for (String node : sim.names()) {
            shop.upgrade(node, machine(Release.BUGGY).version(2).failingAlone());
            shop.untilAllServe();
        }
        shop.until("the rule", () -> cluster.lastTrust().rule() == Trust.Rule.FAIL_AND_DROP_TIMERS);

        assertThat(cluster.named()).isEmpty();
        assertThat(shop.replica(cluster.follower).status().version()).isEqualTo(2);

        List<Trust> before = cluster.logged(Trust.class);
        sim.names().forEach(sim::crash);
        for (String node : sim.names()) {
            sim.restart(node);
            cluster.hang(node, 3_000_000); // The leader takes version 1 for the one in force.
        }
        shop.untilAllServe();
        assertThat(cluster.logged(Trust.class)).isEqualTo(before);
    }

    /** A trial would have to be undone when the leader changes, so not even the switch of the version gets one. */
    @Test
    void aStateThatCannotBeUndoneNeedsNoVerdictsAndStopsAtAnException() {
        cluster = new TrustCluster(
                protocol,
                Shop.withoutUndo(isStored).version(2),
                node -> node.install(Shop.withoutUndo(isStored).version(2)));
        shop = cluster.shop;
        assertThat(shop.replica(cluster.follower).status().version()).isEqualTo(2);
        assertThat(cluster.logged(Trust.class)).containsExactly(new Trust(Trust.Rule.STOP, List.of()));
        assertThat(cluster.logged(Verdict.class)).isEmpty();

        var unused = cluster.propose(cluster.follower, "bug");

        shop.until("the failures", () -> shop.sim.names().stream().allMatch(node -> shop.is(node, State.DEGRADED)));
        assertThat(shop.health(cluster.third).detail()).contains("the state cannot be undone");
    }
}

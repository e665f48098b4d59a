package io.quorate.system.sim.failing;

import static io.quorate.system.sim.failing.TrustCluster.FOR_EVER_MICROS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.StateMachine;
import io.quorate.internal.data.SystemEntry.Verdict;
import io.quorate.system.sim.failing.Shop.Release;
import io.quorate.testkit.sim.SimCluster;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** A command cannot fail while a trusted process may have acknowledged it. */
@Tag("slow")
@ParameterizedClass(name = "{0}, stored: {1}")
@CsvSource({"omnipaxos, false", "raft, true"})
class LostProcessTest {
    @Parameter(0)
    String protocol;

    @Parameter(1)
    boolean isStored;

    private TrustCluster cluster;
    private ShopCluster shop;
    private SimCluster sim;
    private List<String> survivors;

    private StateMachine<Shop> machine(Release release) {
        return Shop.plain(release, isStored);
    }

    @BeforeEach
    void start() {
        cluster = new TrustCluster(protocol, machine(Release.BUGGY));
        shop = cluster.shop;
        sim = cluster.sim;
        survivors = sim.others(cluster.third);
    }

    /** Lets the third node, which has the correction, answer a command and lose its connections before anybody knows. */
    private void acknowledgeOnTheThirdNodeAlone() {
        shop.upgrade(cluster.third, machine(Release.FIXED));
        shop.untilAllServe();
        cluster.untilNamed(sim.names());
        var unused = cluster.propose(cluster.third, "good");
        cluster.put(cluster.third, "bug");
        sim.isolate(cluster.third);
    }

    /** Waits until the survivors ask for an operator, and returns the index in their advice. */
    private long awaitAdvice() {
        shop.until(
                "the advice",
                () -> survivors.stream()
                        .allMatch(node -> shop.health(node).detail().contains("admin")));
        return Long.parseLong(shop.health(cluster.follower).detail().replaceAll(".* skip ([0-9]+).*", "$1"));
    }

    private void assertNothingHasFailed() {
        assertThat(cluster.logged(Verdict.class))
                .allMatch(verdict -> verdict.failure().isEmpty());
    }

    @Test
    void theClusterWaitsAndNamesTheProcessAndBothWaysOut() {
        acknowledgeOnTheThirdNodeAlone();
        sim.crash(cluster.third);
        long index = awaitAdvice();
        int leaderships = sim.leaderships();

        for (int i = 0; i < 300; i++) {
            sim.runFor(100);
            assertThat(survivors).allMatch(node -> shop.is(node, State.STATE_MACHINE_BUSY));
        }

        assertThat(shop.health(cluster.leader).detail())
                .contains(
                        "may have worked on [" + cluster.third + "]",
                        "a release in which it does not throw",
                        "skip " + index);
        assertThat(sim.leaderships()).isEqualTo(leaderships);
        assertNothingHasFailed();
    }

    @Test
    void aNewProcessDoesNotSpeakForItsPredecessor() {
        acknowledgeOnTheThirdNodeAlone();
        sim.crash(cluster.third);
        sim.heal();
        sim.restart(cluster.third, machine(Release.BUGGY));
        survivors = sim.names();

        awaitAdvice();
        int leaderships = sim.leaderships();
        sim.runFor(30_000);

        assertThat(sim.names()).allMatch(node -> shop.is(node, State.STATE_MACHINE_BUSY));
        assertThat(sim.leaderships()).isEqualTo(leaderships);
        assertNothingHasFailed();
    }

    /** Its predecessor may have told that the command has thrown. */
    @Test
    void aNewProcessAppliesNothingWithoutAVerdict() {
        survivors.forEach(node -> cluster.hang(node, FOR_EVER_MICROS));
        cluster.put(cluster.third, "unjudged");
        long index = shop.replica(cluster.third).status().last();

        sim.crash(cluster.third);
        sim.restart(cluster.third);
        shop.until("the decision", () -> shop.replica(cluster.third).status().decided() >= index);
        sim.runFor(300);

        assertThat(shop.replica(cluster.third).status().applied()).isLessThan(index);
    }

    @Test
    void aProcessThatHasThrownDoesNotTryAgainAlone() {
        AtomicInteger attempts = new AtomicInteger();
        shop.upgrade(cluster.third, Shop.throwingOnce(isStored, attempts));
        shop.untilAllServe();
        cluster.untilNamed(sim.names());
        cluster.hang(cluster.follower, 200_000);

        cluster.assertFails(cluster.propose(cluster.third, "bug"));

        assertThat(attempts).hasValue(1);
        cluster.assertViews(sim.names(), "created", "first");
    }

    /** A roll-out that waits for each node's readiness gets through, too. */
    @Test
    void theFirstNodeWithTheCorrectionServesTheAcknowledgedCommand() {
        acknowledgeOnTheThirdNodeAlone();
        sim.crash(cluster.third);
        sim.heal();
        awaitAdvice();

        for (String node : List.of(cluster.third, cluster.follower, cluster.leader)) {
            if (sim.isUp(node)) {
                sim.crash(node);
            }
            sim.restart(node, machine(Release.FIXED));
            shop.untilServing(node);
        }

        shop.untilAllServe();
        cluster.assertViews(sim.names(), "created", "first", "good", "bug");
    }

    @Test
    void anOperatorSkipsTheCommandAfterAWarning() throws IOException {
        cluster.hang(cluster.third, FOR_EVER_MICROS);
        var unused = cluster.propose(cluster.follower, "good");
        var failed = cluster.propose(cluster.follower, "bug");
        sim.runFor(100);
        sim.crash(cluster.third);
        long index = awaitAdvice();

        assertThat(shop.admin(cluster.follower).status().notes())
                .anyMatch(note -> note.startsWith("Put[name=bug] has thrown") && note.contains("cannot handle bug"));
        assertThat(shop.health(cluster.follower).detail()).doesNotContain("bug");
        assertThat(shop.admin(cluster.follower).planSkip(index).steps().get(0))
                .contains("If it has worked on [" + cluster.third + "]", "that write is lost");
        shop.admin(cluster.follower).skip(index);

        cluster.assertFails(failed);
        sim.restart(cluster.third);
        shop.untilAllServe();
        cluster.assertViews(sim.names(), "created", "first", "good");
    }

    @Test
    void aProcessThatHasAppliedASkippedCommandIsDegradedWhenItReturns() throws IOException {
        acknowledgeOnTheThirdNodeAlone();
        shop.admin(cluster.follower).skip(awaitAdvice());
        sim.heal();

        shop.until("the contradiction", () -> shop.is(cluster.third, State.DEGRADED));
        assertThat(shop.health(cluster.third).detail()).contains("has failed on the others");
    }

    /** The skip has ended the trust, so the returning process must not apply the second command alone. */
    @Test
    void aProcessThatReturnsAfterASkipFollowsVerdicts() throws IOException {
        shop.upgrade(cluster.third, machine(Release.FIXED));
        shop.untilAllServe();
        cluster.untilNamed(sim.names());
        sim.isolate(cluster.third);
        List.of("bug1", "bug2").forEach(name -> cluster.propose(cluster.follower, name));
        shop.admin(cluster.follower).skip(awaitAdvice());
        sim.heal();

        shop.untilAllServe();
        cluster.assertViews(sim.names(), "created", "first");
    }

    @Test
    void aSlowProcessIsAwaitedAndCannotBeOverruled() {
        cluster.hang(cluster.third, 4_500_000);
        var failed = cluster.propose(cluster.follower, "bug");
        sim.runFor(4_000);
        String detail = shop.health(cluster.leader).detail();
        assertThat(detail).contains("until it has thrown on [" + cluster.third + "]");
        long index = Long.parseLong(detail.replaceAll(".* log index ([0-9]+).*", "$1"));

        assertThatThrownBy(() -> shop.admin(cluster.leader).skip(index)).hasMessageContaining("may still apply it");

        cluster.assertFails(failed);
    }

    @Test
    void aProcessThatEndsAfterItHasThrownIsNotAwaited() {
        cluster.hang(cluster.leader, 2_500_000);
        var failed = cluster.propose(cluster.follower, "bug");
        sim.runFor(100);
        sim.crash(cluster.third);

        cluster.assertFails(failed);
    }

    /** The third node throws only at the second command, after it has acknowledged the first one. */
    @Test
    void anExceptionAtALaterCommandDoesNotCount() {
        shop.upgrade(cluster.third, machine(Release.FIXED));
        shop.untilAllServe();
        cluster.untilNamed(sim.names());
        var acknowledged = cluster.propose(cluster.third, "bug");
        var unused = cluster.propose(cluster.third, "bad");
        shop.result(acknowledged);

        shop.until("the failures", () -> survivors.stream().allMatch(node -> shop.is(node, State.DEGRADED)));
        survivors.forEach(node -> shop.upgrade(node, machine(Release.FIXED)));
        shop.untilAllServe();
        cluster.assertViews(sim.names(), "created", "first", "bug");
    }
}

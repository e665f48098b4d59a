package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.sim.members.TimedCounter.Add;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The autopilot's changes end promptly in a busy and distant cluster whose new nodes need a long download. */
@Tag("slow")
class AutopilotChangeTest {
    private static final int DOWNLOAD_SECONDS = 35;
    private static final long LOAD_MILLIS = 6_000;
    private static final long PROMPT_MILLIS = 5_000;
    /** The time for which a standby must serve before it replaces a voter with another name. */
    private static final long STEADY_MILLIS = 10_000;

    private ChangingCluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void start(Mechanism mechanism, int busyPercent) {
        cluster = ChangingCluster.withAutopilot(ChangingCluster.withSlowTransfers(mechanism.setup()));
        cluster.write(new Add(0, ChangingCluster.bytesFor(DOWNLOAD_SECONDS), ""));
        cluster.keepWriting(500, 1, Add.taking(5 * busyPercent));
    }

    private void joinAndDownload(String node) {
        cluster.compact();
        cluster.join(node, LOAD_MILLIS);
        cluster.world.network.roundTrip(cluster.sim.node(node).place, 200);
        long millis = cluster.await(node + " loads", () -> cluster.host(node).loads > 0, 2_000 * DOWNLOAD_SECONDS);
        assertThat(millis).isGreaterThan(900 * DOWNLOAD_SECONDS);
    }

    /** Ignores the node's readiness, because the autopilot can delay that until the node votes. */
    private void awaitReplayAndVote(String node) {
        cluster.await(node + " catches up", () -> cluster.status(node).applied() >= cluster.sim.decided() - 1, 600_000);
        cluster.await(node + " votes", () -> cluster.votes(node), STEADY_MILLIS + PROMPT_MILLIS);
    }

    /** Only the first attempt can give the vote during the load. After a refusal, the node would be an ordinary standby. */
    @ParameterizedTest
    @MethodSource(Mechanism.ALL_IF_DEEP)
    void twoDeadVotersInARowAreReplaced(Mechanism mechanism) {
        start(mechanism, 10);
        String first = cluster.follower(0);
        cluster.kill(first);
        joinAndDownload(first);
        cluster.await(first + " votes", () -> cluster.votes(first), PROMPT_MILLIS);
        assertThat(cluster.status(first).applied()).isZero();
        awaitReplayAndVote(first);

        cluster.kill(cluster.follower(1));
        joinAndDownload("n5");

        awaitReplayAndVote("n5");
        assertThat(cluster.host("n5").loads).isOne();
    }

    @Tag("search")
    @ParameterizedTest
    @EnumSource
    void aPreferredNodeReplacesAHealthyVoter(Mechanism mechanism) {
        start(mechanism, 90);

        joinAndDownload("n4");

        awaitReplayAndVote("n4");
    }
}

package io.quorate.testkit.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.coordination.Coordination;
import io.quorate.internal.data.ReplicaLimits;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A client of another release gets the description of all types of its node. */
class ClientAdmissionTest {
    @Test
    void theDescriptionMayBeLargerThanTheRoomForAnAnswer() {
        ReplicaLimits usual = ReplicaLimits.DEFAULT;
        ReplicaLimits tight = new ReplicaLimits(
                true,
                usual.deadlineTicks(),
                8_000,
                1_000,
                usual.messageBytes(),
                usual.tailBytes(),
                usual.inboxBytes(),
                usual.waitingReads());
        SimSetup setup =
                SimSetup.of(Quorate.with().protocol("raft"), 1).with(tight).withPart(Coordination.MACHINE);
        SimCluster cluster = new SimCluster(new SimWorld(setup, Optional.empty(), true, false));
        Ledger newer = new Ledger(NodeId.of("client"), SimRelease.SECOND_VERSION, cluster.world);
        SimClient<Ledger> process = new SimClient<>(cluster, newer.machine(), cluster.names());

        CompletableFuture<Outcome<Ledger.View>> outcome = process.client().propose(Ledger.command("first"));

        assertThat(cluster.runUntil(outcome::isDone, 10_000)).isTrue();
        assertThat(outcome.join()).isInstanceOf(Outcome.Decided.class);
    }
}

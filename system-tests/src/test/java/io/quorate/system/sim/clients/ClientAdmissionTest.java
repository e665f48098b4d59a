package io.quorate.system.sim.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.StateMachine;
import io.quorate.api.Subscriber;
import io.quorate.coordination.Coordination;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimRelease;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Remote clients work with a node that has little memory for its answers. */
class ClientAdmissionTest {
    private final SimCluster cluster = new SimCluster(SimWorld.ofRemoteLedger(tightSetup()));

    private static SimSetup tightSetup() {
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
        return SimSetup.of(Quorate.with().protocol("raft"), 1).with(tight).withPart(Coordination.MACHINE);
    }

    private Client<Ledger> clientOfAnotherRelease() {
        StateMachine<Ledger> newer =
                new Ledger(NodeId.of("client"), SimRelease.SECOND_VERSION, cluster.world).machine();
        return new SimClient<>(cluster, newer, cluster.names()).client();
    }

    private long decide(Client<Ledger> client, String command) {
        CompletableFuture<Outcome<Ledger.View>> outcome = client.propose(Ledger.command(command));
        assertThat(cluster.runUntil(outcome::isDone, 10_000)).isTrue();
        assertThat(outcome.join()).isInstanceOf(Outcome.Decided.class);
        return ((Outcome.Decided<Ledger.View>) outcome.join()).index();
    }

    @Test
    void theDescriptionOfTheTypesMayBeLargerThanTheRoomForAnAnswer() {
        decide(clientOfAnotherRelease(), "first");
    }

    @Test
    void aSubscriberGetsMoreCommandsThanAnAnswerHasRoomFor() {
        Client<Ledger> client = clientOfAnotherRelease();
        List<Long> decided = IntStream.range(0, 8)
                .mapToObj(number -> decide(client, number + "x".repeat(500)))
                .toList();
        List<Long> seen = new ArrayList<>();

        var unused = client.subscribe(decided.get(0) - 1, new Subscriber() {
            @Override
            public void applied(long index, Command<?, ?> command) {
                seen.add(index);
            }

            @Override
            public void behind(long index) {
                seen.clear();
            }
        });
        cluster.runFor(2_000);

        assertThat(seen).isEqualTo(decided);
    }
}

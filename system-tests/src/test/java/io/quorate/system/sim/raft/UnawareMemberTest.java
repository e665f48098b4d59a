package io.quorate.system.sim.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.raft.MakingRaft;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A new node becomes a member while it hears nothing, so it knows only the nodes in its configuration file. */
class UnawareMemberTest {
    private static final long TIMEOUT_MILLIS = 30_000;
    private static final List<String> FIRST_MEMBERS = List.of("n1", "n2", "n3");
    private static final String UNAWARE = "n4";
    private static final String SUCCESSOR = "n5";

    private final SimCluster cluster = new SimCluster(SimSetup.of(new MakingRaft().get(), 1));

    @Test
    void aNewMemberJoinsAlthoughAllNodesInItsFileHaveLeft() {
        assertThat(cluster.runUntil(() -> cluster.leader().isPresent(), TIMEOUT_MILLIS))
                .isTrue();
        cluster.join(UNAWARE);
        cluster.runFor(1_000);
        cluster.join(SUCCESSOR);
        // The leader checks the address before it appends the configuration, so the node must be reachable until then.
        Change adding = leader().addLearner(NodeId.of(UNAWARE), false);
        assertThat(cluster.runUntil(this::isInTheLeadersLog, TIMEOUT_MILLIS)).isTrue();
        cluster.isolate(UNAWARE);
        await(adding);
        Configuration withLearner = await(leader().addLearner(NodeId.of(SUCCESSOR), true));
        Configuration last = await(leader().reconfigure(withLearner.withVoters(SUCCESSOR)));
        FIRST_MEMBERS.forEach(cluster::switchOff);
        assertThat(last.members()).extracting(member -> member.id().text()).containsOnly(UNAWARE, SUCCESSOR);
        assertThat(cluster.status(UNAWARE)).as("the core of the unaware member").isEmpty();

        cluster.heal();

        assertThat(cluster.runUntil(() -> cluster.status(UNAWARE).isPresent(), TIMEOUT_MILLIS))
                .as(cluster::statuses)
                .isTrue();
        Operation command = cluster.propose(UNAWARE, "x");
        assertThat(cluster.runUntil(command::isDecided, TIMEOUT_MILLIS)).isTrue();
    }

    private boolean isInTheLeadersLog() {
        return cluster.leader()
                .flatMap(cluster::status)
                .flatMap(status -> status.configuration().member(NodeId.of(UNAWARE)))
                .isPresent();
    }

    private Replica<Ledger> leader() {
        return cluster.leader().flatMap(cluster::replica).orElseThrow();
    }

    private Configuration await(Change change) {
        CompletableFuture<Change.Result> result = change.result().toCompletableFuture();
        assertThat(cluster.runUntil(result::isDone, TIMEOUT_MILLIS))
                .as(cluster::statuses)
                .isTrue();
        assertThat(result.join()).isInstanceOf(Change.Result.Done.class);
        return ((Change.Result.Done) result.join()).configuration();
    }
}

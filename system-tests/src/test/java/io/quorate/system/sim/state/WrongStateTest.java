package io.quorate.system.sim.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Consistency;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.system.sim.Protocols;
import io.quorate.system.sim.time.TimedCluster;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimDirectories;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a replica does not answer from a state that it knows to be wrong. */
class WrongStateTest {
    @ParameterizedTest
    @EnumSource
    void noAnswerAfterARestartIsOlderThanTheSnapshot(Protocols protocol) {
        TimedCluster cluster = new TimedCluster(protocol, 3);
        String node = cluster.leader();
        CompletableFuture<Long> snapshot = cluster.sim.snapshot(node).toCompletableFuture();
        cluster.until("a snapshot", snapshot::isDone);
        cluster.sim.crash(node);
        cluster.sim.restart(node);
        Replica<Ledger> replica = cluster.sim.replica(node).orElseThrow();
        CompletableFuture<Ledger.View> awaited = replica.await(ledger -> Optional.of(ledger.view()));
        CompletableFuture<Outcome<Ledger.View>> read = replica.read(Ledger::view, Consistency.LOCAL);
        cluster.until("both answers", () -> awaited.isDone() && read.isDone());
        assertThat(awaited.join().count()).isEqualTo(1);
        assertThat(read.join().orThrow().count()).isEqualTo(1);
    }

    /** The witness has decided commands that a restored directory and a member that was away do not know. */
    @ParameterizedTest
    @EnumSource
    void aReplicaThatContradictsItsLeaderAnswersNoReadsUntilItHalts(Protocols protocol) {
        TimedCluster cluster = new TimedCluster(protocol, 3);
        SimCluster sim = cluster.sim;
        String witness = cluster.leader();
        loseCommandsOf(witness, cluster);
        sim.heal();
        long healed = sim.nowMillis();
        cluster.until(
                "the witness to notice",
                () -> sim.directories().haltReason(witness).isPresent()
                        || cluster.status(witness).health().detail().contains("contradicts"));
        List<Operation> reads = new ArrayList<>();
        cluster.until("the witness to halt", () -> {
            boolean runs = sim.directories().haltReason(witness).isEmpty();
            if (runs) {
                assertThat(cluster.status(witness).canServe()).isFalse();
                reads.add(sim.read(witness));
            }
            return !runs;
        });
        assertThat(reads).noneMatch(Operation::isDecided);
        if (protocol == Protocols.RAFT) {
            assertThat(sim.nowMillis() - healed).as("its core halts at once").isLessThan(300);
        } else {
            assertThat(reads).isNotEmpty();
        }
    }

    /** Afterwards, the witness is cut off, and one of the others leads. */
    private static void loseCommandsOf(String witness, TimedCluster cluster) {
        SimCluster sim = cluster.sim;
        sim.runFor(1_500);
        List<String> others = sim.others(witness);
        SimDirectories.Image image = sim.directories().image(others.get(0));
        sim.crash(others.get(1));
        for (int i = 0; i < 5; i++) {
            cluster.write();
        }
        sim.isolate(witness);
        sim.directories().loseData();
        sim.directories().restore(others.get(0), image);
        sim.restart(others.get(1));
        cluster.until("another leader", () -> !sim.leader().orElse(witness).equals(witness));
        for (int i = 0; i < 20; i++) {
            cluster.write();
        }
    }
}

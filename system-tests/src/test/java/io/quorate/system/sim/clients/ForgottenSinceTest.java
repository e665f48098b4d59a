package io.quorate.system.sim.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.StateMachine;
import io.quorate.testkit.internal.life.SimOperator;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A node reads null for a component that an older client lacks, and refuses the request. */
class ForgottenSinceTest {
    static final class Memos {
        String last = "";
    }

    record Remember(String memo) implements Command<Memos, String> {
        @Override
        public String apply(Memos memos, Context context) {
            return memos.last = memo;
        }
    }

    private static final StateMachine<Memos> MACHINE =
            StateMachine.of(Memos::new).command(1, Remember.class);

    private final SimCluster cluster =
            new SimCluster(SimSetup.of(Quorate.with().protocol("raft"), 1), Optional.of(MACHINE));
    private final SimClient<Memos> process = new SimClient<>(cluster, MACHINE, cluster.names());

    @Test
    void theStatusNamesTheComponentForAMinuteAndTheNodeStaysHealthy() throws IOException {
        cluster.runFor(5_000);
        CompletableFuture<Outcome<String>> outcome = process.client().propose(new Remember(null));
        cluster.runFor(1_000);

        assertThat(outcome.getNow(null))
                .isInstanceOf(Outcome.Dropped.class)
                .asString()
                .contains("needs @Since");
        assertThat(notes()).contains("has refused a request", "component memo of Remember is null", "@Since");
        assertThat(cluster.replicaStatus(node()).orElseThrow().health()).isEqualTo(Health.SERVING);
        cluster.runFor(60_000);
        assertThat(notes()).doesNotContain("has refused");
    }

    private String node() {
        return process.node().orElseThrow();
    }

    private String notes() throws IOException {
        return String.join("; ", SimOperator.at(cluster, node()).status().notes());
    }
}

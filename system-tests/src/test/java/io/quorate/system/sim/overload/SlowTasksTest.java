package io.quorate.system.sim.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.system.sim.failing.Shop;
import io.quorate.system.sim.overload.BusyCluster.Bills;
import io.quorate.system.sim.overload.BusyCluster.Plan;
import io.quorate.system.sim.overload.BusyCluster.Shape;
import io.quorate.system.sim.overload.BusyCluster.Work;
import io.quorate.testkit.internal.engine.SlowTask;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimSetup;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The simulator lets virtual time pass within the tasks of the applier. */
class SlowTasksTest {
    private static BusyCluster start() {
        return new BusyCluster(SimSetup.of(Quorate.with().protocol("raft"), 1), Shape.PLAIN);
    }

    private static long millisOf(BusyCluster cluster, int count, Calls.Call call) {
        long begin = cluster.sim.nowMillis();
        assertThat(new Calls(cluster.sim).burst(count, call).finish().losses()).isEmpty();
        return cluster.sim.nowMillis() - begin;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commandsQueriesAndTimersDelayTheAnswers(boolean isRemote) {
        try (BusyCluster cluster = start()) {
            Client<Shop> client = cluster.client(cluster.leader(), isRemote);
            assertThat(millisOf(cluster, 3, () -> client.propose(new Work(100_000))))
                    .isBetween(300L, 350L);
            assertThat(millisOf(cluster, 1, () -> client.query(new Bills(200_000))))
                    .isBetween(200L, 250L);

            cluster.await(client.propose(new Plan(1, 900_000))).orThrow();
            cluster.sim.runFor(1_300);

            assertThat(millisOf(cluster, 1, () -> client.query(new Bills(0)))).isBetween(500L, 800L);
        }
    }

    @Test
    void theClockOfTheRuntimeSeesTheTimeOfATask() {
        try (BusyCluster cluster = start()) {
            SimNode node = cluster.sim.node(cluster.leader());
            CompletableFuture<Long> nanos = new CompletableFuture<>();
            node.life().orElseThrow().lanes.applier().execute(() -> {
                long begin = node.life().orElseThrow().clocks.nanos();
                SlowTask.spend(7_000);
                nanos.complete(node.life().orElseThrow().clocks.nanos() - begin);
            });
            assertThat(cluster.await(nanos)).isEqualTo(7_000_000);
        }
    }

    @Test
    void aRunWithACrashWithinACommandIsDeterministic() {
        assertThat(runWithCrash()).isEqualTo(runWithCrash());
    }

    private static long runWithCrash() {
        try (BusyCluster cluster = start()) {
            String victim = cluster.follower();
            Client<Shop> client = cluster.client(cluster.leader(), true);
            Calls calls = new Calls(cluster.sim).burst(20, () -> client.propose(new Work(50_000)));
            cluster.sim.runFor(320);
            cluster.sim.crash(victim);
            cluster.sim.restart(victim);
            assertThat(calls.finish().count(Outcome.Decided.class)).isEqualTo(20);
            cluster.sim.await(() -> "agreement", cluster.sim::converged, 10_000);
            return cluster.sim.traceHash();
        }
    }
}

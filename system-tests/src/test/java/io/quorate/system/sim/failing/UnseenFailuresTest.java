package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Metric;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.StateMachine;
import io.quorate.system.sim.failing.Shop.Put;
import io.quorate.system.sim.failing.Shop.Refund;
import io.quorate.system.sim.failing.Shop.Release;
import io.quorate.system.sim.failing.Shop.Size;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** What operators see of migrations and timers that fail, for which no caller waits. */
@ParameterizedClass(name = "{0}, stored: {1}")
@CsvSource({"omnipaxos, true", "raft, false"})
class UnseenFailuresTest {
    private static final long HOUR_MILLIS = 3_600_000;

    @Parameter(0)
    String protocol;

    @Parameter(1)
    boolean isStored;

    private ShopCluster cluster;

    private void start(StateMachine<Shop> machine) {
        cluster = new ShopCluster(SimSetup.of(Quorate.with().protocol(protocol), 1), machine);
        cluster.untilAllServe();
    }

    private void startFailingAlone() {
        start(Shop.plain(Release.BUGGY, isStored).failingAlone());
    }

    private double value(String node, Metric metric) {
        return cluster.replica(node).metrics().value(metric);
    }

    private void propose(String name) {
        cluster.done(cluster.replica(cluster.leader()).propose(new Put(name)));
        cluster.sim.runFor(1_000);
    }

    private void restart(String node) {
        cluster.sim.crash(node);
        cluster.sim.restart(node);
        cluster.untilAllServe();
    }

    /** Returns whether a local query, a remote query and a command of version 2 may be retried. */
    private List<Boolean> retries(String node, StateMachine<Shop> machine) {
        Client<Shop> client = new SimClient<>(cluster.sim, machine, List.of(node)).client();
        return Stream.<CompletableFuture<? extends Outcome<?>>>of(
                        cluster.replica(node).query(new Size()),
                        client.query(new Size()),
                        cluster.replica(node).propose(new Refund()))
                .map(future -> ((Outcome.Dropped<?>) cluster.done(future).join()).isRetryable())
                .toList();
    }

    @Test
    void aFailedMigrationShowsUntilItsCorrectionIsInForce() {
        StateMachine<Shop> buggy = Shop.second(Shop.plain(Release.BUGGY, isStored));
        start(buggy);
        cluster.sim.runFor(3_000);
        restart("n1");
        for (String node : cluster.sim.names()) {
            assertThat(cluster.health(node).detail()).contains("migration to version 2 has failed", "version 1 stays");
            assertThat(value(node, Metric.MIGRATION_FAILED)).isEqualTo(1);
            assertThat(value(node, Metric.APPLICATION_VERSION)).isEqualTo(1);
        }
        assertThat(retries("n1", buggy)).containsOnly(false);

        StateMachine<Shop> corrected =
                Shop.second(Shop.plain(Release.FIXED, isStored)).version(3);
        cluster.upgrade("n1", corrected);
        cluster.untilAllServe();
        assertThat(retries("n1", corrected)).as("during the roll-out").containsOnly(true);
        for (String node : List.of("n2", "n3")) {
            cluster.upgrade(node, corrected);
            cluster.untilAllServe();
        }
        cluster.until("the switch", () -> value("n1", Metric.APPLICATION_VERSION) == 3);
        cluster.sim.runFor(100);
        assertThat(cluster.health("n1")).isEqualTo(Health.SERVING);
        assertThat(value("n1", Metric.MIGRATION_FAILED)).isZero();
    }

    @Test
    void aFailedTimerShowsForAnHourFromItsDateAlsoAfterRestarts() {
        startFailingAlone();
        propose("bug of a client");
        assertThat(cluster.health("n1")).isEqualTo(Health.SERVING);
        cluster.sim.names().forEach(node -> cluster.sim.world.clocks.set(NodeId.of(node), 0));
        cluster.sim.world.clocks.set(NodeId.of("n1"), 2 * HOUR_MILLIS);
        cluster.sim.runFor(5_000);
        propose("sets+bug");
        propose("bug of a later client");
        for (String node : cluster.sim.names()) {
            assertThat(cluster.health(node).detail())
                    .contains("a timer has failed", "Put (timer of 2026-", "handle bug.");
            assertThat(value(node, Metric.TIMER_FAILED)).isEqualTo(1);
        }

        propose("sets+bug again");
        cluster.sim.world.clocks.set(NodeId.of("n1"), HOUR_MILLIS - 20_000);
        restart("n1");
        assertThat(cluster.health("n1").detail()).contains("bug again");
        cluster.sim.runFor(20_000);
        assertThat(cluster.health("n1")).isEqualTo(Health.SERVING);
        restart("n1");
        assertThat(cluster.health("n1")).isEqualTo(Health.SERVING);
        assertThat(value("n1", Metric.TIMER_FAILED)).isZero();
    }

    @Test
    void aLaterFailureInTheSameChunkDoesNotHideATimer() {
        startFailingAlone();
        String late = cluster.sim.others(cluster.leader()).get(0);
        cluster.upgrade(late, Shop.plain(Release.BUGGY, isStored).failingAlone());
        cluster.sim.isolate(late);
        propose("sets+bug");
        propose("bug of a client");
        cluster.sim.heal();
        cluster.untilAllServe();
        assertThat(cluster.health(late).detail()).contains("a timer has failed");
    }

    @Test
    void theNumberOfFailuresDoesNotFallAndLeapAtARestart() {
        startFailingAlone();
        assertThat(value("n1", Metric.COMMANDS_THROWN)).isZero();
        propose("bug");
        propose("bug again");
        cluster.sim.names().forEach(cluster.sim::crash);
        cluster.sim.names().forEach(cluster.sim::restart);
        Set<Double> seen = new TreeSet<>();
        cluster.until("service", () -> {
            cluster.sim.names().forEach(node -> seen.add(value(node, Metric.COMMANDS_THROWN)));
            return cluster.sim.names().stream().allMatch(node -> cluster.is(node, Health.State.SERVING));
        });
        assertThat(seen).containsExactly(2.0, Double.NaN);
    }
}

package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.StateMachine;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.system.sim.Hang;
import io.quorate.system.sim.failing.Shop.Put;
import io.quorate.system.sim.failing.Shop.Release;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The voters replace a paused leader early unless it might then have to reload a state in memory. */
@Tag("slow")
class SlowUndoTest {
    private static final StateMachine<Cache> CACHE = StateMachine.of(Cache::new).command(1, Fill.class);

    private ShopCluster cluster;

    static final class Cache {
        final List<String> pages = new ArrayList<>();
    }

    record Fill(int kib) implements Command<Cache, Integer> {
        @Override
        public Integer apply(Cache cache, Context context) {
            for (int i = 0; i < kib; i++) {
                cache.pages.add("x".repeat(1_024));
            }
            return kib;
        }
    }

    private static StateMachine<Shop> inMemory() {
        return Shop.plain(Release.FIXED, false);
    }

    private void start(StateMachine<Shop> machine) {
        cluster = new ShopCluster(SimSetup.of(Quorate.with().protocol("raft"), 1), machine);
        cluster.untilAllServe();
    }

    private void roll(StateMachine<Shop> release, List<String> nodes) {
        for (String node : nodes) {
            cluster.untilAllServe();
            cluster.upgrade(node, release);
        }
    }

    private boolean aPauseChangesTheLeaderAfter(int millis) {
        cluster.sim.runFor(millis);
        String leader = cluster.leader();
        cluster.sim.begin(new Fault(0, Fault.Kind.PAUSE, 600, List.of(leader), 0));
        var outcome = cluster.replica(cluster.sim.others(leader).get(0)).propose(new Put("during the pause"));
        cluster.sim.runFor(700);
        boolean hasChanged = !cluster.leader().equals(leader);
        cluster.result(outcome);
        return hasChanged;
    }

    @ParameterizedTest
    @CsvSource({"false, 1, false", "true, 1, true", "true, 5000, false"})
    void onlyADatabaseWithSmallPartsKeepsTheEarlyFailover(boolean isStored, int kib, boolean isEarly) {
        start(Shop.plain(Release.FIXED, isStored).with(101, CACHE).failingAlone());
        cluster.result(cluster.replica("n1").part(CACHE).propose(new Fill(kib)));

        assertThat(aPauseChangesTheLeaderAfter(3_000)).isEqualTo(isEarly);
    }

    @Test
    void failingAloneOnAPartChangesNothing() {
        start(inMemory().with(101, CACHE.failingAlone()));

        assertThat(aPauseChangesTheLeaderAfter(3_000)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aLaterVersionCountsOnceItIsInForce(boolean isInForce) {
        start(inMemory());
        roll(
                inMemory().version(2).failingAlone(),
                isInForce ? cluster.sim.names() : cluster.sim.others(cluster.leader()));

        assertThat(aPauseChangesTheLeaderAfter(5_000)).isEqualTo(!isInForce);
    }

    @ParameterizedTest
    @CsvSource({"1000, false", "5000, true"})
    void aMigrationCountsUntilItIsApplied(int millisLater, boolean isEarly) {
        start(inMemory());
        List<String> tried = new ArrayList<>();
        Consumer<String> hangAll = migration -> {
            tried.add(migration);
            cluster.sim.names().forEach(name -> Hang.applier(cluster.sim.node(name), 2_000_000));
        };
        roll(Shop.second(Shop.plain(Release.FIXED, false, hangAll)), cluster.sim.names());
        cluster.until("the migration", () -> !tried.isEmpty());

        assertThat(aPauseChangesTheLeaderAfter(millisLater)).isEqualTo(isEarly);
    }

    @Test
    void theHealthNamesALongUndoButNotOnceItHasEnded() {
        List<String> slowLoaders = new ArrayList<>();
        Consumer<String> hang = name -> Hang.applier(cluster.sim.node(name), 5_000_000);
        start(StateMachine.of(() -> {
                    slowLoaders.forEach(hang);
                    return new Shop(Release.FIXED);
                })
                .snapshots(Shop.format(Release.FIXED))
                .command(1, Put.class)
                .failingAlone());
        cluster.sim.runFor(2_100); // The leader now tries undecided entries.
        String leader = cluster.leader();
        slowLoaders.add(leader);
        cluster.sim.isolate(leader);
        var unused = cluster.replica(leader).propose(new Put("unconfirmed"));
        cluster.sim.runFor(2_000);
        cluster.sim.heal();

        assertThat(detailOnceBusy(leader)).contains("with an undo").doesNotContain("start this node");
        cluster.untilAllServe();
        hang.accept(leader);
        assertThat(detailOnceBusy(leader)).contains("a read or a snapshot");
    }

    @Test
    void aLeaderThatHangsInAnUndoPassesOverAnOlderVoterThatNeedsItsSnapshot() {
        StateMachine<Shop> machine = Shop.plain(Release.FIXED, true).failingAlone();
        SimSetup setup = SimSetup.of(Quorate.with().protocol("raft"), 1);
        cluster = new ShopCluster(
                setup.withSnapshots(new SnapshotPolicy(5, 1 << 20, 1, 1, 1 << 20, 10, 1 << 20), setup.transfers()),
                machine);
        String oldest = cluster.leader();
        roll(machine, cluster.sim.others(oldest));
        cluster.sim.runFor(2_100); // The leader now tries undecided entries.
        cluster.sim.isolate(oldest);
        var unused = cluster.replica(oldest).propose(new Put("undone"));
        cluster.sim.runFor(500);
        Hang.applier(cluster.sim.node(oldest), 1_400_000); // The others learn only of an undo that takes time.
        cluster.sim.runFor(1_500);
        String leader = cluster.leader();
        for (int i = 0; i < 50; i++) {
            cluster.result(cluster.replica(leader).propose(new Put("put" + i)));
        }
        cluster.sim.runFor(1_200);
        assertThat(cluster.replica(leader).status().base())
                .isGreaterThan(cluster.replica(oldest).status().last());

        cluster.sim.world.atTurn = node -> {
            if (node.id.text().equals(leader) && node.life().orElseThrow().hasThrown()) {
                Hang.applier(node, 60_000_000);
            }
        };
        unused = cluster.replica(leader).propose(new Put("bad"));
        cluster.sim.runFor(100);
        cluster.sim.heal();
        String youngest = cluster.sim.others(leader, oldest).get(0);
        unused = cluster.replica(youngest).propose(new Put("waits"));
        cluster.sim.runFor(7_000);

        assertThat(cluster.health(leader).state()).isEqualTo(Health.State.STATE_MACHINE_BUSY);
        assertThat(cluster.leader()).isEqualTo(youngest);
    }

    private String detailOnceBusy(String node) {
        cluster.until("a busy state machine", () -> cluster.is(node, Health.State.STATE_MACHINE_BUSY));
        return cluster.health(node).detail();
    }
}

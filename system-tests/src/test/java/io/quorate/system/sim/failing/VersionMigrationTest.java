package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Configuration;
import io.quorate.api.Consistency;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.StartException;
import io.quorate.api.StateMachine;
import io.quorate.system.sim.failing.Shop.Put;
import io.quorate.system.sim.failing.Shop.Refund;
import io.quorate.system.sim.failing.Shop.Release;
import io.quorate.system.sim.failing.Shop.Size;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimSetup;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Migrations of an application whose commands do not fail alone. */
@ParameterizedClass(name = "{0}, stored: {1}")
@CsvSource({"omnipaxos, false", "omnipaxos, true", "raft, false", "raft, true"})
@Tag("slow")
class VersionMigrationTest {
    @Parameter(0)
    String protocol;

    @Parameter(1)
    boolean isStored;

    private ShopCluster cluster;

    private StateMachine<Shop> first() {
        return Shop.plain(Release.FIXED, isStored);
    }

    private StateMachine<Shop> second(Release release) {
        return Shop.second(Shop.plain(release, isStored));
    }

    private void start(StateMachine<Shop> machine) {
        cluster = new ShopCluster(SimSetup.of(Quorate.with().protocol(protocol), 1), machine);
    }

    private void startWithData() {
        start(first());
        cluster.untilAllServe();
        cluster.result(cluster.replica("n1").propose(new Put("old")));
    }

    private void roll(StateMachine<Shop> release, String... nodes) {
        for (String node : nodes) {
            cluster.upgrade(node, release);
            cluster.untilAllServe();
        }
    }

    private void assertViews(String... lines) {
        cluster.sim
                .names()
                .forEach(node -> assertThat(cluster.view(node)).as(node).containsExactly(lines));
    }

    private String refusal(CompletableFuture<? extends Outcome<?>> future) {
        return ((Outcome.Dropped<?>) cluster.done(future).join()).reason();
    }

    @Test
    void theFirstReadOfANewClusterSeesAllMigrationsInTheirOrder() {
        start(second(Release.FIXED).version(5).migration((shop, context) -> shop.lines.add("of " + context.version())));
        CompletableFuture<Outcome<List<String>>> local = cluster.replica("n2").read(Shop::view, Consistency.LOCAL);
        CompletableFuture<List<String>> watched = cluster.replica("n3").await(shop -> Optional.of(shop.view()));
        assertViews("created", "migrated", "of 5");
        assertThat(cluster.result(local)).hasSize(3);
        assertThat(cluster.done(watched).join()).hasSize(3);
    }

    @Test
    void aQuestionThatHasWaitedForAMigrationInVainSeesNoEmptyState() {
        startWithData();
        cluster.view("n1");
        cluster.done(cluster.replica("n1").snapshot());
        cluster.sim.isolate("n1");
        cluster.upgrade("n1", second(Release.FIXED));

        CompletableFuture<List<String>> watched = cluster.replica("n1").await(shop -> Optional.of(shop.view()));
        cluster.sim.runFor(4_000);
        cluster.sim.heal();

        assertThat(cluster.done(watched).join()).containsExactly("created", "old");
    }

    @Test
    void aMigrationRunsOnceAtTheSwitchAndItsCommandsAndQueriesWaitForIt() {
        startWithData();
        roll(second(Release.FIXED), "n1", "n2");
        Client<Shop> client = new SimClient<>(cluster.sim, second(Release.FIXED), List.of("n1")).client();
        assertThat(refusal(cluster.replica("n1").propose(new Refund()))).contains("needs version 2");
        assertThat(refusal(cluster.replica("n1").query(new Size()))).contains("needs the migration to version 2");
        assertThat(refusal(client.query(new Size()))).contains("needs the migration to version 2");
        assertViews("created", "old");
        roll(second(Release.FIXED), "n3");
        assertThat(cluster.result(cluster.replica("n3").query(new Size()))).isEqualTo(3);
        assertThat(cluster.result(client.propose(new Refund()))).isTrue();
        cluster.done(cluster.replica("n1").snapshot());
        cluster.sim.names().forEach(cluster.sim::crash);
        cluster.sim.names().forEach(cluster.sim::restart);
        assertViews("created", "old", "migrated");
    }

    @Test
    void afterAMigrationThatThrowsTheOldVersionServesOnUntilTheCorrection() throws IOException {
        startWithData();
        roll(second(Release.BUGGY), "n1", "n2", "n3");
        cluster.sim.runFor(5_000);
        assertThat(cluster.admin("n2").status().notes())
                .singleElement()
                .asString()
                .contains("version 1 stays in force", ".version(3)", "the migration of version 2", "cannot handle bug");
        assertThat(refusal(cluster.replica("n1").propose(new Refund()))).contains("the switch to version 2 has failed");
        Client<Shop> client = new SimClient<>(cluster.sim, second(Release.BUGGY), List.of("n1")).client();
        assertThat(cluster.done(client.propose(new Refund())).join())
                .isInstanceOf(Outcome.Dropped.class)
                .matches(outcome -> !outcome.isRetryable(), "only another release can help");
        cluster.result(cluster.replica("n1").propose(new Put("meanwhile")));
        assertViews("created", "old", "meanwhile");

        roll(first(), "n1");
        StateMachine<Shop> corrected = second(Release.FIXED).version(3);
        roll(corrected, "n2", "n3");
        assertViews("created", "old", "meanwhile");
        assertThat(cluster.admin("n2").status().notes())
                .singleElement()
                .asString()
                .contains("n1 has version 1", "cannot handle bug");
        roll(corrected, "n1");
        assertThat(cluster.result(cluster.replica("n1").propose(new Refund()))).isTrue();
        assertViews("created", "old", "meanwhile", "migrated");
    }

    @Test
    void aLostMemberPausesReadsOnceAndPreventsTheSwitchUntilItIsRemoved() throws IOException {
        startWithData();
        roll(second(Release.FIXED), "n1", "n2");
        cluster.sim.switchOff("n3");
        cluster.sim.runFor(5_000);
        assertThat(millisOfARead()).isBetween(2_900L, 3_100L);
        cluster.sim.runFor(10_000);
        assertThat(millisOfARead()).isLessThan(100);
        assertThat(cluster.admin("n1").status().notes()).anyMatch(note -> note.contains("n3 does not report"));

        Replica<Shop> asked = cluster.replica("n1");
        Configuration present = asked.status().configuration().orElseThrow();
        Configuration next = present.withVoters("n1", "n2");
        cluster.done(asked.reconfigure(next).result().toCompletableFuture());
        cluster.until("the switch", () -> asked.status().version() == 2);
        assertThat(cluster.view("n2")).containsExactly("created", "old", "migrated");
    }

    private long millisOfARead() {
        long began = cluster.sim.nowMillis();
        assertThat(cluster.view("n1")).containsExactly("created", "old");
        return cluster.sim.nowMillis() - began;
    }

    @Test
    void aNewNodeWithTheEarlierReleasePassesAFailedSwitch() {
        startWithData();
        cluster.done(cluster.replica("n1").snapshot());
        roll(second(Release.BUGGY), "n1", "n2", "n3");
        cluster.sim.runFor(5_000);
        roll(first(), "n1", "n2", "n3");

        cluster.sim.join("n4");
        cluster.replica("n1").addLearner(NodeId.of("n4"), false);
        cluster.untilServing("n4");
        cluster.result(cluster.replica("n1").propose(new Put("later")));
        assertViews("created", "old", "later");
    }

    @Test
    void aWatchGoesOnWhileTheLastMemberIsDownForItsUpgrade() {
        startWithData();
        roll(second(Release.FIXED), "n1", "n2");
        CompletableFuture<Integer> watched = cluster.replica("n1")
                .await(shop -> Optional.of(shop.lines.size()).filter(size -> size > 2));
        cluster.sim.runFor(1_000);
        cluster.sim.crash("n3");
        cluster.sim.runFor(5_000);
        cluster.result(cluster.replica("n1").propose(new Put("new")));
        assertThat(cluster.done(watched).join()).isEqualTo(3);
    }

    @Test
    void aFirstMigrationThatThrowsDegradesItsNodeWithAdvice() {
        start(first().migration((shop, context) -> Release.BUGGY.check("bug")));
        cluster.until("the failure", () -> cluster.is("n1", State.DEGRADED));
        assertThat(cluster.health("n1").detail())
                .contains("the migration of version 1 has thrown", "cannot handle bug");
        cluster.sim.names().forEach(cluster.sim::crash);
        cluster.sim.names().forEach(node -> cluster.sim.restart(node, first()));
        assertViews("created");
    }

    @Test
    void aVersionThatIsInUseGetsAndLosesNoRule() {
        start(first().version(2));
        cluster.untilAllServe();
        cluster.sim.runFor(3_000);
        cluster.sim.crash("n1");
        for (StateMachine<Shop> wrong :
                List.of(second(Release.FIXED), first().failingAlone().version(2))) {
            assertThatThrownBy(() -> cluster.sim.restart("n1", wrong))
                    .isInstanceOf(StartException.class)
                    .hasMessageContaining("it was added in a version that is in use");
        }
        cluster.sim.restart("n1", first().version(2).version(3).migration((shop, context) -> {}));
        cluster.untilAllServe();
        cluster.sim.runFor(3_000);
        cluster.sim.crash("n1");
        assertThatThrownBy(() -> cluster.sim.restart("n1", first().version(2).version(3)))
                .hasMessageContainingAll("the migration of version 3", "it was removed");
    }
}

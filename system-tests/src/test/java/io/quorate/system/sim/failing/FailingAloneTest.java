package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.CommandFailedException;
import io.quorate.api.Consistency;
import io.quorate.api.Metric;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.SessionToken;
import io.quorate.api.StateMachine;
import io.quorate.api.Subscriber;
import io.quorate.internal.admin.AdminRequest;
import io.quorate.internal.admin.BackupFile;
import io.quorate.spi.support.Ticks;
import io.quorate.system.sim.Hang;
import io.quorate.system.sim.failing.Shop.Pay;
import io.quorate.system.sim.failing.Shop.Put;
import io.quorate.system.sim.failing.Shop.Release;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimSetup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** One scenario for each case of a command that throws. */
@ParameterizedClass(name = "{0}, stored: {1}")
@CsvSource({"omnipaxos, false", "omnipaxos, true", "raft, false", "raft, true"})
@Tag("slow")
class FailingAloneTest {
    @Parameter(0)
    String protocol;

    @Parameter(1)
    boolean isStored;

    private ShopCluster cluster;
    private String leader;
    private String follower;
    private String third;

    private StateMachine<Shop> machine(Release release) {
        return Shop.plain(release, isStored).failingAlone();
    }

    @BeforeEach
    void start() {
        start(machine(Release.BUGGY));
    }

    private void start(StateMachine<Shop> machine) {
        cluster = new ShopCluster(SimSetup.of(Quorate.with().protocol(protocol), 1), machine);
        cluster.untilAllServe();
        leader = cluster.leader();
        follower = cluster.sim.others(leader).get(0);
        third = cluster.sim.others(leader).get(1);
        put(follower, "first");
    }

    private CompletableFuture<Outcome<Integer>> propose(String node, String name) {
        return cluster.replica(node).propose(new Put(name));
    }

    private void put(String node, String name) {
        cluster.result(propose(node, name));
    }

    private CommandFailedException failure(CompletableFuture<?> future) {
        Throwable thrown =
                cluster.done(future).handle((result, failure) -> failure).join();
        assertThat(thrown).isInstanceOf(CommandFailedException.class);
        return (CommandFailedException) thrown;
    }

    private void assertViews(List<String> nodes, String... lines) {
        nodes.forEach(node -> assertThat(cluster.view(node)).as(node).containsExactly(lines));
    }

    @Test
    void aCommandThatThrowsHasNoEffectAndTheNextOneFollows() throws IOException {
        List<Command<?, ?>> seen = new ArrayList<>();
        cluster.replica(third).subscribe(0, subscriber(seen));
        CompletableFuture<Outcome<Integer>> before = propose(follower, "before");
        CompletableFuture<Outcome<Integer>> wrong = propose(follower, "bug+timer");
        put(follower, "after");
        assertThat(before.join().orThrow()).isEqualTo(2);
        CommandFailedException failure = failure(wrong);
        assertThat(failure.reason()).isEqualTo("java.lang.ArithmeticException: cannot handle bug+timer");
        cluster.sim.runFor(3_000);
        assertViews(cluster.sim.names(), "created", "first", "before", "after");
        assertThat(seen).containsExactly(new Put("first"), new Put("before"), new Put("after"));
        assertThat(cluster.admin(third).status().notes())
                .singleElement()
                .asString()
                .contains("the command Put at index " + failure.index(), "Shop.java:", failure.reason());
        assertThat(cluster.replica(third).metrics().value(Metric.COMMANDS_THROWN))
                .isEqualTo(1);
        assertThat(cluster.admin(leader).check().isEqual()).isTrue();
    }

    private static Subscriber subscriber(List<Command<?, ?>> seen) {
        return new Subscriber() {
            @Override
            public void applied(long index, Command<?, ?> command) {
                seen.add(command);
            }

            @Override
            public void behind(long index) {
                seen.clear();
            }
        };
    }

    @Test
    void theCommandsOfTimersAndPartsFailAlone() {
        put(follower, "sets+bug");
        Replica<Shop.Till> till = cluster.replica(third).part(Shop.TILL);
        cluster.result(till.propose(new Pay(5)));
        failure(till.propose(new Pay(-1)));
        cluster.sim.runFor(1_000);
        assertThat(cluster.result(till.propose(new Pay(1)))).isEqualTo(6);
        assertViews(cluster.sim.names(), "created", "first", "sets+bug");
        assertThat(cluster.replica(leader).metrics().value(Metric.COMMANDS_THROWN))
                .isEqualTo(2);
    }

    @Test
    void aRemoteClientGetsTheFailureAndGoesOn() {
        Client<Shop> client = new SimClient<>(cluster.sim, machine(Release.BUGGY), cluster.sim.names()).client();
        CompletableFuture<Outcome<Integer>> wrong = client.propose(new Put("bug"));
        assertThat(cluster.result(client.propose(new Put("after")))).isEqualTo(2);
        assertThat(failure(wrong).reason()).endsWith("cannot handle bug");
        failure(cluster.done(client.session()).join().propose(new Put("bug again")));
    }

    @Test
    void aSessionRemembersTheFailureAfterASnapshotAndACorrection() {
        SessionToken token =
                cluster.done(cluster.replica(follower).session()).join().token();
        long index = failure(cluster.replica(follower).session(token).propose(new Put("bug")))
                .index();
        cluster.view(third);
        cluster.done(cluster.replica(third).snapshot());
        for (String node : cluster.sim.names()) {
            cluster.upgrade(node, machine(Release.FIXED));
            cluster.untilAllServe();
        }
        assertThat(failure(cluster.replica(third).session(token).propose(new Put("bug")))
                        .index())
                .isEqualTo(index);
        put(third, "bug that is corrected");
        assertViews(cluster.sim.names(), "created", "first", "bug that is corrected");
    }

    @Test
    void aNodeThatThrowsAloneIsDegradedUntilItsNextStart() {
        cluster.upgrade(third, machine(Release.QUIRKY));
        cluster.untilAllServe();
        put(follower, "odd");
        cluster.until("the failure", () -> cluster.is(third, State.DEGRADED));
        long began = cluster.sim.nowMillis();
        failure(propose(follower, "bug"));
        assertThat(cluster.sim.nowMillis() - began)
                .as("a degraded member delays nothing")
                .isLessThan(500);
        cluster.upgrade(third, machine(Release.BUGGY));
        cluster.untilAllServe();
        assertViews(cluster.sim.names(), "created", "first", "odd");
    }

    @Test
    void aNodeThatReturnsWithTheCorrectionSkipsWhatTheOthersHaveSkipped() {
        cluster.sim.crash(third);
        CompletableFuture<Outcome<Integer>> wrong = propose(follower, "bug");
        failure(wrong);
        cluster.sim.restart(third, machine(Release.FIXED));
        cluster.untilAllServe();
        assertViews(cluster.sim.names(), "created", "first");
    }

    @Test
    void theNextLeaderFindsTheVerdict() {
        Hang.applier(cluster.sim.node(leader), 1_000_000);
        CompletableFuture<Outcome<Integer>> wrong = propose(follower, "bug");
        cluster.sim.runFor(200);
        assertThat(wrong).isNotDone();
        cluster.sim.crash(leader);
        failure(wrong);
        assertViews(List.of(follower, third), "created", "first");
    }

    @Test
    void aSupplierThatReturnsOneObjectIsRefused(@TempDir Path directory) {
        Shop only = new Shop(Release.BUGGY);
        StateMachine<Shop> shared = StateMachine.of(() -> only)
                .snapshots(Shop.format(Release.BUGGY))
                .command(1, Put.class);
        assertThatThrownBy(() -> start(shared.failingAlone())).hasMessageContaining("must create a new state");
        cluster = new ShopCluster(
                SimSetup.of(Quorate.with().protocol(protocol), 1).withNodes(1), shared);
        cluster.done(propose("n1", "bug"));
        assertThatThrownBy(() -> cluster.admin("n1")
                        .backup(new AdminRequest.Backup(true), directory.resolve("file"), false, (done, all) -> {}))
                .hasMessageContaining("must create a new state");
    }

    @Test
    void manyFailuresInARowCostOneShortRoundEach() {
        long began = cluster.sim.nowMillis();
        put(follower, "alone");
        long round = Math.max(5, cluster.sim.nowMillis() - began);
        List<CompletableFuture<Outcome<Integer>>> all = IntStream.range(0, 300)
                .mapToObj(i -> propose(follower, i % 100 == 50 ? "put" + i : "bug" + i))
                .toList();
        cluster.done(all.get(299));
        assertThat(all).filteredOn(CompletableFuture::isCompletedExceptionally).hasSize(297);
        assertThat(cluster.sim.nowMillis() - began).isLessThan(2 * 300 * round);
        assertViews(cluster.sim.names(), "created", "first", "alone", "put50", "put150", "put250");
    }

    /** The third node has no clients, so the leader would usually tell it of a decision only in the next tick. */
    @Test
    void aClientThatAwaitsEachFailureWaitsForNoTick() {
        long began = cluster.sim.nowMillis();
        CompletableFuture<?> last = CompletableFuture.completedFuture(null);
        for (int i = 0; i < 200; i++) {
            last = last.thenCompose(before -> propose(follower, "bug").handle((result, failure) -> failure));
        }
        assertThat(cluster.done(last).join()).isInstanceOf(CommandFailedException.class);
        assertThat(cluster.sim.nowMillis() - began).isLessThan(200L * Ticks.MILLIS);
    }

    @Test
    void aNodeThatThrowsAtASuccessStopsAndALocalBackupHasItsLastGoodState(@TempDir Path directory) throws IOException {
        start(Shop.plain(Release.FIXED, isStored));
        cluster.upgrade(third, Shop.plain(Release.BUGGY, isStored));
        cluster.untilAllServe();
        cluster.sim.runFor(1_000);
        long good = ((Outcome.Decided<Integer>)
                        cluster.done(propose(follower, "good")).join())
                .index();
        cluster.done(propose(follower, "bug"));
        cluster.until("the failure", () -> cluster.is(third, State.DEGRADED));
        assertThat(cluster.admin(third).status().notes()).anyMatch(note -> note.endsWith("is Put[name=bug]"));
        assertThat(cluster.health(third).detail()).doesNotContain("Put[");
        for (String file : List.of("first", "second")) {
            Path path = directory.resolve(file);
            BackupFile backup =
                    cluster.admin(third).backup(new AdminRequest.Backup(true), path, false, (done, all) -> {});
            assertThat(backup.snapshot().mark().index()).isBetween(good, good + 1);
            assertThat(path)
                    .content(StandardCharsets.ISO_8859_1)
                    .contains("good")
                    .doesNotContain(Shop.HALF);
        }
        assertThat(cluster.done(cluster.replica(third).read(Shop::view, Consistency.LOCAL))
                        .join())
                .isInstanceOf(Outcome.Dropped.class);
    }
}

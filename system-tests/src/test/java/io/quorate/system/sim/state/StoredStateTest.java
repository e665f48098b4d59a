package io.quorate.system.sim.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change;
import io.quorate.api.Metric;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.internal.admin.AdminRequest;
import io.quorate.internal.admin.StateCheck;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.system.sim.Hang;
import io.quorate.testkit.internal.life.SimOperator;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.toy.ToyFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The runtime's rules for a stored state: commits, the length of the log, exports and checks. */
@Tag("slow")
class StoredStateTest {
    private static final int SECOND = 1_000;
    private static final int LONGEST_LOG = 100;
    private static final SnapshotPolicy POLICY = new SnapshotPolicy(20, 1 << 20, 10, 5, 1 << 20, LONGEST_LOG, 1 << 20);

    private SimCluster cluster =
            SimCluster.withStoredState(SimSetup.of(new ToyFactory(), SimSetup.SEED_WITHOUT_SUBSCRIBERS)
                    .withSnapshots(POLICY, TransferSettings.DEFAULT));
    private int number;

    @AfterEach
    void checkHistory() {
        cluster.checkHistory();
    }

    @Test
    void theLogStaysShortWithoutAnySnapshot() {
        write(150);
        cluster.runFor(2 * SECOND);
        for (String node : cluster.names()) {
            assertThat(status(node).last() - status(node).base()).isLessThanOrEqualTo(POLICY.margin());
            assertThat(metric(node, Metric.STATE_COMMITTED))
                    .isEqualTo(status(node).applied());
        }
        assertNoSnapshotWasEverWritten();
    }

    @Test
    void aBusyReplicaCommitsAfterANumberOfEntries() {
        write(1);
        String leader = leader();
        for (int i = 0; i < 3 * POLICY.entries(); i++) {
            cluster.propose(leader, "c" + ++number);
            cluster.runFor(5);
        }
        cluster.runFor(100);
        assertThat(cluster.node(leader).disk.committed())
                .isGreaterThan(status(leader).applied() - POLICY.entries());
    }

    @Test
    void aRestartContinuesFromTheLastCommit() {
        write(30);
        cluster.runFor(2 * SECOND);
        write(3);
        String node = leader();
        long committed = cluster.node(node).disk.committed();
        assertThat(committed).isBetween(30L, status(node).applied() - 1);
        cluster.crash(node);
        cluster.restart(node);
        assertThat(cluster.node(node).life().orElseThrow().ledger.view())
                .isEqualTo(cluster.world.applied.viewAt(committed));
        until("agreement", cluster::converged);
        assertNoSnapshotWasEverWritten();
    }

    @Test
    void aRollingRestartWithLongPausesNeedsNoSnapshot() {
        for (String node : cluster.others(leader())) { // The toy protocol has a fixed leader.
            write(3);
            cluster.runFor(2 * SECOND); // Until all are trusted, verdicts lengthen the log.
            cluster.crash(node);
            cluster.runFor(15 * SECOND);
            write(LONGEST_LOG - 30);
            cluster.runFor(15 * SECOND);
            cluster.restart(node);
            until("agreement", cluster::converged);
        }
        assertNoSnapshotWasEverWritten();
    }

    @Test
    void aRestartKeepsTheLogForAMemberThatIsDown() {
        write(10);
        List<String> followers = cluster.others(leader());
        cluster.crash(followers.get(0));
        write(50);
        cluster.runFor(2 * SECOND);
        long base = status(followers.get(1)).base();
        cluster.crash(followers.get(1));
        cluster.restart(followers.get(1));
        cluster.runFor(5 * SECOND);
        assertThat(status(followers.get(1)).base()).isEqualTo(base).isLessThan(12);
    }

    @Test
    void aSnapshotStaysWhileItIsOffered() {
        TransferSettings usual = TransferSettings.DEFAULT;
        TransferSettings refusing =
                new TransferSettings(usual.chunkBytes(), usual.windowBytes(), usual.bytesPerSecond(), 1, 500);
        cluster = SimCluster.withStoredState(cluster.world.setup.withSnapshots(POLICY, refusing));
        cluster.restart(leaveBehind());
        cluster.runFor(30 * SECOND);
        assertThat(cluster.node(leader()).disk.snapshots.changes())
                .as("one export")
                .isEqualTo(1);
    }

    @Test
    @Tag("slow")
    void aCheckDoesNotWaitForEverForADigestThatHangs() throws IOException {
        write(10);
        slowDownExports(cluster.others(leader()).get(0), 3_600);
        assertThat(SimOperator.at(cluster, leader()).check().isComplete()).isFalse();
    }

    @Test
    void aLostMemberKeepsTheLogLongOnlyOnce() {
        String lost = leaveBehind();
        write(LONGEST_LOG / 2);
        cluster.runFor(2 * SECOND);
        assertThat(status(leader()).last() - status(leader()).base()).isLessThanOrEqualTo(POLICY.margin());
        cluster.restart(lost);
        until("agreement", cluster::converged);
        assertThat(cluster.snapshotsFetched()).isEqualTo(1);
    }

    @Test
    void anUnusedSnapshotIsDeletedAfterAMinute() {
        cluster.restart(leaveBehind());
        until("agreement", cluster::converged);
        cluster.runFor(50 * SECOND);
        assertThat(status(leader()).snapshot()).isPositive();
        cluster.runFor(15 * SECOND);
        cluster.names()
                .forEach(node -> assertThat(cluster.node(node).disk.snapshots.published())
                        .isEmpty());
    }

    @Test
    void aSlowExportKeepsItsEntriesBeyondTheLimit() throws IOException {
        String lost = leaveBehind();
        String donor = leader();
        slowDownExports(donor, 30);
        cluster.restart(lost);
        cluster.runFor(5 * SECOND);
        assertThat(SimOperator.at(cluster, donor).status().notes())
                .contains(donor + " reads its database for a snapshot: 0 bytes so far");
        write(2 * LONGEST_LOG);
        cluster.runFor(2 * SECOND);
        assertThat(status(donor).snapshot()).isZero();
        until("agreement", cluster::converged);
        assertThat(cluster.node(donor).disk.snapshots.changes())
                .as("one export")
                .isEqualTo(1);
    }

    @Test
    void aSnapshotThatTheLogDoesNotContinueIsNotOffered() {
        write(10);
        String donor = leader();
        long old = await(cluster.snapshot(donor).toCompletableFuture());
        String lost = leaveBehind();
        assertThat(status(donor).snapshot())
                .isEqualTo(old)
                .isLessThan(status(donor).base());
        cluster.restart(lost);
        assertThat(cluster.runUntil(cluster::converged, 10 * SECOND)).isTrue();
        assertThat(cluster.snapshotsFetched()).isEqualTo(1);
    }

    @Test
    void anotherMemberExportsIfADownloadLosesItsDonor() {
        cluster = SimCluster.withStoredState(cluster.world.setup.withBallast(1 << 20));
        write(50);
        cluster.runFor(2 * SECOND);
        cluster.traffic().limit(100 << 10);
        cluster.names().forEach(node -> slowDownExports(node, 5));
        String asked = leader();
        cluster.join("n4");
        until("n4 to wait", () -> !status(asked).waiting().isEmpty());
        replica(asked).addLearner(NodeId.of("n4"), false);
        until("a download", () -> metric("n4", Metric.SNAPSHOT_FETCHED) > 0);
        List<String> donors = cluster.names().stream()
                .filter(node -> status(node).snapshot() > 0)
                .toList();
        assertThat(donors).hasSize(1);
        cluster.cut(donors.get(0), "n4");
        until("the state", () -> status("n4").applied() > 50);
    }

    @Test
    void workThatIsSlowOnAllMembersCausesNoSecondExport() {
        write(50);
        cluster.runFor(2 * SECOND);
        String asked = leader();
        cluster.join("n4");
        until("n4 to wait", () -> !status(asked).waiting().isEmpty());
        cluster.others("n4").forEach(node -> Hang.applier(cluster.node(node), 70L * SECOND * 1_000));
        Change change = replica(asked).addLearner(NodeId.of("n4"), true);
        cluster.runFor(69 * SECOND);
        assertThat(await(change.result().toCompletableFuture())).isInstanceOf(Change.Result.Done.class);
        assertThat(cluster.others("n4"))
                .filteredOn(node -> status(node).snapshot() > 0)
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2", "n3"})
    void anotherMemberExportsIfTheStateMachineOfADonorHangs(String hung) {
        write(50);
        cluster.runFor(2 * SECOND);
        String asked = leader();
        cluster.join("n4");
        until("n4 to wait", () -> !status(asked).waiting().isEmpty());
        Hang.applier(cluster.node(hung), 3_600L * SECOND * 1_000);
        replica(asked).addLearner(NodeId.of("n4"), false);
        assertThat(cluster.runUntil(() -> status("n4").applied() > 50, 30 * SECOND))
                .isTrue();
    }

    @Test
    void aChangeWaitsForASlowExport() {
        write(50);
        cluster.runFor(2 * SECOND);
        cluster.names().forEach(node -> slowDownExports(node, 45));
        String asked = leader();
        cluster.join("n4");
        until("n4 to wait", () -> !status(asked).waiting().isEmpty());
        Change change = replica(asked).addLearner(NodeId.of("n4"), true);
        cluster.runFor(40 * SECOND);
        assertThat(change.progress().detail()).contains("export a snapshot");
        assertThat(await(change.result().toCompletableFuture())).isInstanceOf(Change.Result.Done.class);
        assertThat(cluster.others("n4"))
                .filteredOn(node -> status(node).snapshot() > 0)
                .hasSize(1);
    }

    @Test
    void aCheckWaitsForASlowDigestWhileCommandsGoOn() throws IOException {
        write(10);
        String slow = cluster.others(leader()).get(0);
        slowDownExports(slow, 30);
        long began = cluster.nowMillis();
        List<Operation> meanwhile = new ArrayList<>();
        cluster.at(began + 5 * SECOND, () -> meanwhile.add(cluster.propose(slow, "meanwhile")));
        StateCheck check = SimOperator.at(cluster, leader()).check();
        assertThat(cluster.nowMillis() - began).isGreaterThanOrEqualTo(30 * SECOND);
        assertThat(meanwhile).singleElement().matches(Operation::isDecided);
        assertThat(check.isComplete() && check.isEqual()).as(check::toString).isTrue();
        assertNoSnapshotWasEverWritten();
    }

    @Test
    void laterExportsDoNotProlongTheWaitForAMemberThatIsDown() throws IOException {
        write(10);
        String leader = leader();
        String down = cluster.others(leader).get(0);
        cluster.crash(down);
        long began = cluster.nowMillis();
        for (int second = 5; second < 60; second += 5) {
            String command = "at " + second;
            cluster.at(began + second * SECOND - 100, () -> cluster.propose(leader, command));
            cluster.at(began + second * SECOND, () -> {
                slowDownExports(leader, 1);
                cluster.snapshot(leader);
            });
        }

        StateCheck check = SimOperator.at(cluster, leader).check();

        assertThat(cluster.nowMillis() - began).isLessThan(15 * SECOND);
        assertThat(check.digests()).containsEntry(NodeId.of(down), "");
        assertThat(check.digests().get(NodeId.of(leader))).isNotEmpty();
    }

    @Test
    void aCheckFindsADatabaseThatDiffers() throws IOException {
        write(10);
        cluster.node(cluster.others(leader()).get(0)).saveOtherwise();
        StateCheck check = SimOperator.at(cluster, leader()).check();
        assertThat(check.isComplete()).isTrue();
        assertThat(check.isEqual()).isFalse();
    }

    @Test
    void aCheckNamesADamagedDatabaseEvenIfAllAreDamagedAlike() throws IOException {
        write(10);
        String damaged = cluster.others(leader()).get(0);
        cluster.node(damaged).disk.hasDamagedIndex = true;
        StateCheck check = SimOperator.at(cluster, leader()).check();
        assertThat(check.digests()).containsEntry(NodeId.of(damaged), "damaged");
        assertThat(status(damaged).health().detail()).contains("is damaged", "an index lacks a row", "replace it");
        assertThat(status(leader()).health().detail()).startsWith(damaged + " has found damage");
        cluster.names().forEach(node -> cluster.node(node).disk.hasDamagedIndex = true);
        assertThat(SimOperator.at(cluster, leader()).check().isEqual()).isFalse();
    }

    @Test
    void aMemberThatCatchesUpCommitsAsOftenAsTheOthers() {
        write(10);
        cluster.runFor(SECOND); // The leader learns how far the member is.
        SimNode late = cluster.node(cluster.others(leader()).get(0));
        late.crash();
        write(LONGEST_LOG - 30);
        int before = late.disk.commitsUntilFailure;
        long missed = status(leader()).applied() - late.disk.committed();
        late.start();
        until("agreement", cluster::converged);
        assertThat(before - late.disk.commitsUntilFailure).isGreaterThanOrEqualTo((int) (missed / POLICY.entries()));
    }

    @Test
    void aBackupDuringWhichAMemberIsDownLiftsNoLimit() {
        write(10);
        cluster.crash(cluster.others(leader()).get(0));
        slowDownExports(leader(), 30);
        CompletableFuture<Long> snapshot = cluster.snapshot(leader()).toCompletableFuture();
        write(2 * LONGEST_LOG);
        assertThat(snapshot).isNotDone();
        await(snapshot);
        cluster.runFor(2 * SECOND);
        assertThat(status(leader()).last() - status(leader()).base()).isLessThanOrEqualTo(LONGEST_LOG);
    }

    @Test
    void aBackupReportsItsExport(@TempDir Path directory) throws IOException {
        write(10);
        String node = leader();
        slowDownExports(node, 5);
        List<String> notes = new ArrayList<>();
        SimOperator.at(cluster, node)
                .backup(
                        new AdminRequest.Backup(false),
                        directory.resolve("backup"),
                        false,
                        (done, all) -> {},
                        notes::add);
        assertThat(notes)
                .hasSizeBetween(4, 5)
                .containsOnly(node + " reads its database for a snapshot: 0 bytes so far");
    }

    @Test
    void aFailedCommitDegradesTheReplicaAndKeepsItsLog() {
        write(30);
        cluster.runFor(2 * SECOND);
        SimNode node = cluster.node(cluster.others(leader()).get(0));
        long committed = node.disk.committed();
        node.disk.failCommitAfter(0);
        write(3);
        until("the failure", () -> status(node.id.text()).health().detail().contains("no space left"));
        assertThat(status(node.id.text()).health().detail()).contains("quorate.state.directory");
        write(2 * LONGEST_LOG);
        assertThat(node.disk.committed())
                .isEqualTo(committed)
                .isGreaterThanOrEqualTo(node.disk.base().index());
        node.crash();
        node.start();
        until("agreement", cluster::converged);
    }

    @Test
    void noCommitFollowsAFailedOne() {
        write(30);
        cluster.runFor(2 * SECOND);
        SimNode node = cluster.node(cluster.others(leader()).get(0));
        long committed = node.disk.committed();
        write(3);
        cluster.runFor(100);
        node.disk.failCommitAfter(0);
        Hang.applier(node, 2 * SECOND * 1_000L);
        cluster.runFor(SECOND + 500); // Now a commit waits for the applier, and the snapshot comes after it.
        CompletableFuture<Long> snapshot = cluster.snapshot(node.id.text()).toCompletableFuture();
        cluster.runFor(5 * SECOND);
        assertThat(snapshot).isCompletedExceptionally();
        assertThat(node.disk.committed()).isEqualTo(committed);
    }

    @Test
    void aFetchedSnapshotStaysUntilItsCommit() {
        SimNode node = cluster.node(leaveBehind());
        node.disk.failCommitAfter(1); // The first one marks the content as incomplete.
        node.start();
        until("the failure", () -> status(node.id.text()).health().detail().contains("no space left"));
        cluster.runFor(70 * SECOND);
        node.crash();
        node.start();
        until("agreement", cluster::converged);
        assertThat(cluster.snapshotsFetched()).isEqualTo(1);
    }

    /** Stops a follower, and writes more than the others keep for it. */
    private String leaveBehind() {
        write(10);
        String lost = cluster.others(leader()).get(0);
        cluster.crash(lost);
        cluster.runFor(5 * SECOND);
        write(LONGEST_LOG + 30);
        cluster.runFor(2 * SECOND);
        return lost;
    }

    private void slowDownExports(String node, long seconds) {
        Hang.snapshots(cluster.node(node), seconds * SECOND * 1_000);
    }

    private void assertNoSnapshotWasEverWritten() {
        cluster.names()
                .forEach(node ->
                        assertThat(cluster.node(node).disk.snapshots.changes()).isZero());
    }

    private void write(int count) {
        for (int decided = 0; decided < count; ) {
            Operation one = cluster.propose(leader(), "c" + ++number);
            until("an outcome", () -> one.outcome().isPresent());
            decided += one.isDecided() ? 1 : 0;
        }
    }

    private String leader() {
        until("a leader", () -> cluster.leader().isPresent());
        return cluster.leader().orElseThrow();
    }

    private void until(String what, BooleanSupplier done) {
        cluster.await(() -> what, done, 60 * SECOND);
    }

    private <T> T await(CompletableFuture<T> future) {
        until("an answer", future::isDone);
        return future.join();
    }

    private Replica<Ledger> replica(String node) {
        return cluster.replica(node).orElseThrow();
    }

    private ReplicaStatus status(String node) {
        return replica(node).status();
    }

    private long metric(String node, Metric metric) {
        return replica(node).metrics().values(metric).get("").longValue();
    }
}

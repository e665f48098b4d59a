package io.quorate.system.sim.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Quorate;
import io.quorate.api.Change;
import io.quorate.api.Metric;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.internal.admin.StateCheck;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.system.sim.Hang;
import io.quorate.testkit.internal.life.SimOperator;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks, snapshots and new members of a state in memory that takes longer to save or load than any timeout. Writes arrive all the time. */
@Tag("slow")
class SlowStateTest {
    private static final long SLOW_MILLIS = 45_000;
    private static final int WRITE_PERIOD_MILLIS = 100;
    private static final long NEVER = 1_000_000;

    private final Map<String, SlowState> states = new TreeMap<>();
    private TransferSettings transfers = TransferSettings.DEFAULT;
    private int messageBytes = 1 << 20;
    private SimCluster cluster;
    private String leader;
    private String follower;
    private long lastAnswer;
    private long longestPause;

    private void start(String protocol, long snapshotEntries, Supplier<SlowState> state) {
        SimWorld world = SimWorld.of(
                SimSetup.of(Quorate.with().protocol(protocol), 1)
                        .withSnapshots(
                                new SnapshotPolicy(snapshotEntries, 1 << 30, 1, 0, 1 << 30, 1 << 30, 1 << 30),
                                transfers)
                        .withMessages(messageBytes),
                state.get().machine);
        world.hasSlowTasks = true;
        world.atSetUp = node -> node.install(states.computeIfAbsent(node.id.text(), any -> state.get()).machine);
        cluster = new SimCluster(world);
        cluster.runFor(4_000);
        leader = cluster.leader().orElseThrow();
        follower = cluster.others(leader).get(0);
        lastAnswer = cluster.nowMillis();
        keepWriting();
        cluster.runFor(3_000);
    }

    private void startWithViews(String protocol, long snapshotEntries) {
        start(protocol, snapshotEntries, () -> new SlowState(true, false));
    }

    private void keepWriting() {
        cluster.replica(leader)
                .ifPresent(replica -> replica.part(states.get(leader).machine)
                        .propose(new SlowState.Add())
                        .thenAccept(this::answered));
        cluster.at(cluster.nowMillis() + WRITE_PERIOD_MILLIS, this::keepWriting);
    }

    private void answered(Outcome<Long> outcome) {
        if (outcome instanceof Outcome.Decided) {
            longestPause = Math.max(longestPause, cluster.nowMillis() - lastAnswer);
            lastAnswer = cluster.nowMillis();
        }
    }

    @AfterEach
    void endSlowTasks() {
        cluster.names().forEach(cluster::crash);
    }

    private void slowDownSaving() {
        states.values().forEach(state -> state.saveMillis = SLOW_MILLIS);
    }

    private Replica<?> replica(String node) {
        return cluster.replica(node).orElseThrow();
    }

    private ReplicaStatus status(String node) {
        return replica(node).status();
    }

    private void await(String what, BooleanSupplier condition, long maxMillis) {
        cluster.await(() -> what, condition, maxMillis);
    }

    private void assertThatCheckSucceedsAt(String node) throws IOException {
        StateCheck check = SimOperator.at(cluster, node).check();
        assertThat(check.digests()).doesNotContainValue("");
        assertThat(check.isEqual()).as("%s", check).isTrue();
    }

    private void assertThatNoWriteHasWaited() {
        assertThat(Math.max(longestPause, cluster.nowMillis() - lastAnswer)).isLessThan(1_000);
        assertThat(states.values()).allMatch(state -> state.maxOpenViews <= 1);
    }

    /** Lets n4 join as a learner that must download a snapshot. */
    private CompletableFuture<Change.Result> addLearner(long saveMillis, long loadMillis) {
        assertThat(status(leader).base()).isPositive();
        cluster.join("n4");
        states.get("n4").saveMillis = saveMillis;
        states.get("n4").loadMillis = loadMillis;
        cluster.runFor(1_000);
        return replica(leader).addLearner(NodeId.of("n4"), true).result().toCompletableFuture();
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, false", "raft, true"})
    void aCheckPausesNoWrite(String protocol, boolean failsAlone) throws IOException {
        start(protocol, NEVER, () -> new SlowState(true, failsAlone));
        slowDownSaving();
        long began = cluster.nowMillis();

        assertThatCheckSucceedsAt(follower);

        assertThat(cluster.nowMillis() - began).isBetween(SLOW_MILLIS, SLOW_MILLIS + 2_000);
        assertThatNoWriteHasWaited();
    }

    @Test
    void aSnapshotThatFallsDueDuringACheckFollowsIt() throws IOException {
        startWithViews("raft", 200);
        slowDownSaving();

        assertThatCheckSucceedsAt(leader);

        assertThat(status(leader).applied()).isGreaterThan(200);
        assertThat(status(leader).snapshot()).isZero();
        await("the snapshot", () -> status(leader).snapshot() > 0, SLOW_MILLIS + 3_000);
        assertThat(replica(leader).metrics().value(Metric.SNAPSHOT_FAILURES, "write"))
                .isZero();
        assertThatNoWriteHasWaited();
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aCheckSucceedsAlthoughOneSnapshotFollowsTheOther(String protocol) throws IOException {
        startWithViews(protocol, 20);
        slowDownSaving();
        states.get(follower).saveMillis = SLOW_MILLIS / 3;
        await("open views", () -> states.values().stream().allMatch(state -> state.openViews == 1), 5_000);

        assertThatCheckSucceedsAt(follower);

        long before = status(leader).snapshot();
        await("the next snapshot", () -> status(leader).snapshot() > before, SLOW_MILLIS + 3_000);
        assertThatNoWriteHasWaited();
    }

    @Test
    void quickRepetitionsDoNotRunIntoTheNextSnapshots() throws IOException {
        startWithViews("raft", 2);
        states.values().forEach(state -> state.saveMillis = 230);
        states.get(follower).saveMillis = 130;

        for (int i = 0; i < 15; i++) {
            cluster.runFor(1_000 + 33 * i);
            long began = cluster.nowMillis();
            assertThatCheckSucceedsAt(i % 2 == 0 ? leader : follower);
            assertThat(cluster.nowMillis() - began).isLessThan(1_500);
        }
    }

    @Test
    void aMemberThatSeesTwoChecksAtOnceTakesItsViewForTheSameOneAsTheOthers() throws IOException {
        startWithViews("raft", NEVER);
        assertThatCheckSucceedsAt(leader);
        states.values().forEach(state -> state.saveMillis = 300);
        Hang.applier(cluster.node(cluster.others(leader, follower).get(0)), 200_000);
        List<StateCheck> later = new ArrayList<>();
        cluster.at(
                cluster.nowMillis() + 100,
                () -> assertThatNoException()
                        .isThrownBy(() ->
                                later.add(SimOperator.at(cluster, follower).check())));

        StateCheck first = SimOperator.at(cluster, leader).check();

        assertThat(first.isComplete() && later.get(0).isComplete()).isTrue();
        assertThat(first.index()).isLessThan(later.get(0).index());
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aCheckWaitsForOneMembersSnapshot(boolean offersView, boolean asksThatMember) throws IOException {
        start("omnipaxos", NEVER, () -> new SlowState(offersView, false));
        slowDownSaving();
        CompletableFuture<Long> snapshot = replica(follower).snapshot().toCompletableFuture();
        cluster.runFor(1_000);

        assertThatCheckSucceedsAt(asksThatMember ? follower : leader);

        assertThat(snapshot).isCompleted();
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, false, true", "raft, false, false", "omnipaxos, true, false", "raft, true, true"})
    void aCheckWithoutAViewSucceeds(String protocol, boolean failsAlone, boolean asksLeader) throws IOException {
        start(protocol, NEVER, () -> new SlowState(false, failsAlone));
        slowDownSaving();
        String asked = asksLeader ? leader : follower;
        CompletableFuture<String> detail = new CompletableFuture<>();
        cluster.at(
                cluster.nowMillis() + 10_000,
                () -> detail.complete(status(leader).health().detail()));

        assertThatCheckSucceedsAt(asked);

        assertThat(detail.getNow("")).contains("a snapshot or a check", "wait");
    }

    @Test
    void aCheckNamesAMemberWhoseSnapshotHangsWithinTheDefaultTimeout() throws IOException {
        startWithViews("raft", NEVER);
        states.get(follower).saveMillis = 3_600_000;
        CompletableFuture<Long> snapshot = replica(follower).snapshot().toCompletableFuture();
        cluster.runFor(1_000);
        long began = cluster.nowMillis();

        StateCheck check = SimOperator.at(cluster, leader).check();

        assertThat(cluster.nowMillis() - began).isLessThan(330_000);
        assertThat(check.digests().values()).containsOnlyOnce("");
        assertThat(snapshot).isNotDone();
    }

    @Test
    void checksThatCollideShareOneRepetition() throws IOException {
        startWithViews("raft", NEVER);
        slowDownSaving();
        long began = cluster.nowMillis();
        List<String> succeeded = new ArrayList<>();
        for (String node : cluster.others(leader)) {
            cluster.at(began + (node.equals(follower) ? 500 : 1_000), () -> {
                assertThatNoException().isThrownBy(() -> assertThatCheckSucceedsAt(node));
                succeeded.add(node);
            });
        }

        assertThatCheckSucceedsAt(leader);

        assertThat(succeeded).hasSize(2);
        assertThat(cluster.nowMillis() - began).isLessThan(2 * SLOW_MILLIS + 15_000);
    }

    @Test
    void aDownloadedSnapshotIsNotLoadedWhileACheckReadsTheState() throws IOException {
        startWithViews("raft", 20);
        await("a pause between snapshots", () -> status(follower).applied() % 20 == 5, 5_000);
        SlowState lagging = states.get(follower);
        lagging.saveMillis = SLOW_MILLIS;
        long began = cluster.nowMillis();
        cluster.at(began + 500, () -> {
            lagging.saveMillis = 0;
            cluster.isolate(follower);
        });
        cluster.at(began + 8_000, cluster::heal);

        assertThatCheckSucceedsAt(leader);

        assertThat(cluster.snapshotsFetched()).isPositive();
        assertThat(lagging.hasLoadedBesideView).isFalse();
        long decided = status(leader).applied();
        await("the follower", () -> status(follower).applied() >= decided, 5_000);
    }

    @Test
    void laterSnapshotsDoNotProlongTheWaitForAMemberThatIsDown() throws IOException {
        startWithViews("raft", 20);
        states.values().forEach(state -> state.saveMillis = 500);
        cluster.crash(follower);
        long began = cluster.nowMillis();

        StateCheck check = SimOperator.at(cluster, leader).check();

        assertThat(cluster.nowMillis() - began).isLessThan(30_000);
        assertThat(check.digests()).containsEntry(NodeId.of(follower), "");
        assertThat(check.digests().get(NodeId.of(leader))).isNotEmpty();
    }

    @Test
    void aCheckWithoutAQuorumIsStillRefusedAtTheDeadline() {
        startWithViews("raft", NEVER);
        cluster.others(leader).forEach(cluster::crash);
        long began = cluster.nowMillis();

        assertThatThrownBy(() -> SimOperator.at(cluster, leader).check())
                .hasMessageContaining("the states were not compared");

        assertThat(cluster.nowMillis() - began).isLessThan(6_000);
    }

    @Test
    void aCheckWaitsForALearnerThatLoadsAndSaysSo() throws IOException {
        startWithViews("omnipaxos", 20);
        CompletableFuture<Change.Result> change = addLearner(0, SLOW_MILLIS);
        await("a long load", () -> status("n4").health().state() == State.STATE_MACHINE_BUSY, 10_000);
        assertThat(status("n4").health().detail())
                .contains("loading a snapshot", "Wait")
                .doesNotContain("jstack");

        assertThatCheckSucceedsAt(leader);

        await("the change", change::isDone, 5_000);
        assertThat(change.join()).isInstanceOf(Change.Result.Done.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aDownloadDoesNotWaitForTheDonorsSnapshots(String protocol) {
        startWithViews(protocol, 20);
        slowDownSaving();
        await("open views", () -> states.values().stream().allMatch(state -> state.openViews == 1), 5_000);

        CompletableFuture<Change.Result> change = addLearner(0, 0);

        await("the change", change::isDone, 5_000);
        assertThat(change.join()).isInstanceOf(Change.Result.Done.class);
        assertThat(status("n4").base()).isPositive();
    }

    @Test
    void aLearnerThatFetchesTheLogSlowlyAdvisesNoSkip() {
        transfers = new TransferSettings(512, 1_024, 100, 1 << 30, transfers.pinTicks());
        messageBytes = 512;
        start("omnipaxos", NEVER, () -> new SlowState(true, true));
        cluster.join("n4");
        cluster.runFor(1_000);
        replica(leader).addLearner(NodeId.of("n4"), false);

        boolean advisesSkip =
                cluster.runUntil(() -> status("n4").health().detail().contains(" skip "), 60_000);

        assertThat(advisesSkip).as("%s", status("n4").health()).isFalse();
        assertThat(status("n4").applied()).isBetween(1L, status(leader).applied() - 100);
    }

    @Test
    void aClusterThatReplaysALongLogAfterARestartAdvisesNoSkip() {
        messageBytes = 512;
        start("raft", NEVER, () -> new SlowState(true, true));
        cluster.runFor(60_000);
        cluster.names().forEach(node -> Hang.applier(cluster.node(node), 1_000_000));
        cluster.runFor(250);
        cluster.names().forEach(cluster::crash);
        cluster.names().forEach(cluster::restart);
        cluster.names().forEach(node -> cluster.node(node).disk.slowness(50));

        boolean advisesSkip = cluster.runUntil(
                () -> cluster.names().stream()
                        .anyMatch(node -> status(node).health().detail().contains(" skip ")),
                6_000);

        assertThat(advisesSkip).as(cluster::statuses).isFalse();
        assertThat(status(leader).applied()).isBetween(1L, status(leader).decided() - 100);
    }

    @Test
    void aLearnerThatSavesItsStateDuringTheReplayIsNotTakenForHung() {
        start("raft", 20, () -> new SlowState(false, false));
        CompletableFuture<Change.Result> change = addLearner(SLOW_MILLIS, 10_000);
        await("a long save", () -> status("n4").health().detail().contains("a snapshot or a check"), 20_000);
        states.get("n4").saveMillis = 0;

        await("the change", change::isDone, 2 * SLOW_MILLIS);

        assertThat(change.join()).isInstanceOf(Change.Result.Done.class);
    }
}

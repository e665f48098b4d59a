package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.StateMachine;
import io.quorate.internal.admin.AdminRequest;
import io.quorate.internal.data.CommandFailure;
import io.quorate.internal.data.LeaderRound;
import io.quorate.internal.data.LeaderTime;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.data.SystemEntry.Verdict;
import io.quorate.internal.data.TimeStamp;
import io.quorate.system.sim.Hang;
import io.quorate.system.sim.failing.Shop.Put;
import io.quorate.system.sim.failing.Shop.Release;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Logs as release 0.3.0 has written them: entries that can fail alone, with no marker before them, and with or without a verdict. */
@ParameterizedClass(name = "{0}, stored: {1}")
@CsvSource({"omnipaxos, false", "omnipaxos, true", "raft, false", "raft, true"})
@Tag("slow")
class BeforeMarkerTest {
    @Parameter(0)
    String protocol;

    @Parameter(1)
    boolean isStored;

    private MarkerCluster logs;
    private ShopCluster cluster;
    private String leader;
    private String follower;
    private String third;
    private Kind kind = Kind.COMMAND;
    private long sequence;

    /** The entries that throw, with the line that each adds in the corrected release. */
    enum Kind {
        COMMAND("bug"),
        TIMER("bug"),
        MIGRATION("migrated"),
        MIGRATION_WITHOUT_FAILING_ALONE("migrated");

        final String line;

        Kind(String line) {
            this.line = line;
        }

        boolean migrates() {
            return line.equals("migrated");
        }
    }

    private StateMachine<Shop> first(Release release) {
        StateMachine<Shop> plain = Shop.plain(release, isStored);
        return kind == Kind.MIGRATION_WITHOUT_FAILING_ALONE ? plain : plain.failingAlone();
    }

    private StateMachine<Shop> machine(Release release) {
        return kind.migrates() ? Shop.second(first(release)) : first(release);
    }

    private void start(Release release) {
        logs = new MarkerCluster(protocol, 1, first(release), true);
        cluster = logs.shop;
        cluster.untilAllServe();
        leader = cluster.leader();
        follower = cluster.sim.others(leader).get(0);
        third = cluster.sim.others(leader).get(1);
    }

    private long append(String name) {
        return logs.append(MarkerCluster.put(logs.earlierProcess("n1"), ++sequence, name));
    }

    private void stamp(long passed) {
        LeaderRound round = new LeaderRound(0, logs.leaderCore().status().round());
        logs.appendOfLeader(SystemEntry.stamp(new TimeStamp(round, LeaderTime.NONE, passed, 0).encode()));
    }

    private String firstLine() {
        return kind == Kind.TIMER ? "first+bug" : "first";
    }

    /** Appends a command that works, and an entry that throws in the buggy release. Returns the index of that entry. */
    private long appendEntryThatThrows() {
        stamp(0);
        append(firstLine());
        stamp(100);
        return switch (kind) {
            case COMMAND -> append("bug");
            case TIMER -> logs.appendOfLeader(SystemEntry.due(1));
            default -> logs.appendOfLeader(SystemEntry.switchTo(2));
        };
    }

    private long appendFailure(long ordinal, long index) {
        return logs.appendOfLeader(Verdict.failed(ordinal, new CommandFailure(index, "the entry", "a bug", ""))
                .encode());
    }

    private void upgradeAll(Release release) {
        cluster.sim.runFor(500);
        logs.withholdsMarker = false;
        logs.restartAll(machine(release));
    }

    private void untilDegraded(List<String> nodes) {
        cluster.until("the failures", () -> nodes.stream().allMatch(node -> cluster.is(node, State.DEGRADED)));
    }

    private CompletableFuture<Outcome<Integer>> propose(String node, String name) {
        return cluster.replica(node).propose(new Put(name));
    }

    // Entries with a verdict

    @ParameterizedTest
    @EnumSource
    void aFailedEntryIsSkippedAlthoughItWorksNow(Kind which) {
        kind = which;
        start(Release.BUGGY);
        long index = appendEntryThatThrows();
        append("later");
        appendFailure(1, index);
        upgradeAll(Release.FIXED);
        logs.assertAllShow("created", firstLine(), "later");
    }

    @Test
    void anEntryWaitsForTheMarkerBecauseItsVerdictMayFollow() {
        start(Release.FIXED);
        long index = appendEntryThatThrows();
        cluster.sim.runFor(2_500);
        appendFailure(1, index);
        logs.withholdsMarker = false;
        logs.assertAllShow("created", "first");
    }

    @Test
    void anEntryWaitsForAnUndecidedVerdict() {
        start(Release.FIXED);
        cluster.sim.names().forEach(node -> Hang.applier(cluster.sim.node(node), 300_000));
        long index = appendEntryThatThrows();
        cluster.sim.runFor(50);
        logs.withholdsMarker = false;
        cluster.sim.runFor(100);
        cluster.sim.others(leader).forEach(node -> Hang.writer(cluster.sim.node(node), 400_000));
        appendFailure(1, index);
        cluster.sim.runFor(1_000);
        logs.assertAllShow("created", "first");
    }

    /** The verdict is more than one message away from the switch, and this application has no marker to wait for. */
    @Test
    void aLaggingNodeAppliesASwitchOnlyWhenItHasCaughtUp() {
        kind = Kind.MIGRATION_WITHOUT_FAILING_ALONE;
        start(Release.BUGGY);
        cluster.sim.crash(third);
        long index = appendEntryThatThrows();
        String large = "x".repeat(60_000);
        for (int i = 0; i < 60; i++) {
            append(large);
        }
        appendFailure(1, index);
        cluster.sim.runFor(1_000);
        cluster.sim.node(third).disk.bytesPerSecond = 2_000_000;
        cluster.sim.restart(third, machine(Release.FIXED));
        cluster.untilServing(third);
        assertThat(cluster.view(third)).hasSize(62).doesNotContain("migrated");
    }

    /** The load exceeds what the disk of this node can write, so the others always report a longer log. */
    @ParameterizedTest
    @EnumSource(names = {"COMMAND", "MIGRATION_WITHOUT_FAILING_ALONE"})
    void aNodeThatAlwaysLagsPassesTheEntriesBeforeTheMarker(Kind which) {
        kind = which;
        start(Release.FIXED);
        cluster.sim.crash(third);
        long index = appendEntryThatThrows();
        cluster.sim.runFor(500);
        logs.withholdsMarker = false;
        cluster.sim.others(third).forEach(node -> cluster.upgrade(node, machine(Release.FIXED)));
        cluster.untilServing(leader);
        keepWriting();
        cluster.sim.runFor(1_000);
        cluster.sim.node(third).disk.bytesPerSecond = 70_000;
        cluster.sim.restart(third, machine(Release.FIXED));
        cluster.sim.runFor(8_000);
        assertThat(cluster.replica(third).status().applied()).isGreaterThan(index);
    }

    private void keepWriting() {
        propose(leader, "x".repeat(10_000));
        cluster.sim.at(cluster.sim.nowMillis() + 100, this::keepWriting);
    }

    @Test
    void aNodeThatHasAppliedAFailedEntryIsDegradedAndGivesNoVerdict(@TempDir Path directory) throws IOException {
        start(Release.FIXED);
        long index = appendEntryThatThrows();
        logs.withholdsMarker = false;
        cluster.untilAllServe();
        cluster.sim.runFor(3_000);
        append("open");
        appendFailure(1, index);

        untilDegraded(cluster.sim.names());
        assertThat(cluster.health(leader).detail()).contains("has failed on the others");
        assertThat(logs.indexes(leader, SystemEntry.VERDICT)).hasSize(1);
        Path backup = directory.resolve("backup");
        cluster.admin(third).backup(new AdminRequest.Backup(true), backup, false, (done, all) -> {});
        assertThat(backup).content(StandardCharsets.ISO_8859_1).contains("first");
    }

    // Entries without a verdict

    private long degradeAll() {
        start(Release.BUGGY);
        long index = appendEntryThatThrows();
        append("later");
        upgradeAll(Release.BUGGY);
        untilDegraded(cluster.sim.names());
        leader = cluster.leader();
        follower = cluster.sim.others(leader).get(0);
        third = cluster.sim.others(leader).get(1);
        assertThat(cluster.health(follower).detail())
                .contains("cannot handle bug", "Deploy a release", "admin skip " + index);
        return index;
    }

    @ParameterizedTest
    @EnumSource
    void aCorrectedReleaseAppliesAnEntryThatHasDegradedAllNodes(Kind which) {
        kind = which;
        degradeAll();
        cluster.sim.names().forEach(node -> cluster.upgrade(node, machine(Release.FIXED)));
        logs.assertAllShow("created", firstLine(), kind.line, "later");
        cluster.result(propose(follower, "next"));
    }

    @ParameterizedTest
    @EnumSource
    void anOperatorSkipsAnEntryThatHasDegradedAllNodes(Kind which) throws IOException {
        kind = which;
        long index = degradeAll();
        assertThatThrownBy(() -> cluster.admin(follower).skip(index + 1)).hasMessageContaining("but on index " + index);
        assertThat(cluster.admin(follower).planSkip(index).steps().get(0)).contains("that write is lost");
        cluster.admin(follower).skip(index);
        assertThatThrownBy(() -> cluster.admin(follower).skip(index)).hasMessageEndingWith("Restart " + follower);

        cluster.upgrade(leader, machine(Release.BUGGY));
        cluster.upgrade(follower, machine(Release.BUGGY));
        cluster.upgrade(third, machine(Release.FIXED));
        logs.assertAllShow("created", firstLine(), "later");
        cluster.result(propose(follower, "next"));
        logs.restartAll(machine(Release.FIXED));
        logs.assertAllShow("created", firstLine(), "later", "next");
    }

    @Test
    void eachSkipGetsTheNextOrdinal() throws IOException {
        start(Release.BUGGY);
        appendFailure(1, append("bug"));
        List<Long> indexes = List.of(append("bug"), append("bug"));
        append("later");
        upgradeAll(Release.BUGGY);
        for (long index : indexes) {
            untilDegraded(cluster.sim.names());
            cluster.admin("n1").skip(index);
            logs.restartAll(machine(Release.BUGGY));
        }
        logs.assertAllShow("created", "later");
    }

    @Test
    void aSkipNamesAMemberThatIsDownAndDoesWithoutIt() throws IOException {
        long index = degradeAll();
        cluster.sim.crash(third);
        cluster.sim.runFor(4_000);
        assertThat(cluster.admin(follower).planSkip(index).steps().get(0)).contains("does not hear [" + third + "]");
        cluster.admin(follower).skip(index);
        logs.restartAll(machine(Release.BUGGY));
        logs.assertAllShow("created", "first", "later");
    }

    @Test
    void aSkipIsRefusedWhileAMemberMayStillApplyTheEntry() {
        long index = degradeAll();
        cluster.sim.runFor(2_000);
        cluster.sim.crash(third);
        cluster.sim.restart(third, machine(Release.FIXED));
        Hang.applier(cluster.sim.node(third), 8_000_000);
        cluster.sim.runFor(100);
        assertThatThrownBy(() -> cluster.admin(leader).skip(index))
                .hasMessageContaining(third + " runs, and is not degraded");
        cluster.untilServing(third);
        assertThat(cluster.view(third)).contains("bug");
    }

    @Test
    void aSkipIsRefusedIfAMemberHasAppliedTheEntry() {
        long index = degradeAll();
        cluster.upgrade(third, machine(Release.FIXED));
        cluster.untilServing(third);
        cluster.sim.runFor(1_000);
        assertThatThrownBy(() -> cluster.admin(follower).skip(index))
                .hasMessageContaining("another node has passed it");
    }

    @Test
    void anAcknowledgedResultThatBuildsOnTheEntryPreventsTheSkip() {
        long index = degradeAll();
        cluster.upgrade(third, machine(Release.FIXED));
        assertThat(cluster.result(propose(third, "next"))).isEqualTo(4);
        cluster.sim.crash(third);
        cluster.sim.runFor(4_000);
        assertThatThrownBy(() -> cluster.admin(follower).skip(index))
                .hasMessageContaining("another node has passed it");
    }

    @Test
    void aNodeIsDegradedByAnEntryThatHasWorkedElsewhere() {
        start(Release.BUGGY);
        long index = append("odd");
        logs.appendOfLeader(Verdict.applied(index).encode());
        cluster.sim.runFor(500);
        logs.withholdsMarker = false;
        logs.restartAll(machine(Release.QUIRKY));
        untilDegraded(cluster.sim.names());
        assertThatThrownBy(() -> cluster.admin("n1").skip(index)).hasMessageContaining("another node has passed it");
        logs.restartAll(machine(Release.BUGGY));
        logs.assertAllShow("created", "odd");
    }
}

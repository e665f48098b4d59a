package io.quorate.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.Role;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.internal.epoch.Epochs;
import io.quorate.internal.peers.PeerReports;
import io.quorate.internal.wire.RuntimeMessage.DecidedLog;
import io.quorate.internal.wire.RuntimeMessage.DownloadProgress;
import io.quorate.internal.wire.RuntimeMessage.ProgressReport;
import io.quorate.internal.wire.RuntimeMessage.StateReport;
import io.quorate.spi.Ballot;
import io.quorate.spi.Hello;
import io.quorate.spi.Status;
import io.quorate.spi.support.Ticks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new leader may be silent for a while. But what it does report counts at once. */
class HealthMonitorTest {
    private static final Member SELF = new Member(NodeId.of("n1"), new UUID(0, 1), "n1:1");
    private static final Member LEADER = new Member(NodeId.of("n2"), new UUID(0, 2), "n2:1");
    private static final Configuration GENESIS = Configuration.genesis("toy", List.of(SELF, LEADER));
    private static final Status FOLLOWING =
            new Status(Role.FOLLOWER, Optional.of(LEADER.id()), Ballot.BOTTOM, Ballot.BOTTOM, GENESIS, 0, 0, 0);

    private final PeerReports reports = new PeerReports();
    private final HealthMonitor monitor = new HealthMonitor(hello(SELF), reports, member -> true);
    private EpochRun epoch = Epochs.withStatus(hello(SELF), FOLLOWING);
    private long applied;
    private long decided;

    private static Hello hello(Member member) {
        return new Hello(
                "c", member.id(), member.incarnation(), new Hello.Start(1, 1, 1), member.address(), List.of("toy"));
    }

    private Health healthAfterATick() {
        monitor.tick(epoch, applied);
        return health();
    }

    private Health health() {
        return monitor.judge(
                epoch,
                new HealthMonitor.Facts(
                        true, applied, Optional.empty(), "", Optional.empty(), Optional.empty(), List::of));
    }

    private void leaderReports(Optional<NodeId> itsLeader, boolean hearsThisNode) {
        reports.reported(hello(LEADER), new StateReport(itsLeader, DecidedLog.EMPTY, Optional.empty(), hearsThisNode));
    }

    @BeforeEach
    void serveWithANewLeader() {
        reports.heard(hello(LEADER), new ProgressReport(0, 0, 0, DownloadProgress.NOTHING));
        healthAfterATick();
        assertThat(healthAfterATick()).isEqualTo(Health.SERVING);
    }

    @Test
    void aReplicaStopsServingAtOnceIfItsNewLeaderDoesNotHearIt() {
        leaderReports(Optional.of(LEADER.id()), false);
        leaderReports(Optional.of(LEADER.id()), false);

        assertThat(healthAfterATick())
                .isEqualTo(new Health(Health.State.NO_QUORUM, "the leader n2 does not hear this node"));
    }

    @Test
    void aReplicaStopsServingAtOnceIfItsNewLeaderResigns() {
        leaderReports(Optional.empty(), true);

        Health health = healthAfterATick();
        assertThat(health.state()).as("it still hears both voters").isEqualTo(Health.State.NO_LEADER);
        assertThat(health.detail()).startsWith("n2 does not lead any more");
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, false"})
    void aReportThatEndsTheTroubleCountsBeforeTheNextTick(boolean leads, boolean hears) {
        leaderReports(Optional.of(LEADER.id()).filter(any -> leads), hears);
        leaderReports(Optional.of(LEADER.id()).filter(any -> leads), hears);
        assertThat(healthAfterATick()).isNotEqualTo(Health.SERVING);

        leaderReports(Optional.of(LEADER.id()), true);

        assertThat(health()).isEqualTo(Health.SERVING);
    }

    /** The other voter reports to this leader, but accepts none of its entries. */
    @Test
    void aLeaderStopsServingWhileItsEntriesStayUndecided() {
        Status leading =
                new Status(Role.LEADER, Optional.of(SELF.id()), Ballot.BOTTOM, Ballot.BOTTOM, GENESIS, 1, 1, 0);
        epoch = Epochs.withStatus(hello(SELF), leading);
        for (int i = 0; i < PeerReports.REACHABLE_TICKS; i++) {
            assertThat(healthAfterATick()).isEqualTo(Health.SERVING);
        }
        healthAfterATick();
        assertThat(healthAfterATick().detail()).contains("have not accepted entry 1");
        assertThat(healthAfterATick().state()).isEqualTo(Health.State.NO_QUORUM);
    }

    private static String firstDetail(HealthMonitor fresh) {
        return leaderDetail(fresh, 1, 0);
    }

    /** Returns the health text of a node that has led for some ticks, and has applied all decided entries. */
    private static String leaderDetail(HealthMonitor fresh, int ticks, long decided) {
        EpochRun leading = Epochs.withStatus(
                hello(SELF),
                new Status(
                        Role.LEADER,
                        Optional.of(SELF.id()),
                        Ballot.BOTTOM,
                        Ballot.BOTTOM,
                        GENESIS,
                        decided,
                        decided,
                        decided));
        for (int i = 0; i < ticks; i++) {
            fresh.tick(leading, decided);
        }
        HealthMonitor.Facts facts = new HealthMonitor.Facts(
                true, decided, Optional.empty(), "", Optional.empty(), Optional.empty(), List::of);
        return fresh.judge(leading, facts).detail();
    }

    @Test
    void aNewLeaderWithoutConnectionsDoesNotClaimThatTheVotersAnswer() {
        assertThat(firstDetail(new HealthMonitor(hello(SELF), reports, member -> false)))
                .startsWith("cannot reach a quorum");
    }

    @Test
    void aStartingReplicaNamesMissingVotersOnceTheirReportsAreOverdue() {
        HealthMonitor fresh = new HealthMonitor(hello(SELF), new PeerReports(), member -> true);

        for (int i = 0; i < PeerReports.REACHABLE_TICKS; i++) {
            assertThat(leaderlessAfterATick(fresh).detail()).startsWith("has just started or joined");
        }

        assertThat(leaderlessAfterATick(fresh).detail())
                .startsWith("nothing can be decided until this node hears 1 more of [n2]");
    }

    /** The leader and this node are a quorum for decisions, but an election needs the report of a voter that has not come yet. */
    @Test
    void aNewReplicaThatHasServedLacksOnlyALeaderUntilTheReportsAreOverdue() {
        Member third = new Member(NodeId.of("n3"), new UUID(0, 3), "n3:1");
        Configuration all = Configuration.genesis("toy", List.of(SELF, LEADER, third), new Quorums(3, 1));
        EpochRun leaderless = Epochs.withStatus(
                hello(SELF), new Status(Role.FOLLOWER, Optional.empty(), Ballot.BOTTOM, Ballot.BOTTOM, all, 0, 0, 0));
        HealthMonitor.Facts facts =
                new HealthMonitor.Facts(false, 0, Optional.empty(), "", Optional.empty(), Optional.empty(), List::of);

        assertThat(monitor.judge(leaderless, facts).state()).isEqualTo(Health.State.NO_LEADER);

        for (int i = 0; i < PeerReports.REACHABLE_TICKS; i++) {
            monitor.tick(leaderless, 0);
        }
        assertThat(monitor.judge(leaderless, facts).state()).isEqualTo(Health.State.NO_QUORUM);
    }

    /** Reports stay fresh for seconds after their senders have closed, and a restarted node hears of the leader late. */
    @ParameterizedTest
    @CsvSource({
        "true,  false, the voters have not elected a leader yet",
        "true,  true,  knows no leader yet",
        "false, false, cannot reach a quorum"
    })
    void aReplicaWithoutALeaderBlamesTheElectionOnlyIfThereIsOne(boolean isConnected, boolean otherLeads, String text) {
        HealthMonitor fresh = new HealthMonitor(hello(SELF), reports, member -> isConnected);
        leaderReports(Optional.of(LEADER.id()).filter(any -> otherLeads), true);

        assertThat(leaderlessAfterATick(fresh)).isEqualTo(new Health(Health.State.NO_LEADER, text));
    }

    private static Health leaderlessAfterATick(HealthMonitor fresh) {
        EpochRun leaderless = Epochs.withStatus(
                hello(SELF),
                new Status(Role.FOLLOWER, Optional.empty(), Ballot.BOTTOM, Ballot.BOTTOM, GENESIS, 0, 0, 0));
        fresh.tick(leaderless, 0);
        return fresh.judge(
                leaderless,
                new HealthMonitor.Facts(false, 0, Optional.empty(), "", Optional.empty(), Optional.empty(), List::of));
    }

    /** An election usually ends between two ticks, and a restarted node already has decided entries. */
    @ParameterizedTest
    @CsvSource({"0, 0", "1, 0", "0, 5", "1, 5"})
    void aNewLeaderDoesNotWaitForItsOwnReport(int ticks, long decided) {
        assertThat(leaderDetail(new HealthMonitor(hello(SELF), reports, member -> true), ticks, decided))
                .isEqualTo("has just become the leader, and is confirming its log");
    }

    @Test
    void aLateReplicaServesAsSoonAsItIsAsFarAsTheOthersAlthoughAllHaveABacklog() {
        int backlog = Ticks.ofMillis(2_000);
        assertThat(statesWhileBehind(backlog, 2 * backlog)).containsOnly(Health.State.CATCHING_UP);
        assertThat(statesWhileBehind(backlog, backlog)).containsOnly(Health.State.SERVING);
        assertThat(statesWhileBehind(backlog, 2 * backlog)).containsOnly(Health.State.CATCHING_UP);
    }

    @Test
    void aLateReplicaStaysLateIfTheMemberThatWasAheadRestarts() {
        assertThat(statesWhileBehind(0, Integer.MAX_VALUE)).containsOnly(Health.State.CATCHING_UP);
        reports.heard(hello(LEADER), new ProgressReport(0, decided, 0, DownloadProgress.NOTHING));
        healthAfterATick();
        applied = decided / 2;
        assertThat(healthAfterATick().state()).isEqualTo(Health.State.CATCHING_UP);
        assertThat(healthAfterATick().state()).isEqualTo(Health.State.CATCHING_UP);
    }

    /** Decides an entry in each tick, while the leader and this replica lag by some entries. Returns the states of the last 10 s. */
    private List<Health.State> statesWhileBehind(int leader, int own) {
        List<Health.State> states = new ArrayList<>();
        for (int i = 0; i < Ticks.ofMillis(20_000); i++) {
            decided++;
            applied = Math.max(applied, decided - own);
            long ofLeader = Math.max(0, decided - leader);
            reports.heard(hello(LEADER), new ProgressReport(0, decided, ofLeader, DownloadProgress.NOTHING));
            states.add(healthAfterATick().state());
        }
        return states.subList(states.size() / 2, states.size());
    }

    @Test
    void aReplicaThatHasCaughtUpSlowlySaysWhenItServes() {
        for (int i = 0; i < Ticks.ofMillis(1_500); i++) {
            reports.heard(hello(LEADER), new ProgressReport(48, 48, 48, DownloadProgress.NOTHING));
            healthAfterATick();
        }
        assertThat(healthAfterATick().detail()).isEqualTo("has applied 0 of 48 decided entries");
        applied = 48;
        assertThat(healthAfterATick().detail())
                .isEqualTo("has caught up to entry 48, and serves as soon as it keeps pace with the leader");
        assertThat(healthAfterATick()).isEqualTo(Health.SERVING);
    }
}

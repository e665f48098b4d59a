package io.quorate.internal.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.internal.Nodes;
import io.quorate.internal.wire.RuntimeMessage.DecidedLog;
import io.quorate.internal.wire.RuntimeMessage.DownloadProgress;
import io.quorate.internal.wire.RuntimeMessage.ProgressReport;
import io.quorate.internal.wire.RuntimeMessage.StateReport;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerReportsTest {
    private static final Member N4 = Nodes.member("n4");

    private final PeerReports peerReports = new PeerReports();

    private void pass(int ticks) {
        for (int i = 0; i < ticks; i++) {
            peerReports.tick();
        }
    }

    @Test
    void aMemberIsOneOnlyUnderItsIncarnation() {
        peerReports.heard(Nodes.hello(N4), new ProgressReport(0, 7, 7, DownloadProgress.NOTHING));
        assertThat(peerReports.progressReport(N4)).map(ProgressReport::held).contains(7L);
        assertThat(peerReports.progressReport(Nodes.member("n4", 9))).isEmpty();
        assertThat(peerReports.reaches(Nodes.member("n4", 9))).isFalse();
    }

    @Test
    void aMemberThatSaysNothingForThreeSecondsCannotBeReached() {
        peerReports.heard(Nodes.hello(N4), new ProgressReport(0, 7, 7, DownloadProgress.NOTHING));
        pass(300);
        assertThat(peerReports.reaches(N4)).isTrue();
        pass(1);
        assertThat(peerReports.reaches(N4)).isFalse();
    }

    @Test
    void aLeaderMissesVotersThatAreSilentOrFollowAnother() {
        Member n1 = Nodes.member("n1");
        Member n2 = Nodes.member("n2");
        Configuration three = Configuration.genesis("raft", List.of(n1, n2, Nodes.member("n3")));
        assertThat(peerReports.missingQuorum(three, n1.id(), true))
                .contains("nothing can be decided until this node hears 1 more of [n2, n3]: 2 of 3 voters must agree");
        peerReports.heard(Nodes.hello(n2), new ProgressReport(0, 7, 7, DownloadProgress.NOTHING));
        assertThat(peerReports.missingQuorum(three, n1.id(), true)).isEmpty();
        peerReports.reported(
                Nodes.hello(n2),
                new StateReport(Optional.of(NodeId.of("n3")), DecidedLog.EMPTY, Optional.empty(), true));
        assertThat(peerReports.missingQuorum(three, n1.id(), true)).isPresent();
        assertThat(peerReports.missingQuorum(three, n1.id(), false)).isEmpty();
        peerReports.reported(
                Nodes.hello(n2), new StateReport(Optional.of(n1.id()), DecidedLog.EMPTY, Optional.empty(), true));
        assertThat(peerReports.missingQuorum(three, n1.id(), true)).isEmpty();
    }

    @Test
    void aLeaderThatLostItsQuorumSaysSo() {
        assertThat(peerReports.hasResigned(N4)).isFalse();
        reports(Optional.of(NodeId.of("n3")), true);
        assertThat(peerReports.hasResigned(N4)).isTrue();
        peerReports.elected(N4);
        assertThat(peerReports.hasResigned(N4))
                .as("the report is older than the election")
                .isFalse();
        reports(Optional.of(N4.id()), true);
        assertThat(peerReports.hasResigned(N4)).isFalse();
        reports(Optional.empty(), true);
        assertThat(peerReports.hasResigned(N4)).isTrue();
    }

    @Test
    void aMemberThatDoesNotHearThisNodeSaysSoTwice() {
        reports(Optional.of(N4.id()), false);
        assertThat(peerReports.isUnheardBy(N4)).isFalse();
        reports(Optional.of(N4.id()), false);
        assertThat(peerReports.isUnheardBy(N4)).isTrue();
        assertThat(peerReports.isUnheardBy(Nodes.member("n4", 9))).isFalse();
        reports(Optional.of(N4.id()), true);
        assertThat(peerReports.isUnheardBy(N4)).isFalse();
        reports(Optional.of(N4.id()), false);
        assertThat(peerReports.isUnheardBy(N4)).isFalse();
    }

    /** The member rightly has not heard this node during the outage, but has had no chance to get an answer. */
    @ParameterizedTest
    @CsvSource({"1, 50, true", "1, 201, false", "2, 50, true", "2, 201, false"})
    void reportsFromBeforeAnOutageDoNotCount(int earlierReports, int ticks, boolean isUnheard) {
        hears(N4, DownloadProgress.NOTHING);
        for (int i = 0; i < earlierReports; i++) {
            reports(Optional.of(N4.id()), false);
        }
        pass(ticks);
        hears(N4, DownloadProgress.NOTHING);
        reports(Optional.of(N4.id()), false);
        assertThat(peerReports.isUnheardBy(N4)).isEqualTo(isUnheard);
    }

    @Test
    void aBrokenLinkToTheLeaderIsDescribedByItsReason() {
        assertThat(peerReports.brokenLink(N4)).isEqualTo("the leader n4 cannot be reached");
        reports(Optional.of(N4.id()), false);
        reports(Optional.of(N4.id()), false);
        assertThat(peerReports.brokenLink(N4)).isEqualTo("the leader n4 does not hear this node");
        reports(Optional.empty(), true);
        assertThat(peerReports.brokenLink(N4)).isEqualTo("n4 does not lead any more, and no other leader is known yet");
    }

    private void reports(Optional<NodeId> leader, boolean hears) {
        peerReports.reported(Nodes.hello(N4), new StateReport(leader, DecidedLog.EMPTY, Optional.empty(), hears));
    }

    @Test
    void aNewLeaderMayNeedMoreVotersThanAPresentOne() {
        Member n2 = Nodes.member("n2");
        List<Member> voters = List.of(Nodes.member("n1"), n2, Nodes.member("n3"));
        Configuration three = Configuration.genesis("omnipaxos", voters, new Quorums(3, 1));
        peerReports.heard(Nodes.hello(n2), new ProgressReport(0, 7, 7, DownloadProgress.NOTHING));
        assertThat(peerReports.missingQuorum(three, NodeId.of("n1"), true)).isEmpty();
        assertThat(peerReports.missingQuorum(three, NodeId.of("n1"), false))
                .contains("nothing can be decided until this node hears 1 more of [n3]: 3 of 3 voters must agree");
    }

    /** Otherwise, a change would count the new member as dead until its first report. */
    @Test
    void aNewMemberCountsAsReachableWhileANamesakeWaits() {
        peerReports.waiting().heard(Nodes.hello(N4), true);
        peerReports.joined(N4);
        peerReports.waiting().heard(Nodes.hello(Nodes.member("n4", 9)), true);
        assertThat(peerReports.reaches(N4)).isTrue();
        pass(301);
        assertThat(peerReports.reaches(N4)).as("it has never reported").isFalse();
    }

    private void hears(Member member, DownloadProgress fetched) {
        peerReports.heard(Nodes.hello(member), new ProgressReport(0, 7, 7, fetched));
    }

    @Test
    void aMemberIsSilentAfterTwoSeconds() {
        assertThat(peerReports.isSilent(N4)).as("shortly after the start").isFalse();
        pass(201);
        assertThat(peerReports.isSilent(N4)).isTrue();
        hears(N4, DownloadProgress.NOTHING);
        pass(199);
        assertThat(peerReports.isSilent(N4)).isFalse();
        pass(1);
        assertThat(peerReports.isSilent(N4)).isTrue();
    }

    @Test
    void oldReportsDoNotCountWhenAMemberIsBack() {
        hears(N4, DownloadProgress.NOTHING);
        reports(Optional.empty(), false);
        reports(Optional.empty(), false);
        pass(1_001);
        hears(N4, DownloadProgress.NOTHING);
        assertThat(peerReports.isUnheardBy(N4)).isFalse();
        assertThat(peerReports.hasResigned(N4)).isFalse();
    }

    @Test
    void aVoterThatFetchesASnapshotCannotHelp() {
        Member n2 = Nodes.member("n2");
        Member n3 = Nodes.member("n3");
        Configuration three = Configuration.genesis("raft", List.of(Nodes.member("n1"), n2, n3));
        hears(n2, new DownloadProgress(9, 1, 2));
        assertThat(peerReports.missingSnapshots(three, NodeId.of("n1")))
                .contains("nothing can be decided until a snapshot has arrived: n2 fetches a snapshot: 1 of 2 bytes");
        hears(n3, DownloadProgress.NOTHING);
        assertThat(peerReports.missingSnapshots(three, NodeId.of("n1"))).isEmpty();
    }

    @Test
    void aMajorityOfTheLeavingVotersIsNeeded() {
        Member n1 = Nodes.member("n1");
        List<Member> before = List.of(n1, Nodes.member("n2"), Nodes.member("n3"));
        Configuration one = Configuration.genesis("raft", List.of(n1));
        assertThat(peerReports.missingQuorum(one, n1.id(), true)).isEmpty();
        assertThat(peerReports.missingQuorum(one.joint(before), n1.id(), true))
                .contains("nothing can be decided until this node hears 1 more of [n2, n3]: 2 of 3 voters must agree");
    }
}

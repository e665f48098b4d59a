package io.quorate.internal.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.internal.Nodes;
import io.quorate.internal.wire.RuntimeMessage.DecidedLog;
import io.quorate.internal.wire.RuntimeMessage.DownloadProgress;
import io.quorate.internal.wire.RuntimeMessage.Standing;
import io.quorate.internal.wire.RuntimeMessage.StateReport;
import io.quorate.spi.Hello;
import io.quorate.spi.support.Randomness;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PeerReportsTest {
    private static final Member N4 = Nodes.member("n4");

    private final PeerReports peerReports = new PeerReports();

    private void pass(int ticks) {
        for (int i = 0; i < ticks; i++) {
            peerReports.tick();
        }
    }

    @Test
    void whoFallsSilentIsForgottenAfterTenSeconds() {
        assertThat(peerReports.waits(Nodes.hello(N4))).isTrue();
        pass(600);
        assertThat(peerReports.waits(Nodes.hello(N4))).as("not new").isFalse();
        pass(1_000);
        assertThat(peerReports.waiting()).containsExactly(N4);
        assertThat(peerReports.tick()).isTrue();
        assertThat(peerReports.waiting()).isEmpty();
    }

    @Test
    void aSecondDirectoryOfOneNameWaitsForTheFirstToFallSilent() {
        Member other = Nodes.member("n4", 9);
        peerReports.waits(Nodes.hello(N4));
        assertThat(peerReports.waits(Nodes.hello(other))).isFalse();
        assertThat(peerReports.waiting(N4.id())).contains(N4);
        pass(1_001);
        assertThat(peerReports.waits(Nodes.hello(other))).isTrue();
        assertThat(peerReports.waiting(N4.id())).contains(other);
    }

    @Test
    void aCrowdIsBounded() {
        for (int i = 0; i < 100; i++) {
            Hello one = Nodes.hello(Nodes.member("x" + i));
            peerReports.waits(one);
            peerReports.answered(one);
        }
        assertThat(peerReports.waiting()).hasSize(64);
    }

    /** This node connects to the address of each name that an attacker invents. */
    @Test
    void inventedNamesLeaveRoomForARealNode() {
        Randomness random = new Randomness(1);
        List<Member> crowd = new ArrayList<>(List.of(N4));
        for (int i = 0; i < 64; i++) {
            crowd.add(Nodes.member("invented-" + i));
        }
        int dialled = 0;
        for (int i = 0; i < 60_000; i++) {
            Member one = crowd.get((int) random.below(crowd.size()));
            dialled += peerReports.waits(Nodes.hello(one)) ? 1 : 0;
            if (one.equals(N4) && peerReports.waiting(N4.id()).isPresent()) {
                peerReports.answered(Nodes.hello(N4));
            }
            pass(i % 6 == 0 ? 1 : 0);
        }
        assertThat(peerReports.waiting()).contains(N4).hasSize(9);
        assertThat(dialled).as("in 100 s").isLessThan(9 * 100);
    }

    @Test
    void aMemberIsOneOnlyUnderItsIncarnation() {
        peerReports.heard(Nodes.hello(N4), new Standing(0, 7, 7, DownloadProgress.NOTHING));
        assertThat(peerReports.standing(N4)).map(Standing::held).contains(7L);
        assertThat(peerReports.standing(Nodes.member("n4", 9))).isEmpty();
        assertThat(peerReports.reaches(Nodes.member("n4", 9))).isFalse();
    }

    @Test
    void whoBecomesAMemberWaitsNoMore() {
        peerReports.waits(Nodes.hello(N4));
        peerReports.joined(Nodes.member("n4", 9));
        assertThat(peerReports.waiting(N4.id())).contains(N4);
        peerReports.joined(N4);
        assertThat(peerReports.waiting(N4.id())).isEmpty();
        assertThat(peerReports.waiting(NodeId.of("n4"))).isEmpty();
    }

    /** This node is connected to the member. It must connect to the waiting node as soon as the member is silent. */
    @Test
    void aNodeThatWaitsWithTheNameOfAMemberIsReportedOnceTheMemberIsSilent() {
        peerReports.heard(Nodes.hello(N4), new Standing(0, 7, 7, DownloadProgress.NOTHING));
        peerReports.waits(Nodes.hello(Nodes.member("n4", 9)));
        for (int i = 0; i < 300; i++) {
            assertThat(peerReports.tick()).isFalse();
        }
        assertThat(peerReports.tick()).isTrue();
        assertThat(peerReports.tick()).isFalse();
    }

    @Test
    void aMemberThatSaysNothingForThreeSecondsCannotBeReached() {
        peerReports.heard(Nodes.hello(N4), new Standing(0, 7, 7, DownloadProgress.NOTHING));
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
        peerReports.heard(Nodes.hello(n2), new Standing(0, 7, 7, DownloadProgress.NOTHING));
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
        peerReports.heard(Nodes.hello(n2), new Standing(0, 7, 7, DownloadProgress.NOTHING));
        assertThat(peerReports.missingQuorum(three, NodeId.of("n1"), true)).isEmpty();
        assertThat(peerReports.missingQuorum(three, NodeId.of("n1"), false))
                .contains("nothing can be decided until this node hears 1 more of [n3]: 3 of 3 voters must agree");
    }

    /** Otherwise, this node would connect to the namesake before the new member can report, and never hear the member. */
    @Test
    void aNewMemberCountsAsReachableWhileANamesakeWaits() {
        peerReports.waits(Nodes.hello(N4));
        peerReports.joined(N4);
        peerReports.waits(Nodes.hello(Nodes.member("n4", 9)));
        assertThat(peerReports.reaches(N4)).isTrue();
        pass(301);
        assertThat(peerReports.reaches(N4)).as("it has never reported").isFalse();
    }

    /** This node may have connected to the namesake meanwhile. */
    @Test
    void aMemberThatIsBackIsNewsWhileANamesakeWaits() {
        assertThat(hears(N4, DownloadProgress.NOTHING)).as("no namesake").isFalse();
        peerReports.waits(Nodes.hello(Nodes.member("n4", 9)));
        assertThat(hears(N4, DownloadProgress.NOTHING)).as("it was never away").isFalse();
        pass(301);
        assertThat(hears(N4, DownloadProgress.NOTHING)).isTrue();
    }

    private boolean hears(Member member, DownloadProgress fetched) {
        return peerReports.heard(Nodes.hello(member), new Standing(0, 7, 7, fetched));
    }

    /** A waiting node is replaced only until it has answered at its present address. */
    @Test
    void aNodeThatHasMovedMustAnswerAgain() {
        Member moved = new Member(N4.id(), N4.incarnation(), "elsewhere:1");
        peerReports.waits(Nodes.hello(N4));
        peerReports.answered(Nodes.hello(N4));
        peerReports.waits(Nodes.hello(N4));
        invent("a", 9);
        assertThat(peerReports.waiting()).contains(N4).hasSize(9);
        assertThat(peerReports.waits(Nodes.hello(moved))).isTrue();
        peerReports.answered(Nodes.hello(N4));
        pass(101);
        invent("b", 9);
        assertThat(peerReports.waiting(N4.id())).isEmpty();
    }

    private void invent(String name, int count) {
        for (int i = 0; i < count; i++) {
            peerReports.waits(Nodes.hello(Nodes.member(name + i)));
        }
    }

    @Test
    void theOldestNodeWithoutAnAnswerGivesWay() {
        invent("a", 1);
        pass(1);
        invent("b", 7);
        pass(101);
        invent("c", 1);
        assertThat(peerReports.waiting(NodeId.of("a0"))).isEmpty();
        assertThat(peerReports.waiting()).hasSize(8);
    }

    /** One program can answer for many names. */
    @Test
    void anAddressConfirmsOneNode() {
        for (int i = 0; i < 64; i++) {
            Member one = new Member(NodeId.of("x" + i), N4.incarnation(), N4.address());
            peerReports.waits(Nodes.hello(one));
            peerReports.answered(Nodes.hello(one));
        }
        assertThat(peerReports.waiting()).hasSize(9);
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

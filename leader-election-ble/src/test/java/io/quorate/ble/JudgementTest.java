package io.quorate.ble;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.spi.Ballot;
import io.quorate.spi.Channel;
import io.quorate.spi.ElectionSetup;
import io.quorate.spi.LeaderElection;
import io.quorate.spi.Outgoing;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the judgement of one node, n1 of five with quorums (4, 2). The test provides its replies. */
class JudgementTest {
    private static final int T = 10;
    private static final Ballot OWN = Ballot.of(1, 0, NodeId.of("n1"));
    private static final Ballot HIGHER = Ballot.of(9, 0, NodeId.of("n2"));

    private LeaderElection election;
    private long round;

    JudgementTest() {
        startWithPriority(0);
    }

    private void startWithPriority(int priority) {
        election = new BleFactory(new BleSettings(T, priority)).create(setup());
        round = 0;
        while (round == 0) {
            election.tick();
            readRound();
        }
    }

    private static ElectionSetup setup() {
        List<Member> members = new ArrayList<>();
        for (int i = 1; i <= 5; i++) {
            members.add(new Member(NodeId.of("n" + i), new UUID(0, i), "n" + i + ":1"));
        }
        Configuration configuration = Configuration.genesis("test", members, new Quorums(4, 2));
        return new ElectionSetup(NodeId.of("n1"), configuration, 1, Ballot.BOTTOM, false);
    }

    private void readRound() {
        election.drain().stream()
                .map(outgoing -> outgoing.message())
                .filter(HeartbeatRequest.class::isInstance)
                .forEach(request -> round = ((HeartbeatRequest) request).round());
    }

    private void reply(String from, long toRound, Ballot leader, boolean happy) {
        NodeId node = NodeId.of(from);
        election.receive(node, new HeartbeatReply(toRound, Ballot.of(0, 0, node), leader, happy));
    }

    private void endRound() {
        for (int i = 0; i < T; i++) {
            election.tick();
        }
        readRound();
    }

    private boolean happy() {
        election.receive(NodeId.of("n2"), new HeartbeatRequest(1));
        return election.drain().stream().anyMatch(outgoing -> ((HeartbeatReply) outgoing.message()).happy());
    }

    @Test
    @DisplayName("a leader needs a prepare quorum to begin, and an accept quorum to continue")
    void theQuorumThatALeaderNeeds() {
        reply("n2", round, OWN, true);
        endRound();
        assertThat(happy()).isFalse();
        election.observe(OWN, true);
        reply("n2", round, OWN, true);
        endRound();
        assertThat(happy()).isTrue();
    }

    @Test
    @DisplayName("a leader without followers is happy while a leader with a higher ballot is happy")
    void aHappyHigherLeader() {
        reply("n2", round, HIGHER, true);
        endRound();
        assertThat(happy()).isTrue();
        reply("n2", round, HIGHER, false);
        endRound();
        assertThat(happy()).isFalse();
    }

    @Test
    @DisplayName("the number of a damaged ballot is not used, because no higher one could follow")
    void aDamagedBallot() {
        reply("n2", round, Ballot.of(Long.MAX_VALUE, 0, NodeId.of("n2")), true);
        endRound();
        assertThat(happy()).isFalse();
    }

    /** The ballot of a third node may have arrived since the last round. */
    @Test
    void aNodeThatIsAskedToLeadOutbidsItsNewestPromise() {
        reply("n2", round, OWN, true);
        reply("n3", round, OWN, true);
        reply("n4", round, OWN, true);
        endRound();
        election.observe(HIGHER, false);
        election.takeOver();
        assertThat(election.leader()).isGreaterThan(HIGHER);
    }

    /** n3 is elected while n1 is in a round. Its reply shows if that round began before or after the election. */
    @ParameterizedTest
    @CsvSource({"false, n1", "true, n3"})
    void aHigherPriorityOutbidsOnlyALeaderOfTheSameRound(boolean hasHeardOfIt, String winner) {
        startWithPriority(1);
        NodeId rival = NodeId.of("n3");
        Ballot elected = Ballot.of(HIGHER.number() + 1, 0, rival);
        reply("n4", round, HIGHER, false);
        reply("n5", round, HIGHER, false);
        if (hasHeardOfIt) {
            election.receive(rival, new HeartbeatReply(round, elected, elected, true));
        } else {
            reply("n3", round, HIGHER, false);
        }
        election.observe(elected, true);
        endRound();
        assertThat(election.leader().isOf(NodeId.of(winner))).isTrue();
    }

    @Test
    void aBidderCorrectsItsLastReplyToEachPeer() {
        NodeId peer = NodeId.of("n3");
        Ballot bid = Ballot.of(10, 0, NodeId.of("n1"));
        followTheLostLeader();
        election.receive(peer, new HeartbeatRequest(76));
        election.receive(peer, new HeartbeatRequest(77));
        List.of("n3", "n4", "n5").forEach(node -> reply(node, round, HIGHER, false));
        election.drain();
        for (int i = 0; i < T; i++) {
            election.tick();
        }
        assertThat(election.drain())
                .filteredOn(outgoing -> outgoing.message() instanceof HeartbeatReply)
                .containsExactly(new Outgoing(peer, Channel.ELECTION, new HeartbeatReply(77, bid, bid, true)));
    }

    @Test
    void aNodeFollowsABidThatCorrectsAnEarlierReply() {
        NodeId rival = NodeId.of("n3");
        Ballot bid = Ballot.of(10, 0, rival);
        followTheLostLeader();
        List.of("n3", "n4", "n5").forEach(node -> reply(node, round, HIGHER, false));
        election.receive(rival, new HeartbeatReply(round, bid, bid, true));
        endRound();
        assertThat(election.leader()).isEqualTo(bid);
        assertThat(happy()).isTrue();
    }

    /** The node with the higher priority never bids, as if it lacked a quorum. */
    @ParameterizedTest
    @CsvSource({"n3, 0, 3", "n2, 9, 1"})
    void aNodeLeavesTwoRoundsToAHigherPriorityUnlessThatIsTheUnhappyLeader(String node, long number, int rounds) {
        Ballot preferred = Ballot.of(number, 1, NodeId.of(node));
        followTheLostLeader();
        for (int i = 0; i < rounds; i++) {
            assertThat(election.leader()).isEqualTo(HIGHER);
            election.receive(NodeId.of(node), new HeartbeatReply(round, preferred, HIGHER, false));
            List.of("n4", "n5").forEach(other -> reply(other, round, HIGHER, false));
            endRound();
        }
        assertThat(election.leader()).isEqualTo(Ballot.of(10, 0, NodeId.of("n1")));
    }

    @Test
    void roundsWithoutAQuorumDoNotProlongTheWaitForAHigherPriority() {
        followTheLostLeader();
        for (int i = 0; i < 3; i++) {
            election.receive(
                    NodeId.of("n3"), new HeartbeatReply(round, Ballot.of(0, 1, NodeId.of("n3")), HIGHER, false));
            List.of("n4", "n5").forEach(other -> reply(other, round, HIGHER, false));
            endRound();
            endRound();
        }
        assertThat(election.leader()).isEqualTo(Ballot.of(10, 0, NodeId.of("n1")));
    }

    @Test
    void theFormerFirstLeaderOfAnEpochShowsItsPriority() {
        election = new BleFactory(new BleSettings(T, 7))
                .create(new ElectionSetup(NodeId.of("n1"), setup().configuration(), 1, OWN, true));
        followTheLostLeader();
        endRound();
        election.receive(NodeId.of("n2"), new HeartbeatRequest(1));
        assertThat(((HeartbeatReply) election.drain().get(0).message()).ballot().priority())
                .isEqualTo(7);
    }

    @Test
    void aLeaderDoesNotCountANodeThatFollowsAHigherBallot() {
        election.observe(OWN, true);
        reply("n2", round, HIGHER, false);
        endRound();
        assertThat(happy()).isFalse();
    }

    @Test
    void aNewlyPromisedLeaderGetsOneRoundToShowThatItWorks() {
        election.observe(HIGHER, false);
        endRound();
        assertThat(happy()).isTrue();
        endRound();
        assertThat(happy()).isFalse();
    }

    private void followTheLostLeader() {
        election.observe(HIGHER, false);
        endRound();
    }

    @Test
    void onlyASilentPeerIsAskedAgain() {
        reply("n2", round, OWN, true);
        reply("n3", round, OWN, true);
        reply("n5", round, OWN, true);
        for (int i = 1; i < T; i++) {
            election.tick();
        }
        Outgoing request = new Outgoing(NodeId.of("n4"), Channel.ELECTION, new HeartbeatRequest(round));
        assertThat(election.drain()).containsExactly(request, request, request);
    }

    @Test
    void repliesOfAnotherRoundDoNotCount() {
        election.observe(OWN, true);
        reply("n2", round - 1, OWN, true);
        endRound();
        assertThat(happy()).isFalse();
    }

    @Test
    void whatANodeSaysTwiceCountsOnce() {
        for (int i = 0; i < 5; i++) {
            reply("n2", round, OWN, false);
        }
        endRound();
        assertThat(happy()).isFalse();
        assertThat(election.leader()).isEqualTo(OWN);
    }

    @Test
    @DisplayName("the leader bids above a stuck follower's promise in the third consecutive round, not before")
    void threeRoundsInARow() {
        election.observe(OWN, true);
        for (int i = 0; i < 2; i++) {
            followersAndAStuckOne();
        }
        reply("n3", round, OWN, true);
        endRound();
        for (int i = 0; i < 2; i++) {
            followersAndAStuckOne();
            assertThat(election.leader()).isEqualTo(OWN);
        }
        followersAndAStuckOne();
        assertThat(election.leader()).isEqualTo(Ballot.of(10, 0, NodeId.of("n1")));
    }

    private void followersAndAStuckOne() {
        reply("n2", round, HIGHER, false);
        reply("n3", round, OWN, true);
        reply("n4", round, OWN, true);
        endRound();
    }
}

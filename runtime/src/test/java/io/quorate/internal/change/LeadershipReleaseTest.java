package io.quorate.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.Nodes;
import io.quorate.internal.peers.ConnectedNodes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LeadershipReleaseTest {
    private final FakeChangeContext replica = new FakeChangeContext();
    private final List<String> asked = replica.toCore;
    private final ConnectedNodes connected = new ConnectedNodes();
    private final LeadershipRelease release = new LeadershipRelease(replica.context, connected);

    private long needed = Long.MAX_VALUE;
    private boolean isUrgent = true;

    LeadershipReleaseTest() {
        replica.leader = Optional.of(FakeChangeContext.SELF);
        replica.stands("n2", 100);
        replica.stands("n3", 90);
        connected.add(Nodes.hello(Nodes.member("n2")));
        connected.add(Nodes.hello(Nodes.member("n3")));
    }

    private void ticks(int count) {
        for (int i = 0; i < count; i++) {
            List<Member> successors =
                    release.successors(voter -> replica.context.peerReports().applied(voter) >= needed);
            if (successors.isEmpty()) {
                release.stay();
            } else if (replica.leader.isPresent()) {
                release.handOver(successors, "lags", isUrgent);
            }
            release.tick();
        }
    }

    /** A voter that hangs must not keep a leader in office that cannot serve clients. */
    @Test
    void aDegradedLeaderAsksTheNextVoterIfOneDoesNotTakeOver() {
        needed = 50;
        ticks(50);
        assertThat(asked).startsWith("n2", "n3", "n2");
    }

    /** Each transfer interrupts the service, and perhaps no other voter reaches a quorum. */
    @Test
    void aDegradedLeaderAsksLessAndLessOftenIfItLeadsAgainEachTime() {
        needed = 50;
        for (int i = 0; i < 60; i++) {
            replica.leader = Optional.empty();
            ticks(50);
            replica.leader = Optional.of(FakeChangeContext.SELF);
            ticks(50);
        }
        assertThat(asked).hasSize(3);
    }

    @Test
    void aVoterWithoutAConnectionIsNotAsked() {
        connected.remove(NodeId.of("n2"));
        needed = 50;
        ticks(40);
        assertThat(asked).isNotEmpty().containsOnly("n3");
    }

    @Test
    void aDegradedLeaderAsksNoVoterThatHasNotAppliedMore() {
        needed = 95;
        ticks(40);
        assertThat(asked).isNotEmpty().containsOnly("n2");
    }

    @Test
    void aBusyLeaderAsksOnlyVotersThatGotFurtherAndOnlyWhileItIsBusy() {
        needed = 101;
        ticks(40);
        assertThat(asked).isEmpty();
        needed = 95;
        ticks(1);
        needed = Long.MAX_VALUE;
        ticks(100);
        assertThat(asked).containsExactly("n2");
    }

    @Test
    void aLeaderThatStillServesGivesTheVoterWithTheLowestRankASecond() {
        release.rankBy(voter -> voter.id().equals(NodeId.of("n3")) ? 0 : 1);
        isUrgent = false;
        needed = 50;
        ticks(100);
        assertThat(asked).containsExactly("n3");
        ticks(100);
        assertThat(asked).containsExactly("n3", "n2");
    }

    @Test
    void aLeaderThatIsClosedWaitsForItsSuccessorButNotForEver() {
        CompletableFuture<Void> left = new CompletableFuture<>();
        release.leave(left);
        ticks(10);
        assertThat(asked).containsExactly("n2");
        assertThat(left).isNotDone();
        ticks(50);
        assertThat(left).isDone();
        CompletableFuture<Void> second = new CompletableFuture<>();
        release.leave(second);
        replica.leader = Optional.of(NodeId.of("n2"));
        ticks(1);
        assertThat(second).isDone();
    }
}

package io.quorate.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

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

    LeadershipReleaseTest() {
        replica.leader = Optional.of(FakeChangeContext.SELF);
        replica.stands("n2", 100);
        replica.stands("n3", 90);
        connected.add(Nodes.hello(Nodes.member("n2")));
        connected.add(Nodes.hello(Nodes.member("n3")));
    }

    private void ticks(int count) {
        for (int i = 0; i < count; i++) {
            release.tick();
        }
    }

    /** A voter that hangs must not keep a leader in office that cannot serve clients. */
    @Test
    void aDegradedLeaderAsksTheNextVoterIfOneDoesNotTakeOver() {
        release.because("cannot serve clients", 50);
        ticks(50);
        assertThat(asked).startsWith("n2", "n3", "n2");
    }

    /** Each transfer interrupts the service, and perhaps no other voter reaches a quorum. */
    @Test
    void aDegradedLeaderAsksLessAndLessOftenIfItLeadsAgainEachTime() {
        release.because("cannot serve clients", 50);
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
        release.because("cannot serve clients", 50);
        ticks(40);
        assertThat(asked).isNotEmpty().containsOnly("n3");
    }

    @Test
    void aDegradedLeaderAsksNoVoterThatHasNotAppliedMore() {
        release.because("cannot serve clients", 95);
        ticks(40);
        assertThat(asked).isNotEmpty().containsOnly("n2");
    }

    @Test
    void aBusyLeaderAsksOnlyVotersThatGotFurtherAndOnlyWhileItIsBusy() {
        release.hangsBefore(101);
        ticks(40);
        assertThat(asked).isEmpty();
        release.hangsBefore(95);
        ticks(1);
        release.responds();
        ticks(100);
        assertThat(asked).containsExactly("n2");
    }

    @Test
    void aDegradedLeaderGivesWayAlthoughItsStateMachineResponds() {
        release.because("cannot serve clients", 95);
        release.hangsBefore(101);
        release.responds();
        ticks(1);
        assertThat(asked).containsExactly("n2");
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

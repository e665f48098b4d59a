package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change.Result;
import io.quorate.system.sim.members.TimedCounter.Add;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A dead voter's successor gets its vote as soon as it has the log. No other new node does. */
@Tag("slow")
class RepairTest {
    private static final long LOAD_MILLIS = 20_000;
    private static final long VOTE_MILLIS = 3_500;
    private static final long FAILURE_MILLIS = 40_000;

    private ChangingCluster cluster;
    private String leader;
    private String kept;
    private String leaving;

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void start(ChangingCluster started) {
        cluster = started;
        cluster.world.expectsDegraded = true;
        cluster.compact();
        leader = cluster.leader();
        kept = cluster.follower(0);
        leaving = cluster.follower(1);
    }

    private void startWithADeadVoter(Mechanism mechanism) {
        start(new ChangingCluster(mechanism.setup()));
        cluster.kill(leaving);
        cluster.join("n4", LOAD_MILLIS);
    }

    private WatchedChange replace() {
        return cluster.changeTo(leader, kept, "n4");
    }

    private void awaitLoad(String node) {
        cluster.await(node + " loads its snapshot", () -> cluster.host(node).loads > 0, 15_000);
    }

    private void awaitEarlyVote(String node) {
        awaitLoad(node);
        cluster.await(node + " votes", () -> cluster.votes(node), VOTE_MILLIS);
        assertThat(cluster.status(node).applied()).as("still loads").isZero();
        cluster.sim.runFor(1_000);
    }

    private void assertSurvivesTheDeathOf(String voter) {
        cluster.kill(voter);
        cluster.write(Add.taking(0));
    }

    @ParameterizedTest
    @EnumSource
    void aSuccessorVotesWhileItLoadsAndTheChangeEndsWhenItServes(Mechanism mechanism) {
        startWithADeadVoter(mechanism);
        WatchedChange change = replace();

        awaitEarlyVote("n4");

        assertSurvivesTheDeathOf(kept);
        cluster.await("n4 serves", () -> cluster.status("n4").canServe() || change.hasEnded(), LOAD_MILLIS);
        assertThat(cluster.status("n4").canServe()).isTrue();
        change.endsWithoutTrouble(3_000);
    }

    @ParameterizedTest
    @MethodSource(Mechanism.ALL_IF_DEEP)
    void aSuccessorVotesEarlyIfAFollowerDrivesTheChangeInABusyCluster(Mechanism mechanism) {
        startWithADeadVoter(mechanism);
        cluster.keepWriting(100, 1, Add.taking(90));
        cluster.change(kept, present -> present.withVoters(leader, kept, "n4"));

        awaitEarlyVote("n4");

        assertSurvivesTheDeathOf(kept);
    }

    @ParameterizedTest
    @EnumSource
    void aSuccessorWithTheSameNameVotesWhileItLoads(Mechanism mechanism) {
        start(new ChangingCluster(mechanism.setup()));
        cluster.kill(leaving);
        cluster.join(leaving, LOAD_MILLIS);
        WatchedChange change = cluster.change(leader, present -> present.withReplaced(leaving));

        awaitEarlyVote(leaving);

        assertSurvivesTheDeathOf(kept);
        assertThat(change.hasEnded()).isFalse();
        change.endsWithoutTrouble(LOAD_MILLIS);
    }

    @ParameterizedTest
    @EnumSource
    void theAutopilotLetsASuccessorWithTheSameNameVoteWhileItLoads(Mechanism mechanism) {
        start(ChangingCluster.withAutopilot(mechanism.setup()));
        cluster.kill(leaving);
        cluster.join(leaving, LOAD_MILLIS);

        awaitEarlyVote(leaving);

        assertSurvivesTheDeathOf(kept);
    }

    @ParameterizedTest
    @MethodSource(Mechanism.ALL_IF_DEEP)
    void aSuccessorThatFailsAtOnceGetsNoVote(Mechanism mechanism) {
        startWithADeadVoter(mechanism);
        cluster.host("n4").loadMillis = 0;
        cluster.host("n4").runsOutOfHeap = true;

        Result.Refused refused = replace().endsAs(Result.Refused.class, FAILURE_MILLIS);

        assertThat(refused.reason()).contains("n4 cannot serve", "heap");
        assertThat(refused.retry()).isFalse();
        assertThat(cluster.votes("n4")).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void aDeathAfterTheVoteIsUnknownAndARepeatedCommandIsDone(Mechanism mechanism) {
        startWithADeadVoter(mechanism);
        WatchedChange change = replace();
        awaitEarlyVote("n4");

        cluster.sim.crash("n4");

        assertThat(change.endsAs(Result.Unknown.class, FAILURE_MILLIS).reason())
                .contains("is in force, but n4 cannot serve");
        replace().endsAs(Result.Done.class, 5_000);
        assertThat(cluster.votes("n4")).isTrue();
    }

    @ParameterizedTest
    @MethodSource(Mechanism.ALL_IF_DEEP)
    void aLoadThatFailsAfterTheVoteIsUnknown(Mechanism mechanism) {
        startWithADeadVoter(mechanism);
        cluster.host("n4").runsOutOfHeap = true;
        WatchedChange change = replace();

        awaitEarlyVote("n4");

        assertThat(change.endsAs(Result.Unknown.class, LOAD_MILLIS + FAILURE_MILLIS)
                        .reason())
                .contains("is in force, but n4 cannot serve", "heap");
    }

    @ParameterizedTest
    @EnumSource
    void aCancellationAfterTheVoteIsDone(Mechanism mechanism) {
        startWithADeadVoter(mechanism);
        WatchedChange change = replace();
        awaitEarlyVote("n4");
        assertThat(change.hasEnded()).isFalse();

        change.cancel();

        change.endsAs(Result.Done.class, 1_000);
        assertThat(cluster.votes("n4")).isTrue();
    }

    @ParameterizedTest
    @MethodSource(Mechanism.ALL_IF_DEEP)
    void aPauseOfTheLeavingVoterIsNotTakenForItsDeath(Mechanism mechanism) {
        start(new ChangingCluster(mechanism.setup()));
        cluster.join("n4", LOAD_MILLIS);
        WatchedChange change = replace();
        cluster.sim.runFor(5_000);

        cluster.pause(leaving, 6_000);

        assertThat(refusalAfterADeathDuringTheLoad(change).retry()).isFalse();
    }

    @ParameterizedTest
    @MethodSource(Mechanism.ALL_IF_DEEP)
    void aNodeThatEnlargesTheQuorumGetsNoEarlyVote(Mechanism mechanism) {
        startWithADeadVoter(mechanism);

        refusalAfterADeathDuringTheLoad(cluster.changeTo("n1", "n2", "n3", "n4"));
    }

    /** Only the dead voter leaves, but three of four must then agree. */
    @ParameterizedTest
    @MethodSource(Mechanism.ALL_IF_DEEP)
    void twoSuccessorsThatEnlargeTheQuorumGetNoEarlyVote(Mechanism mechanism) {
        startWithADeadVoter(mechanism);
        cluster.join("n5");

        refusalAfterADeathDuringTheLoad(cluster.changeTo(leader, kept, "n4", "n5"));
    }

    private Result.Refused refusalAfterADeathDuringTheLoad(WatchedChange change) {
        awaitLoad("n4");
        cluster.sim.runFor(8_000);
        cluster.sim.crash("n4");
        Result.Refused refused = change.endsAs(Result.Refused.class, FAILURE_MILLIS);
        assertThat(refused.reason()).contains("n4 cannot serve");
        assertThat(cluster.votes("n4")).isFalse();
        return refused;
    }
}

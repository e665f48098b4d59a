package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.Role;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.testkit.sim.LifeSearch;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimDirectories;
import io.quorate.testkit.sim.SimRecovery;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Tests that a healthy majority serves after changes of the members, while all other nodes stay away or run under the
 * same names. {@link LifeSearch} searches for further situations of this kind.
 */
public abstract class MajorityScenarios extends ClusterScenarios {
    private static final int SECOND = 1_000;
    private static final List<String> FIRST = List.of("n1", "n2", "n3");
    private static final List<String> LATER = List.of("n4", "n5", "n6");

    private void form(long seed) {
        form(SimSetup.of(factory(), seed));
        write(5);
    }

    /** Asks a second time, when the nodes no longer trust their leader only because it is new. */
    private void keepServing(String... nodes) {
        for (int round = 0; round < 2; round++) {
            cluster.runFor(4 * SECOND);
            for (String node : nodes) {
                until(node + " to serve", () -> status(node).canServe());
                serves(node);
            }
        }
    }

    /** Each of these nodes has stored the configuration that added it, and announces its epoch to the other. */
    @SeededTest(2)
    public void votersThatWereAddedInALaterEpochHearEachOtherAfterAPartition(long seed) {
        form(seed);
        cluster.epochs().handOver(UnaryOperator.identity());
        until("the next epoch", () -> cluster.epochs().converged(FIRST, 1));
        join("n4", "n5");
        done(changeVoters(leader(), List.of("n1", "n4", "n5")));
        goOnWithout("n2", "n3");
        cluster.cut("n4", "n5");
        cluster.runFor(4 * SECOND);
        cluster.heal();
        cluster.crash("n1");
        keepServing("n4", "n5");
    }

    /** While the successor is down, the removed process answers at the address in the settings. */
    @SeededTest(2)
    public void aSuccessorRestartsWhileTheRemovedProcessRuns(long seed) {
        form(seed);
        done(changeVoters(leader(), List.of("n1", "n2")));
        join("n3");
        cluster.runFor(2 * SECOND);
        assertThat(done(changeVoters(leader(), FIRST)).voters())
                .contains(cluster.epochs().member("n3"));
        cluster.crash("n3");
        cluster.runFor(3 * SECOND);
        cluster.restart("n3");
        keepServing("n3");
    }

    /** The leader cannot decide its newest configuration without the voter, which does not know it as a member. */
    @SeededTest(2)
    public void aReturningVoterTakesTheSnapshotOfALeaderThatItDoesNotKnow(long seed) {
        form(SimSetup.of(factory(), seed).withLater(2).withSnapshots(SHORT_LOG, TransferSettings.DEFAULT));
        settle();
        cluster.crash("n2");
        cluster.runFor(4 * SECOND);
        done(changeVoters(leader(), List.of("n2", "n3", "n4")));
        cluster.switchOff("n1");
        write(60);
        done(replica("n4").transferLeadership(NodeId.of("n4")));
        cluster.crash("n3");
        replica("n4").addLearner(NodeId.of("n5"), false);
        cluster.runFor(3 * SECOND);
        cluster.restart("n2");
        keepServing("n2", "n4");
    }

    @SeededTest(4)
    public void aChangeThatNeedsAVoterWhichHasJustDiedIsRefused(long seed) {
        form(seed);
        settle();
        String leader = leader();
        List<String> others = cluster.others(leader);
        cluster.crash(others.get(0));
        cluster.runFor(seed % 2 == 0 ? 2 * SECOND : 0);
        String asked = seed % 4 < 2 ? leader : others.get(1);
        assertThat(refusal(changeVoters(asked, List.of(leader, others.get(0))))).contains("cannot reach");
        keepServing(leader, others.get(1));
    }

    /** The successor is a member, but is down before it hears of that. Meanwhile, the former process returns. */
    @SeededTest(2)
    public void aFormerProcessDoesNotBlockItsReplacement(long seed) {
        form(seed);
        String leader = leader();
        String name = follower();
        cluster.isolate(name);
        join(name);
        Member successor = cluster.epochs().member(name);
        Change first = reconfigure(leader, now -> now.withReplaced(name));
        for (int i = 0; i < TIMEOUT && !current(leader).members().contains(successor); i++) {
            cluster.runFor(1);
        }
        cluster.crash(name);
        cluster.heal();
        cluster.runFor(15 * SECOND);
        cluster.restart(name);
        assertThat(done(first).voters()).contains(successor);
        keepServing(name);
    }

    @SeededTest(1)
    public void aNameUnderWhichTwoNewNodesWaitIsRefusedWithBothAddresses(long seed) {
        form(seed);
        join("n4");
        cluster.join("n4");
        settle();
        assertThat(refusal(replica(leader()).addLearner(NodeId.of("n4"), true)))
                .contains("n4:7400", cluster.epochs().member("n4").address(), "stop all but");
        cluster.crash("n4");
        assertThat(done(replica(leader()).addLearner(NodeId.of("n4"), true)).learners())
                .extracting(Member::address)
                .containsExactly("n4:7400");
    }

    /** No running node knows that the change is decided. With an even seed, only the moved voter has its entry. */
    @SeededTest(4)
    public void aNewAddressSurvivesACrashOfAllNodes(long seed) {
        form(seed);
        settle();
        String leader = leader();
        String moved = cluster.others(leader).get(0);
        String third = cluster.others(leader).get(1);
        directories().move(moved, "elsewhere");
        cluster.runFor(6 * SECOND);
        if (seed % 2 == 0) {
            cluster.crash(third);
        }
        Change change = replica(leader).updateAddress(NodeId.of(moved), "elsewhere:7400");
        for (int i = 0; i < TIMEOUT && !change.result().toCompletableFuture().isDone(); i++) {
            cluster.runFor(1);
        }
        done(change);
        cluster.names().forEach(cluster::crash);
        List.of(moved, third).forEach(cluster::restart);
        keepServing(moved, third);
    }

    private void leaveTheFirstMachines(long seed) {
        form(seed);
        join(LATER.toArray(String[]::new));
        done(changeVoters(leader(), LATER));
        FIRST.forEach(cluster::crash);
        cluster.runFor(25 * SECOND);
    }

    @SeededTest(4)
    public void theFirstMachinesReturnEmptyAndFormNoSecondCluster(long seed) {
        leaveTheFirstMachines(seed);
        cluster.runFor(seed * 130);
        FIRST.forEach(directories()::delete);
        cluster.runFor(8 * SECOND);
        assertThat(FIRST)
                .allSatisfy(node -> assertThat(status(node).health().detail()).startsWith("waits to become a member"));
        assertThat(LATER).allMatch(node -> status(node).health().equals(Health.SERVING));
        done(replica(leader()).addLearner(NodeId.of("n1"), true));
        keepServing("n1");
    }

    @SeededTest(1)
    public void aSecondClusterThatHasFormedBehindAPartitionIsReportedByBoth(long seed) {
        leaveTheFirstMachines(seed);
        directories().loseData();
        directories().separate("n1", List.of("n2", "n3"));
        FIRST.forEach(directories()::delete);
        until(
                "a second leader",
                () -> FIRST.stream().anyMatch(node -> status(node).role() == Role.LEADER));
        cluster.heal();
        cluster.runFor(7 * SECOND);
        assertThat(cluster.names())
                .allSatisfy(node ->
                        assertThat(status(node).health().detail()).contains("another cluster with the name sim"));
        FIRST.forEach(cluster::crash);
        until("the report to end", () -> status("n4").health().equals(Health.SERVING));
    }

    /** The members cannot dial these machines, because their names stand for the members themselves. */
    @SeededTest(1)
    public void aSecondClusterUnderTheNamesOfThePresentMembersIsReported(long seed) {
        form(seed);
        for (String node : FIRST) {
            directories().move(node, node + "-new");
            until("another leader", () -> !leader().equals(node));
            done(replica(leader()).updateAddress(NodeId.of(node), node + "-new:7400"));
        }
        directories().loseData();
        SimDirectories.Image empty =
                new SimCluster(SimSetup.of(factory(), seed + 1)).directories().image("n1");
        directories().startCopy("n1", empty, Map.of("n1", "n1"));
        until("a report", () -> status("n2").health().detail().contains("another cluster with the name sim"));
    }

    /** Follows the advice, too. */
    @SeededTest(1)
    public void oneOfTwoVotersCannotBeReplacedAndTheAdviceIsARecovery(long seed) {
        form(SimSetup.of(factory(), seed).withNodes(2));
        write(5);
        cluster.crash("n2");
        cluster.join("n2");
        cluster.runFor(4 * SECOND);
        Change.Result result = result(reconfigure("n1", now -> now.withReplaced("n2")));
        assertThat(result).isInstanceOfSatisfying(Change.Result.Refused.class, refused -> {
            assertThat(refused.reason()).contains("quorate recover");
            assertThat(refused.retry()).isFalse();
        });
        assertThat(status("n2").health().detail()).contains("quorate recover");
        cluster.names().forEach(cluster::crash);
        SimRecovery.of(cluster, List.of("n1"));
        serves("n1");
        join("n2");
        done(changeVoters("n1", List.of("n1", "n2")));
        keepServing("n1", "n2");
    }
}

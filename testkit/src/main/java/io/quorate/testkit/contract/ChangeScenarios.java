package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change;
import io.quorate.api.Change.Progress.Step;
import io.quorate.api.Change.Result;
import io.quorate.api.Configuration;
import io.quorate.api.Consistency;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.spi.Ballot;
import io.quorate.spi.ReconfigurationPolicy.Donors;
import io.quorate.spi.support.Ticks;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests changes of the members on whole replicas in the simulator. Its oracles check every step. The test of a protocol extends this class and provides the factory of its cores.
 */
public abstract class ChangeScenarios extends ClusterScenarios {
    private static final int SECOND = 1_000;

    private void form(long seed) {
        form(SimSetup.of(factory(), seed));
        write(20);
    }

    private static List<String> ids(Configuration configuration) {
        return configuration.voterIds().stream().map(NodeId::text).toList();
    }

    /** A learner receives the log, but is no voter before its promotion. */
    @SeededTest(3)
    public void aNodeThatWaitsIsMadeALearnerAndThenAVoter(long seed) {
        form(seed);
        join("n4");
        Configuration learns = done(replica(follower()).addLearner(NodeId.of("n4"), true));
        assertThat(learns.learners()).extracting(member -> member.id().text()).containsExactly("n4");
        write(10);
        until("agreement", cluster::converged);
        Configuration votes = done(reconfigure(leader(), now -> now.withVoters("n1", "n2", "n3", "n4")));
        assertThat(ids(votes)).containsExactly("n1", "n2", "n3", "n4");
        goOnWithout();
    }

    /**
     * The node was added after its epoch had begun, so the beginning of its log does not name it. It neither reports
     * that it was removed, nor that it serves clients before it has the entries of the others.
     */
    @SeededTest(5)
    public void aNewNodeReportsItsProgress(long seed) {
        form(SimSetup.of(factory(), seed).withNodes(4).withDonors(Donors.LEADER));
        done(changeVoters(leader(), cluster.others(follower())));
        write(200);
        join("n5");
        long last = status(leader()).decided();
        List<ReplicaStatus> reports = new ArrayList<>();
        replica("n5").onChange(reports::add);
        done(replica(leader()).addLearner(NodeId.of("n5"), true));
        until("n5 to serve", () -> status("n5").canServe());
        assertThat(reports).noneMatch(report -> report.health().state() == State.REMOVED);
        assertThat(reports).noneMatch(report -> report.canServe() && report.applied() < last);
    }

    /** The result of the change is there before the new node hears of it, and a cut-off voter still denies it. */
    @SeededTest(3)
    public void aNewLearnerServesRequestsThatFollowTheChangeAtOnce(long seed) {
        form(seed);
        join("n4");
        String leader = leader();
        String unaware = follower();
        List<String> deciding = cluster.others(unaware, "n4");
        deciding.forEach(voter -> cluster.cut(voter, unaware));
        Change change = replica(leader).addLearner(NodeId.of("n4"), false);
        replica(leader).onChange(status -> {
            if (!current(leader).learners().isEmpty()
                    && !change.result().toCompletableFuture().isDone()) {
                deciding.forEach(voter -> cluster.cutOneWay(voter, "n4"));
            }
        });
        done(change);
        List<Operation> early = List.of(cluster.propose("n4", command()), cluster.read("n4"));
        CompletableFuture<Outcome<Integer>> local = replica("n4").read(ledger -> 1, Consistency.LOCAL);
        cluster.runFor(SECOND / 2);
        assertThat(status("n4").health().state()).isEqualTo(State.WAITING_FOR_MEMBERS);
        cluster.heal();
        until(
                "outcomes",
                () -> local.isDone()
                        && early.stream().allMatch(one -> one.outcome().isPresent()));
        assertThat(early).allMatch(Operation::isDecided);
        assertThat(local.join()).isInstanceOf(Outcome.Decided.class);
    }

    /** A node that waits to join drops requests once the voters confirm that it is no member. */
    @SeededTest(2)
    public void aNodeThatWaitsDropsRequestsOnceTheVotersConfirmThatItIsNoMember(long seed) {
        form(seed);
        join("n4");
        List<Operation> requests = List.of(cluster.propose("n4", command()), cluster.read("n4"));
        cluster.runFor(SECOND * 6 / 10);
        assertThat(requests)
                .allSatisfy(one ->
                        assertThat(one.outcome().orElseThrow().toString()).contains("Dropped", "n4 is no member"));
    }

    /** The disk of the new node keeps up, but it is never idle, because clients write without a pause. */
    @SeededTest(3)
    public void aNodeWithABusyDiskIsMadeAVoter(long seed) {
        form(seed);
        join("n4");
        cluster.begin(new Fault(0, Fault.Kind.SLOW_DISK, TIMEOUT, List.of("n4"), 100));
        long begin = cluster.nowMillis();
        for (int i = 0; i < TIMEOUT; i++) {
            cluster.at(begin + i, () -> cluster.leader().ifPresent(leader -> cluster.propose(leader, command())));
        }
        Configuration votes = done(reconfigure(leader(), now -> now.withVoters("n1", "n2", "n3", "n4")));
        assertThat(ids(votes)).containsExactly("n1", "n2", "n3", "n4");
        // One write in fifty takes up to four seconds, and two of these can fall into one change.
        assertThat(cluster.nowMillis() - begin).isLessThan(9 * SECOND);
    }

    /** Fault 37: a machine is lost. A new machine replaces it, with a new name. */
    @SeededTest(3)
    public void aDeadNodeIsReplacedByAFreshOne(long seed) {
        form(seed);
        String dead = follower();
        cluster.crash(dead);
        write(10);
        join("n4");
        List<String> next = cluster.others(dead);
        assertThat(ids(done(changeVoters(leader(), next)))).isEqualTo(next);
        goOnWithout(dead);
    }

    /** Fault 42: a node returns with its old name and an empty directory. */
    @SeededTest(2)
    public void aNodeThatLostItsDirectoryIsLeftOutAndMadeAMemberAgain(long seed) {
        form(seed);
        String lost = follower();
        cluster.crash(lost);
        join(lost);
        done(changeVoters(leader(), cluster.others(lost)));
        Configuration reached = done(changeVoters(leader(), List.of("n1", "n2", "n3")));
        assertThat(reached.member(NodeId.of(lost)).orElseThrow().isKnown()).isTrue();
        goOnWithout();
    }

    /**
     * After a restart of all nodes, no node knows the decided index. The next change waits for it and is not refused.
     */
    @SeededTest(2)
    public void aChangeIsTakenRightAfterARestartOfAllNodes(long seed) {
        form(seed);
        join("n4");
        done(replica(follower()).addLearner(NodeId.of("n4"), true));
        for (List<String> voters : List.of(List.of("n1", "n2", "n3", "n4"), List.of("n1", "n2", "n3"))) {
            Optional<Configuration> newest = status(leader()).configuration();
            cluster.names().forEach(cluster::crash);
            cluster.names().forEach(cluster::restart);
            // The log of n1 may lack the end, if the others decided it.
            until(
                    "a start",
                    () -> cluster.replicaStatus("n1").stream()
                            .anyMatch(status -> status.configuration().equals(newest)));
            assertThat(ids(done(changeVoters("n1", voters)))).isEqualTo(voters);
        }
        goOnWithout("n4");
    }

    /** The change removes the leader itself. */
    @SeededTest(3)
    public void theLeaderIsLeftOut(long seed) {
        form(seed);
        String leader = leader();
        done(changeVoters(leader, cluster.others(leader)));
        goOnWithout(leader);
    }

    /** The cluster grows from 3 to 5 members and shrinks to 3 again. None of the first three members remains. */
    @SeededTest(2)
    public void threeBecomeFiveAndThenTheOtherThree(long seed) {
        form(seed);
        join("n4", "n5");
        Configuration five = done(reconfigure(follower(), now -> now.withVoters("n1", "n2", "n3", "n4", "n5")));
        assertThat(five.voters()).hasSize(5);
        write(10);
        join("n6");
        Configuration three = done(reconfigure(leader(), now -> now.withVoters("n4", "n5", "n6")));
        assertThat(ids(three)).containsExactly("n4", "n5", "n6");
        goOnWithout("n1", "n2", "n3");
    }

    /**
     * Two operators change the same configuration. One change succeeds and the other is refused, so no change is
     * overwritten.
     */
    @SeededTest(5)
    public void ofTwoOperatorsOneWins(long seed) {
        form(seed);
        String one = leader();
        String other = follower();
        Change first = reconfigure(one, now -> now.withVoters("n1", "n2"));
        Change second = reconfigure(other, now -> now.withVoters("n2", "n3"));
        long won = List.of(result(first), result(second)).stream()
                .filter(Result.Done.class::isInstance)
                .count();
        assertThat(won).isEqualTo(1);
        write(5);
        until("no joint configuration", () -> !current(leader()).isJoint());
    }

    /** The cluster leaves the joint configuration, even if the replica that began the change is down. */
    @SeededTest(3)
    public void whoAskedDiesHalfWay(long seed) {
        form(seed);
        join("n4");
        String asked = follower();
        Change change = reconfigure(asked, now -> now.withVoters("n1", "n2", "n3", "n4"));
        cluster.runUntil(() -> change.progress().step() == Step.JOINT, TIMEOUT);
        cluster.crash(asked);
        write(10);
        until("no joint configuration", () -> !current(leader()).isJoint());
        cluster.restart(asked);
        goOnWithout();
    }

    /** The change names the nodes that it waits for, and completes when they return. */
    @SeededTest(3)
    public void aChangeWaitsForAQuorumOfTheNextVotersThatIsLostHalfWay(long seed) {
        form(seed);
        join("n4", "n5");
        String asked = leader();
        Change change = reconfigure(asked, now -> now.withVoters(asked, "n4", "n5"));
        until("the end of the step CATCHING_UP", () -> change.progress().step().compareTo(Step.CATCHING_UP) > 0);
        cluster.crash("n4");
        cluster.crash("n5");
        cluster.runFor(10_000);
        assertThat(change.result().toCompletableFuture().isDone()).isFalse();
        assertThat(change.progress().detail()).as("the nodes that it waits for").contains("n4", "n5");
        cluster.restart("n4");
        cluster.restart("n5");
        done(change);
        write(10);
    }

    /** An operator has no command that cancels a change. The refusal names what works instead. */
    @SeededTest(3)
    public void aChangeThatWaitsForANewNodeEndsWhenAnotherReplicaRemovesTheNode(long seed) {
        form(seed);
        join("n4");
        String asked = leader();
        String other = follower();
        Change change = reconfigure(asked, now -> now.withVoters("n1", "n2", "n3", "n4"));
        until("the next step", () -> change.progress().step() == Step.CATCHING_UP);
        cluster.crash("n4");
        assertThat(refusal(replica(asked).removeLearner(NodeId.of("n4"))))
                .startsWith("this replica drives another change")
                .endsWith("; wait until it ends, or ask another replica");
        until("n4 to be a learner", () -> change.progress().detail().contains("n4 is"));
        done(replica(other).removeLearner(NodeId.of("n4")));
        assertThat(refusal(change)).contains("n4 was removed by another change");
        goOnWithout("n4");
    }

    /** A change needs a quorum of the old voters, too. It stops without them and continues when they return. */
    @SeededTest(3)
    public void aChangeWaitsForAQuorumOfTheVotersBeforeThatIsLostHalfWay(long seed) {
        form(seed);
        join("n4", "n5");
        String asked = leader();
        List<String> others = cluster.others(asked, "n4", "n5");
        Change change = reconfigure(asked, now -> now.withVoters(asked, "n4", "n5"));
        until("learners", () -> change.progress().step() == Step.CATCHING_UP);
        others.forEach(cluster::crash);
        cluster.runFor(3_000);
        assertThat(change.result().toCompletableFuture().isDone()).isFalse();
        others.forEach(cluster::restart);
        result(change);
        write(10);
        until("no joint configuration", () -> !current(leader()).isJoint());
    }

    /** A change that cannot begin is refused with a reason, and the configuration stays the same. */
    @Test
    public void whoDoesNotWaitCannotBeAdded() {
        form(1);
        assertThat(refusal(replica(leader()).addLearner(NodeId.of("n9"), true)))
                .contains("no node named n9 waits to join");
        assertThat(current(leader()).id()).isZero();
    }

    /**
     * A wrong new address could cause a split brain. The change is refused if another member, a stranger or no node
     * listens there.
     */
    @Test
    public void theAddressOfSomebodyElseIsRefused() {
        form(1);
        join("n4");
        NodeId moved = NodeId.of(follower());
        for (String stranger : List.of("n4", leader(), "n9")) {
            assertThat(refusal(replica(leader()).updateAddress(moved, stranger + ":7400")))
                    .contains(moved.text(), stranger + ":7400");
        }
        assertThat(current(leader()).id()).isZero();
        goOnWithout("n4");
    }

    /**
     * The snapshot takes longer than the timeout for a silent learner. The log keeps no entries for the learner
     * meanwhile.
     */
    @SeededTest(2)
    public void aLearnerToWhichALargeSnapshotComesSlowlyIsWaitedFor(long seed) {
        form(SimSetup.of(factory(), seed)
                .withSnapshots(
                        SHORT_LOG, new TransferSettings(4 << 10, 8 << 10, 1 << 20, 1 << 30, 60 * SECOND / Ticks.MILLIS))
                .withDonors(Donors.LEADER)
                .withBallast(2 << 20));
        write(100);
        until("a snapshot", () -> status(leader()).base() > 0);
        cluster.traffic().limit(50 << 10);
        join("n4");
        String leader = leader();
        Change change = replica(leader).addLearner(NodeId.of("n4"), true);
        until("received bytes", () -> change.progress().detail().contains("n4 fetches a snapshot: "));
        cluster.runFor(35 * SECOND);
        assertThat(change.progress().detail()).contains("n4 fetches a snapshot: ", " of 2048 KiB");
        done(change);
        assertThat(cluster.leader()).contains(leader);
        goOnWithout();
    }

    /** Any replica accepts the request: the leader, the next leader, and a replica that is not involved. */
    @SeededTest(3)
    public void leadershipIsHandedOverWhoeverIsAsked(long seed) {
        form(seed);
        for (int asked = 0; asked < 3; asked++) {
            String to = follower();
            List<String> nodes =
                    List.of(leader(), to, cluster.others(leader(), to).get(0));
            done(replica(nodes.get(asked)).transferLeadership(NodeId.of(to)));
            assertThat(cluster.leader()).contains(to);
        }
        goOnWithout();
    }

    /**
     * An operator repeats a command on another replica. It is done only if the first command is done. Until then, its
     * entry can disappear from the log.
     */
    @SeededTest(3)
    public void aRepeatedCommandIsNotDoneBeforeItsEntryIsDecided(long seed) {
        form(seed);
        String leader = leader();
        String asked = follower();
        long before = status(leader).last();
        cluster.others(leader).forEach(other -> cluster.cutOneWay(leader, other));
        UnaryOperator<Configuration> request = now -> now.withMetadata(Map.of("zone", "a"));
        reconfigure(asked, request);
        until("an entry in the log of " + leader, () -> status(leader).last() > before);
        Change repeated = reconfigure(leader, request);
        until("another leader", () -> !cluster.leader().equals(Optional.of(leader)));
        assertThat(repeated.result().toCompletableFuture().getNow(new Result.Unknown("not ended")))
                .as("nothing is decided")
                .isInstanceOf(Result.Unknown.class);
        cluster.heal();
        result(repeated);
        goOnWithout();
    }

    /** A replica that has missed a change must not say that the earlier configuration is in force. */
    @SeededTest(3)
    public void anOutdatedConfigurationIsNotConfirmed(long seed) {
        form(seed);
        String late = follower();
        cluster.others(late).forEach(other -> cluster.cutOneWay(other, late));
        done(reconfigure(leader(), now -> now.withMetadata(Map.of("zone", "a"))));
        Change outdated = reconfigure(late, now -> now);
        cluster.runFor(SECOND);
        cluster.heal();
        assertThat(result(outdated)).isNotInstanceOf(Result.Done.class);
        done(reconfigure(late, now -> now));
        goOnWithout();
    }

    /**
     * A leader is replaced, but does not hear of it for a while. It must not say that its configuration is in force,
     * because a newer leader has changed it.
     */
    @SeededTest(8)
    public void aReplacedLeaderDoesNotConfirmItsConfiguration(long seed) {
        form(seed);
        settle();
        String old = leader();
        String next = cluster.others(old).get(0);
        replica(cluster.others(old, next).get(0)).transferLeadership(NodeId.of(next));
        for (int i = 0; i < SECOND && round(next).compareTo(round(old)) <= 0; i++) {
            cluster.runFor(1);
        }
        cluster.others(old).forEach(other -> cluster.cutOneWay(other, old));
        until(next + " leads", () -> cluster.leader().equals(Optional.of(next)));
        done(reconfigure(next, now -> now.withMetadata(Map.of("zone", "a"))));
        Change outdated = reconfigure(old, now -> now);
        cluster.runFor(SECOND);
        cluster.heal();
        assertThat(result(outdated)).isNotInstanceOf(Result.Done.class);
        goOnWithout();
    }

    private Ballot round(String node) {
        return cluster.status(node).orElseThrow().round();
    }

    /**
     * The only new voter that runs has the next configuration. A command that is repeated there must wait for a quorum
     * of the new voters. Until then, the old voters may have the only copies of entries.
     */
    @Test
    public void aRepeatedCommandIsNotDoneBeforeAQuorumOfTheNextVotersHasTheLog() {
        form(1);
        join("n4", "n5", "n6");
        UnaryOperator<Configuration> request = now -> now.withVoters("n4", "n5", "n6");
        Change change = reconfigure(leader(), request);
        until("the end of the step CATCHING_UP", () -> change.progress().step().compareTo(Step.CATCHING_UP) > 0);
        cluster.crash("n5");
        cluster.crash("n6");
        cluster.runFor(5_000);
        Change repeated = reconfigure("n4", request);
        cluster.runFor(1_000);
        assertThat(repeated.result().toCompletableFuture().getNow(new Result.Unknown("not ended")))
                .isNotInstanceOf(Result.Done.class);
        cluster.restart("n5");
        cluster.restart("n6");
        done(change);
        result(repeated);
        goOnWithout("n1", "n2", "n3");
    }

    /** No replica could read such a configuration, so it must not reach the log. */
    @Test
    public void aConfigurationThatIsTooLargeIsRefused() {
        form(1);
        Map<String, String> many =
                IntStream.range(0, 1_500).mapToObj(i -> "key" + i).collect(Collectors.toMap(key -> key, key -> ""));
        for (String node : List.of(leader(), follower())) {
            for (Map<String, String> text : List.of(many, Map.of("text", "x".repeat(70_000)))) {
                refusal(reconfigure(node, now -> now.withMetadata(text)));
            }
        }
        goOnWithout();
    }

    /** The leader is not asked, so the refusal is certain. */
    @Test
    public void leadershipIsNotHandedToADeadVoter() {
        form(1);
        String dead = follower();
        String leader = leader();
        cluster.crash(dead);
        Change change = replica(leader).transferLeadership(NodeId.of(dead));
        cluster.runFor(4 * SECOND);
        assertThat(change.result().toCompletableFuture().getNow(null))
                .isInstanceOf(Result.Refused.class)
                .asString()
                .contains("Start " + dead, "retry=true");
        assertThat(cluster.leader()).contains(leader);
        cluster.restart(dead);
        done(replica(leader).transferLeadership(NodeId.of(dead)));
        goOnWithout();
    }
}

package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.spi.support.Ticks;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the removal of nodes on whole replicas in the simulator, as removed nodes and callers see it. The test of a
 * protocol extends this class and provides the factory of its cores.
 */
public abstract class DepartureScenarios extends ClusterScenarios {
    /** Enough for an answer of the node itself, but not for a deadline. */
    private static final int SOON = 100;
    /** Longer than the members remember a removed node. */
    private static final int LONG_AFTER = 25_000;
    /** The deadline of a client: longer than a node is removed in these tests. */
    private static final int WAITS_FOR_TICKS = Ticks.ofMillis(10 * LONG_AFTER);

    private static final NodeId LEARNER = NodeId.of("n4");
    /** The number of seeds with a replaced learner. About one in 20 reveals commands that do not name their directory. */
    private static final int NAMESAKES = 25;

    private void form(long seed) {
        form(SimSetup.of(factory(), seed));
        write(20);
    }

    private Change leaveOut(String asked, String node) {
        return changeVoters(asked, cluster.others(node));
    }

    private void knowsThatItIsLeftOut(String node) {
        until(
                node + " to know that it is left out",
                () -> status(node).health().detail().contains("removed from the cluster"));
    }

    /** Clients must not wait until their deadline. */
    private void refusesReadsAtOnce(String node) {
        Operation read = cluster.read(node);
        cluster.runFor(SOON);
        assertThat(read.outcome()).get().asString().contains("Dropped", "removed from the cluster");
    }

    /** The node was down during its removal, and the members have forgotten it. */
    @SeededTest(3)
    public void whoReturnsLongAfterIsToldThatItIsNoMember(long seed) {
        form(seed);
        String gone = follower();
        cluster.crash(gone);
        write(10);
        done(leaveOut(leader(), gone));
        cluster.runFor(LONG_AFTER);
        write(10);
        cluster.restart(gone);
        knowsThatItIsLeftOut(gone);
        refusesReadsAtOnce(gone);
        assertThat(refusal(replica(gone).addLearner(NodeId.of("n4"), false)))
                .contains(gone + " is not a member; ask one of");
        write(10);
    }

    /**
     * The removed node keeps running, and the members forget it. Later epochs begin without the node, and the last
     * one includes it again.
     */
    @SeededTest(3)
    public void whoWasLeftOutAndStaysUpTakesPartWhenItIsNamedAgain(long seed) {
        form(seed);
        String gone = follower();
        List<String> others = cluster.others(gone);
        done(leaveOut(leader(), gone));
        cluster.runFor(LONG_AFTER);
        done(reconfigure(leader(), now -> now.withVoters(leader()).retaining(true)));
        done(changeVoters(leader(), others));
        write(10);
        cluster.runFor(LONG_AFTER);
        done(changeVoters(leader(), cluster.names()));
        allAgree();
        assertThat(status(gone).health().detail()).isEmpty();
    }

    /**
     * The removed node never received the results of its requests, although they were applied. It repeats the
     * requests when it is a member again.
     */
    @SeededTest(6)
    public void whatWasAppliedOfOneThatWasAwayIsNotAppliedAgain(long seed) {
        form(SimSetup.of(factory(), seed).withDeadline(WAITS_FOR_TICKS));
        write(20);
        String gone = follower();
        List<String> others = cluster.others(gone);
        others.forEach(other -> cluster.cutOneWay(other, gone));
        List<Operation> unheard = List.of(cluster.propose(gone, command()), cluster.propose(gone, command()));
        cluster.runFor(100);
        done(leaveOut(leader(), gone));
        cluster.runFor(LONG_AFTER);
        Change back = changeVoters(leader(), cluster.names());
        cluster.runFor(2_000);
        assertThat(unheard).noneMatch(one -> one.outcome().isPresent());
        cluster.heal();
        done(back);
        until("outcomes", () -> unheard.stream().allMatch(one -> one.outcome().isPresent()));
        allAgree();
    }

    /**
     * A node asks for its own removal. It is cut off before it receives the result, and stays cut off for a long
     * time.
     */
    @SeededTest(6)
    public void whoAskedToBeLeftOutLearnsTheOutcomeHoweverLate(long seed) {
        form(seed);
        String caller = follower();
        List<String> others = cluster.others(caller);
        Change change = leaveOut(caller, caller);
        // The leader has the request by now. The seed decides how far the change has come.
        cluster.runFor(seed);
        others.forEach(other -> cluster.cut(caller, other));
        boolean begun = cluster.runUntil(
                () -> others.stream().allMatch(other -> current(other).voters().size() == 2), 5_000);
        cluster.runFor(LONG_AFTER);
        cluster.heal();
        if (begun) {
            assertThat(done(change).voters()).hasSize(2);
            knowsThatItIsLeftOut(caller);
        } else {
            until("an end", () -> change.result().toCompletableFuture().isDone());
        }
        cluster.switchOff(caller);
        write(10);
    }

    /** After some time, the members send nothing to a node that was removed and switched off. */
    @SeededTest(2)
    public void whoWasLeftOutIsForgottenByTheOthers(long seed) {
        form(seed);
        String gone = follower();
        done(leaveOut(leader(), gone));
        cluster.switchOff(gone);
        cluster.runFor(LONG_AFTER);
        long before = cluster.traffic().unreachable();
        cluster.runFor(LONG_AFTER);
        assertThat(cluster.traffic().unreachable()).isEqualTo(before);
    }

    /** Fault 42: a node returns with its old name and an empty directory. One call replaces the old member. */
    @SeededTest(3)
    public void aNodeThatLostItsDirectoryIsReplacedByOneCall(long seed) {
        form(seed);
        String lost = follower();
        Member before = current(leader()).member(NodeId.of(lost)).orElseThrow();
        cluster.crash(lost);
        join(lost);
        cluster.runFor(4_000);
        Configuration reached = done(reconfigure(leader(), now -> now.withReplaced(lost)));
        assertThat(reached.voters()).hasSize(3);
        assertThat(reached.member(NodeId.of(lost)).orElseThrow().incarnation()).isNotEqualTo(before.incarnation());
        allAgree();
    }

    /**
     * The last commands of a learner are late. Meanwhile, a node with an empty directory takes its place under the same
     * name. The late commands must not be applied twice, and must not keep the new node's commands from being applied.
     */
    @Test
    public void lateCommandsOfAReplacedNodeDoNotCountForItsSuccessor() {
        for (long seed = 1; seed <= NAMESAKES; seed++) {
            form(SimSetup.of(factory(), seed).withLater(1));
            write(5);
            until(LEARNER + " to wait", () -> !status(leader()).waiting().isEmpty());
            done(replica(leader()).addLearner(LEARNER, true));
            cluster.cutOneWay(leader(), LEARNER.text());
            cluster.begin(new Fault(0, Fault.Kind.REORDERING, 1_400, List.of(), 100));
            for (int i = 0; i < 60; i++) {
                cluster.propose(LEARNER.text(), command());
                cluster.runFor(20);
            }
            cluster.crash(LEARNER.text());
            cluster.heal();
            replaceLearner();
            serves(LEARNER.text());
            cluster.checkHistory();
        }
    }

    /** Replaces the learner. Late commands can get into the log after the change, while it is not decided yet. */
    private void replaceLearner() {
        done(replica(leader()).removeLearner(LEARNER));
        cluster.join(LEARNER.text());
        until(LEARNER + " to wait", () -> !status(leader()).waiting().isEmpty());
        String leader = leader();
        long before = cluster.status(leader).orElseThrow().last();
        Change change = replica(leader).addLearner(LEARNER, false);
        until("the change", () -> cluster.status(leader).orElseThrow().last() > before);
        cluster.others(leader, LEARNER.text()).forEach(other -> cluster.cut(leader, other));
        cluster.runFor(700);
        cluster.heal();
        result(change);
        cluster.runFor(3_000);
    }

    /**
     * A node was down while the others changed. Now the cluster needs it. The node knows the name of a member, but only a
     * former process with this name answers there. The member itself has another address.
     */
    @SeededTest(2)
    public void aFormerProcessDoesNotHideAMemberWithItsName(long seed) {
        form(SimSetup.of(factory(), seed).withNodes(4));
        String away = follower();
        List<String> others = cluster.others(away);
        String replaced = others.get(0);
        cluster.crash(away);
        done(changeVoters(leader(), cluster.others(replaced)));
        join(replaced, "n5");
        done(changeVoters(leader(), List.of(away, replaced, "n5")));
        others.subList(1, 3).forEach(cluster::switchOff);
        cluster.crash("n5");
        cluster.restart(away);
        until(away + " takes part", () -> cluster.epochs().epoch(away) >= 0);
        serves(away);
        serves(replaced);
    }
}

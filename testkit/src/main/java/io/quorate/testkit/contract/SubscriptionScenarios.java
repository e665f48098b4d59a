package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Session;
import io.quorate.api.Subscriber;
import io.quorate.api.Subscription;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/**
 * Tests clients that follow the state of a replica, in the simulator. The test of a protocol extends this class and
 * provides the factory of its cores.
 */
public abstract class SubscriptionScenarios extends ClusterScenarios {
    /** A subscriber that the test can let fail. */
    private static final class Copy implements Subscriber {
        final List<Long> indexes = new ArrayList<>();
        boolean fails = true;
        boolean hasFailed;
        long behind;

        @Override
        public void applied(long index, Command<?, ?> command) {
            fail();
            indexes.add(index);
        }

        @Override
        public void behind(long index) {
            fail();
            behind = index;
        }

        private void fail() {
            if (fails) {
                hasFailed = true;
                throw new IllegalStateException("the database of this subscriber does not answer");
            }
        }
    }

    /** Waits on a node until its state contains a number of commands. */
    private CompletableFuture<Long> count(String node, long min) {
        return replica(node).await(ledger -> Optional.of(ledger.view().count()).filter(count -> count >= min));
    }

    /**
     * The node never applies these commands itself, because the logs of the other nodes do not contain them any more.
     */
    @Test
    void anAnswerArrivesWithASnapshot() {
        form(SimSetup.of(factory(), 1).withSnapshots(SHORT_LOG, TransferSettings.DEFAULT));
        String late = follower();
        write(5);
        until("agreement", cluster::converged);
        cluster.isolate(late);
        CompletableFuture<Long> answer = count(late, 50);
        write(100);
        until("a short log", () -> status(leader()).base() > 80);
        assertThat(answer).isNotDone();
        cluster.heal();
        until("an answer", answer::isDone);
        assertThat(answer.join()).isBetween(80L, 105L);
        assertThat(cluster.snapshotsFetched()).isPositive();
    }

    /** Takes a snapshot every 20 entries, and keeps the log for lagging members up to a limit. */
    private void formWithLogOf(long entries) {
        SnapshotPolicy policy = new SnapshotPolicy(20, 1 << 20, 10, 0, 0, entries, 1 << 20);
        form(SimSetup.of(factory(), 1).withSnapshots(policy, TransferSettings.DEFAULT));
    }

    /** The other members have no late subscribers, and short logs. */
    @Test
    void theLogWaitsForASubscriberThatFails() {
        formWithLogOf(1_000);
        String node = follower();
        Copy copy = new Copy();
        replica(node).subscribe(0, copy);
        write(100);
        until("a short log", () -> status(leader()).base() > 60);
        until("a failure of the subscriber", () -> copy.hasFailed);
        assertThat(status(node).base()).as("entries before the first command").isLessThan(3);
        copy.fails = false;
        until("all commands", () -> copy.indexes.size() == 100);
        assertThat(copy.indexes).isSorted().doesNotHaveDuplicates();
        write(30);
        until("a short log", () -> status(node).base() > 60);
    }

    @Test
    void aSubscriberThatIsTooLateMustReadTheState() {
        formWithLogOf(100);
        String node = follower();
        Copy copy = new Copy();
        replica(node).subscribe(0, copy);
        write(100);
        until("a short log", () -> status(node).base() > 60);
        assertThat(status(node).canServe()).isTrue();
        copy.fails = false;
        until("a call", () -> copy.behind > 60);
        // The replica may have read the first commands again before it removed them from its log.
        List<Long> before = List.copyOf(copy.indexes);
        assertThat(before).hasSizeLessThan(60);
        write(30);
        assertThat(copy.indexes).isEqualTo(before);
    }

    /** The subscription is closed while its last call waits for the subscriber's thread. */
    @Test
    void aClosedSubscriptionIsNotToldThatItIsBehind() {
        formWithLogOf(100);
        String node = follower();
        write(100);
        until("a short log", () -> status(node).base() > 60);
        Copy copy = new Copy();
        copy.fails = false;
        Subscription subscription = replica(node).subscribe(0, copy);
        CompletionStage<?> nextTaskOfTheLoop = replica(node).decided(1, 1);
        nextTaskOfTheLoop.whenComplete((entries, replacedBySnapshot) -> subscription.close());
        cluster.runFor(3_000);
        assertThat(copy.behind).isZero();
    }

    /**
     * The log still contains the commands before the snapshot, and one of them twice. But only the process that applied
     * them knew which one counts.
     */
    @Test
    void aRestartedReplicaDeliversTheCommandsAfterItsSnapshot() {
        form(SimSetup.of(factory(), 1));
        String node = follower();
        CompletableFuture<Session<Ledger>> opened = replica(node).session();
        until("a session", opened::isDone);
        for (int i = 0; i < 2; i++) {
            CompletableFuture<?> answer = opened.join().propose(1, new Ledger.Line("repeated"));
            until("an answer", answer::isDone);
        }
        CompletableFuture<Long> snapshot = cluster.snapshot(node).toCompletableFuture();
        until("a snapshot", snapshot::isDone);
        cluster.crash(node);
        cluster.restart(node);
        Copy copy = new Copy();
        copy.fails = false;
        replica(node).subscribe(0, copy);
        until("a call", () -> copy.behind > 0);
        assertThat(status(node).base()).isZero();
        assertThat(copy.behind).isEqualTo(snapshot.join());
        assertThat(copy.indexes).isEmpty();
        replica(node).subscribe(copy.behind, copy);
        write(3);
        until("new commands", () -> copy.indexes.size() == 3);
    }

    @Test
    void aQuestionEndsWhenItsNodeLeavesTheCluster() {
        form(SimSetup.of(factory(), 1).withNodes(4));
        write(1);
        String removed = follower();
        CompletableFuture<Long> answer = count(removed, 1_000);
        done(changeVoters(leader(), cluster.others(removed)));
        until("an end", answer::isCompletedExceptionally);
    }
}

package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Consistency;
import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.Session;
import io.quorate.api.Session.Answer;
import io.quorate.api.SessionToken;
import io.quorate.internal.session.SessionBounds;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimSessions;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/**
 * Tests requests of clients on whole replicas in the simulator: commands, reads and sessions. The test of a protocol
 * extends this class and provides the factory of its cores.
 */
public abstract class ClientScenarios extends ClusterScenarios {
    private static final int MESSAGE_BYTES = 4_096;
    /** Shorter than the time after which a replica repeats requests because the leader is silent. */
    private static final long SOON_MICROS = 150_000;

    /** Slightly more than the time in which a node notices that it is cut off. */
    private static final int NOTICED_MILLIS = 3_500;

    private void form(SessionBounds bounds) {
        form(SimSetup.of(factory(), 1).withLater(3).withSessions(bounds));
    }

    private <T> T get(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        until("an answer", future::isDone);
        return future.join();
    }

    private Session<Ledger> open(String node) {
        return get(cluster.replica(node).orElseThrow().session());
    }

    private Session<Ledger> at(String node, SessionToken token) {
        return cluster.replica(node).orElseThrow().session(token);
    }

    private Answer<Ledger.View> answer(Session<Ledger> session, String command) {
        return get(session.propose(new Ledger.Line(command)));
    }

    private boolean agree(String... names) {
        long epoch = cluster.epochs().epoch(names[0]);
        return cluster.epochs().converged(List.of(names), epoch);
    }

    private void replaceAll() {
        until("waiting nodes", () -> status("n1").waiting().size() == 3);
        changeVoters("n1", List.of("n4", "n5", "n6"));
        until("agreement", () -> agree("n4", "n5", "n6"));
    }

    @Test
    void anAnswerThatWasLostIsFoundOnAnotherReplica() {
        form(SessionBounds.DEFAULT);
        Session<Ledger> session = open("n1");
        SessionToken token = session.token();
        Answer<Ledger.View> first = answer(session, "transfer");
        cluster.crash("n1");
        serves("n2");
        assertThat(answer(at("n2", token), "transfer")).isEqualTo(first);
        cluster.restart("n1");
        until("agreement", () -> agree("n1", "n2", "n3"));
        assertThat(answer(at("n1", token), "transfer")).isEqualTo(first);
    }

    @Test
    void aReplicaThatIsCutOffAsksUntilItIsAnswered() {
        form(SessionBounds.DEFAULT);
        Session<Ledger> session = open("n1");
        List.of("n2", "n3").forEach(other -> cluster.cut("n1", other));
        CompletionStage<Answer<Ledger.View>> answer = session.propose(new Ledger.Line("patient"));
        cluster.runFor(30_000);
        assertThat(answer).isNotDone();
        cluster.heal();
        assertThat(get(answer)).isInstanceOf(Answer.Applied.class);
    }

    @Test
    void snapshotsRememberSessions() {
        form(SessionBounds.DEFAULT);
        Session<Ledger> session = open("n2");
        SessionToken token = session.token();
        Answer<Ledger.View> first = answer(session, "once");
        write(5);
        for (String name : List.of("n1", "n2", "n3")) {
            get(cluster.snapshot(name));
        }
        for (String name : List.of("n1", "n2", "n3")) {
            cluster.crash(name);
            cluster.restart(name);
        }
        until("agreement", () -> agree("n1", "n2", "n3"));
        for (String name : List.of("n1", "n2", "n3")) {
            assertThat(answer(at(name, token), "once")).isEqualTo(first);
        }
    }

    @Test
    void sessionsGoOnWhenEveryNodeIsReplaced() {
        form(SessionBounds.DEFAULT);
        Session<Ledger> session = open("n1");
        SessionToken token = session.token();
        CompletableFuture<Answer<Ledger.View>> first = session.propose(new Ledger.Line("first"));
        CompletableFuture<Answer<Ledger.View>> second = session.propose(new Ledger.Line("second"));
        until("an answer", second::isDone);
        replaceAll();
        Session<Ledger> resumed = at("n5", token);
        assertThat(answer(resumed, "first")).isInstanceOf(Answer.Applied.class).isEqualTo(first.join());
        assertThat(get(at("n6", token).propose(1, new Ledger.Line("first")))).isEqualTo(first.join());
        assertThat(answer(resumed, "second")).isEqualTo(second.join());
        assertThat(answer(resumed, "third")).isInstanceOf(Answer.Applied.class);
    }

    @Test
    void overTheBoundTheLeastRecentlyUsedIsForgottenEverywhere() {
        form(new SessionBounds(2, 1 << 20));
        Session<Ledger> first = open("n1");
        Session<Ledger> second = open("n2");
        SessionToken token = first.token();
        Answer<Ledger.View> answered = answer(first, "kept");
        open("n3");
        assertThat(answer(second, "late"))
                .isInstanceOf(Answer.Forgotten.class)
                .asString()
                .contains("session unknown");
        assertThat(answer(at("n3", token), "kept")).isEqualTo(answered);
        until("agreement", () -> agree("n1", "n2", "n3"));
    }

    /** During an outage, clients open sessions again and again. All these sessions are opened afterwards. */
    @Test
    void sessionsInUseSurviveABurstOfOpenings() {
        form(new SessionBounds(8, 1 << 20));
        List<Session<Ledger>> used = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            used.add(open("n1"));
            answer(used.get(i), command());
        }
        List.of("n2", "n3").forEach(other -> cluster.cut("n1", other));
        List<CompletableFuture<?>> burst = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            burst.add(replica("n1").session().toCompletableFuture());
        }
        cluster.runFor(10_000);
        cluster.heal();
        until("sessions", () -> burst.stream().allMatch(CompletableFuture::isDone));
        assertThat(used)
                .allSatisfy(session -> assertThat(answer(session, command())).isInstanceOf(Answer.Applied.class));
    }

    @Test
    void clientsWithMoreSessionsThanAreRememberedAreToldSo() {
        form(new SessionBounds(3, 700));
        SimSessions clients = new SimSessions(cluster, 5, true);
        cluster.runFor(60_000);
        clients.finish();
        until("answers", clients::isSettled);
        clients.check();
        assertThat(clients.forgotten()).isPositive();
        assertThat(clients.answered()).isGreaterThan(50);
    }

    @Test
    void clientsOfAHealthyClusterAreAllAnswered() {
        form(SessionBounds.DEFAULT);
        SimSessions clients = new SimSessions(cluster, 3, false);
        cluster.runFor(30_000);
        clients.finish();
        until("answers", clients::isSettled);
        clients.check();
        assertThat(clients.answered()).isGreaterThan(60);
    }

    /** A node that is cut off knows that it has not sent the command. So it can say that the command was not applied. */
    @SeededTest(4)
    void aNodeThatIsCutOffDropsNewCommands(long seed) {
        form(SimSetup.of(factory(), seed));
        write(5);
        String node = seed % 2 == 0 ? leader() : follower();
        cluster.isolate(node);
        cluster.runFor(NOTICED_MILLIS);
        assertThat(status(node).canServe()).isFalse();
        Operation command = cluster.propose(node, command());
        until("an outcome", () -> command.outcome().isPresent());
        assertThat(command.outcome()).get().isInstanceOf(Outcome.Dropped.class);
        cluster.heal();
        write(5);
    }

    /**
     * The clients of a follower have more commands under way than their replica sends without an answer. Then the
     * connection to the leader breaks, and the leader has all of them.
     */
    @Test
    void aReconnectDelaysCommandsOnlyUntilTheNextConnection() {
        form(SimSetup.of(factory(), 1).withMessages(MESSAGE_BYTES));
        String node = follower();
        List<Operation> commands = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            commands.add(cluster.propose(node, command() + "x".repeat(MESSAGE_BYTES)));
        }
        cluster.runFor(2);
        cluster.begin(new Fault(cluster.nowMillis(), Fault.Kind.RESET, 0, List.of(leader(), node), 0));
        for (int i = 0; i < 5; i++) {
            commands.add(cluster.propose(node, command()));
            cluster.runFor(10);
        }
        until("decisions", () -> commands.stream().allMatch(Operation::isDecided));
        assertThat(commands).allMatch(command -> command.end() - command.begin() < SOON_MICROS);
    }

    /** The other replicas serve their clients. This one names the problem until its state machine returns. */
    @Test
    void everyRequestEndsWhileTheStateMachineHangs() {
        form(SessionBounds.DEFAULT);
        String node = follower();
        cluster.begin(new Fault(cluster.nowMillis(), Fault.Kind.HANG_STATE_MACHINE, 20_000, List.of(node), 0));
        List<CompletableFuture<?>> asked = new ArrayList<>();
        for (Consistency consistency : Consistency.values()) {
            asked.add(replica(node).read(Ledger::view, consistency));
        }
        asked.add(cluster.replica(node).orElseThrow().propose(new Ledger.Line(command())));
        cluster.runFor(3_100);
        assertThat(status(node).health().state()).isEqualTo(State.STATE_MACHINE_BUSY);
        write(3);
        cluster.runFor(2_000);
        assertThat(asked).allMatch(CompletableFuture::isDone);
        until("the end of the problem", () -> status(node).canServe());
        serves(node);
    }

    /** A replica that applies commands more than a second late says so, until it has applied them. */
    @Test
    void aLaggingReplicaDoesNotClaimToServe() {
        form(SessionBounds.DEFAULT);
        String node = follower();
        until("the replica to be ready", () -> status(node).canServe());
        cluster.begin(new Fault(cluster.nowMillis(), Fault.Kind.HANG_STATE_MACHINE, 2_500, List.of(node), 0));
        write(3);
        until("the replica to lag", () -> status(node).health().state() == State.CATCHING_UP);
        assertThat(status(node).canServe()).isFalse();
        assertThat(status(node).health().detail()).matches("has applied \\d+ of \\d+ decided entries");
        until("the replica to serve", () -> status(node).canServe());
        assertThat(status(node).applied()).isEqualTo(cluster.decided());
    }
}

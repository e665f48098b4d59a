package io.quorate.system.sim.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.api.Session;
import io.quorate.api.SessionToken;
import io.quorate.api.StateMachine;
import io.quorate.system.sim.clients.ClientFailoverTest.Journal;
import io.quorate.system.sim.clients.ClientFailoverTest.Repeat;
import io.quorate.system.sim.clients.ClientFailoverTest.Write;
import io.quorate.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Produces each cause of a dropped request on a replica and on a remote client, and asks if a retry can help. */
class RetryableOutcomesTest {
    private static final StateMachine<Journal> FIRST = SimulatedService.MACHINE;
    private static final StateMachine<Journal> SECOND = FIRST.version(2).command(3, Repeat.class);

    private final TestCluster<Journal> cluster = TestCluster.of(3, FIRST);

    private Client<Journal> client(boolean isRemote) {
        return isRemote ? cluster.client() : cluster.replica("n1");
    }

    private static void assertDropped(CompletableFuture<? extends Outcome<?>> future, String cause, boolean canHelp) {
        Outcome<?> outcome = future.join();
        assertThat(outcome).isInstanceOf(Outcome.Dropped.class).asString().contains(cause);
        assertThat(outcome.isRetryable()).as("%s", outcome).isEqualTo(canHelp);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRetryHelpsAfterTheQuorumIsBack(boolean isRemote) {
        Client<Journal> client = client(isRemote);
        cluster.stop("n2");
        cluster.stop("n3");
        cluster.restart("n1");
        cluster.advance(Duration.ZERO);

        assertDropped(client.query(SimulatedService.ALL), "within 5.0 s", true);
        assertDropped(client.propose(new Write("x")), "within 5.0 s", true);

        Outcome<String> outcome = client.propose(new Write("a")).join();
        for (int attempt = 1; attempt < 10 && outcome.isRetryable(); attempt++) {
            cluster.restart("n2");
            outcome = client.propose(new Write("a")).join();
        }
        assertThat(outcome.orThrow()).isEqualTo("a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRetryHelpsAfterAnUpgrade(boolean isRemote) {
        cluster.restart("n1", SECOND);
        cluster.restart("n2", SECOND);
        cluster.stop("n3");
        Client<Journal> client = isRemote ? cluster.client(SECOND) : cluster.replica("n1");

        assertDropped(client.propose(new Repeat()), "the command needs version 2", true);

        cluster.restart("n3", SECOND);
        assertThat(client.propose(new Repeat()).join().orThrow()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRetryCannotHelpWithASizeAnIndexOrAClosedClient(boolean isRemote) {
        Client<Journal> client = client(isRemote);

        assertDropped(client.propose(new Write("x".repeat(2 << 20))), "too large", false);
        assertDropped(client.query(SimulatedService.ALL, 1_000), "has not reached", false);
        client.close();
        assertDropped(client.propose(new Write("x")), "closed", false);
        assertDropped(client.query(SimulatedService.ALL), "closed", false);
    }

    @Test
    void aRetryCannotHelpWithWhatANodeRefuses() {
        assertDropped(cluster.client(SECOND).propose(new Repeat()), "number 3", false);
        assertDropped(cluster.client().propose(new Write(null)), "null", false);
    }

    @Test
    void anUnknownOutcomeInvitesNoRetry() {
        Client<Journal> client = cluster.client();
        client.propose(new Write("a")).join().orThrow();
        CompletableFuture<Outcome<String>> open = client.propose(new Write("x"));
        List.of("n1", "n2", "n3").forEach(cluster::isolate);

        assertThat(open.join()).isInstanceOf(Outcome.Unknown.class).asString().doesNotContain("retry");
        assertThat(open.join().isRetryable()).isFalse();
        assertThat(new Outcome.Decided<>(1, "").isRetryable()).isFalse();
        assertThat(new Outcome.Overloaded<>(1, 1).isRetryable()).isTrue();
        assertThat(new Outcome.NotLeader<>(Optional.empty()).isRetryable()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRepeatedCommandIsNeverCalledRefusedByAClientThatCannotLookItUp(boolean isRemote) {
        Client<Journal> client = client(isRemote);
        Session<Journal> session = client.session().join();
        SessionToken token = session.token();
        session.propose(new Write("a")).join().orThrow();
        Session<Journal> again = client.session(token);
        session.close();
        assertThat(session.propose(new Write("b")).join()).isInstanceOf(Session.Answer.Refused.class);

        client.close();

        assertThat(again.propose(new Write("a")).join()).isInstanceOf(Session.Answer.Unanswered.class);
        assertThat(again.propose(2, new Write("b")).join()).isInstanceOf(Session.Answer.Unanswered.class);
    }
}

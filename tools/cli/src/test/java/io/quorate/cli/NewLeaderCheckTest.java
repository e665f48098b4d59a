package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.Role;
import io.quorate.cli.Answer.Outcome;
import io.quorate.internal.admin.NodeView;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NewLeaderCheckTest {
    private static final NodeId N2 = NodeId.of("n2");
    private static final Duration LONG = Duration.ofMinutes(1);

    private static NodeView led(String leader) {
        Optional<NodeId> named = leader.isEmpty() ? Optional.empty() : Optional.of(NodeId.of(leader));
        ReplicaStatus status = new ReplicaStatus(
                NodeId.of("n1"), Role.FOLLOWER, named, Optional.empty(), List.of(), 0, 0, 0, 0, 0, 1, Health.SERVING);
        return new NodeView("orders", "n1:1", status, List.of(), List.of(), "", List.of(), Optional.empty());
    }

    private static NodeView lost() throws IOException {
        throw new IOException("gone");
    }

    @Test
    void itAsksUntilTheAnswerNamesWhomItShould() {
        Iterator<NewLeaderCheck.Look> looks = List.<NewLeaderCheck.Look>of(
                        () -> led("n1"), NewLeaderCheckTest::lost, () -> led(""), () -> led("n2"))
                .iterator();
        Answer answer = new NewLeaderCheck(N2, LONG).answer(() -> looks.next().now());
        assertThat(answer.outcome()).isEqualTo(Outcome.DONE);
        assertThat(looks).isExhausted();
        assertThat(answer.text()).isEqualTo("done: n2 leads now\n");
    }

    @Test
    void ifAnotherLeadsThatIsSaid() {
        Answer answer = new NewLeaderCheck(N2, Duration.ZERO).answer(() -> led("n3"));
        assertThat(answer.outcome().exitCode).isEqualTo(ExitCode.UNKNOWN);
        assertThat(answer.isError()).isTrue();
        assertThat(answer.text()).startsWith("quorate: unknown: n2 became the leader, but now n3 leads; ");
    }

    @Test
    void ifNobodyCanBeAskedThatIsSaid() {
        Answer answer = new NewLeaderCheck(N2, Duration.ZERO).answer(NewLeaderCheckTest::lost);
        assertThat(answer.outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(answer.text()).contains("but now no leader is known; ");
    }
}

package io.quorate.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.Role;
import io.quorate.internal.health.StatusPublisher.Progress;
import io.quorate.internal.lanes.Callbacks;
import io.quorate.spi.Ballot;
import io.quorate.spi.Status;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class StatusPublisherTest {
    private static final NodeId N1 = NodeId.of("n1");

    /** The protocols of this project give up the role themselves. A plugin may not do so. */
    @Test
    void aLeaderThatIsCutOffIsShownAsAFollowerWhateverItsProtocolSays() {
        StatusPublisher publisher = new StatusPublisher(N1, Callbacks.DIRECT, () -> false);
        Configuration one = Configuration.genesis("toy", List.of(new Member(N1, new UUID(0, 1), "h:1")));
        Status leads = new Status(Role.LEADER, Optional.of(N1), Ballot.BOTTOM, Ballot.BOTTOM, one, 1, 1, 1);
        Progress progress = new Progress();
        publisher.running(leads, one, progress);
        assertThat(publisher.status().role()).isEqualTo(Role.LEADER);
        progress.cutOff = true;
        publisher.running(leads, one, progress);
        assertThat(publisher.status().role()).isEqualTo(Role.FOLLOWER);
        assertThat(publisher.status().leader()).isEmpty();
    }

    private static void lead(StatusPublisher publisher) {
        Configuration one = Configuration.genesis("toy", List.of(new Member(N1, new UUID(0, 1), "h:1")));
        Status leads = new Status(Role.LEADER, Optional.of(N1), Ballot.BOTTOM, Ballot.BOTTOM, one, 1, 1, 1);
        publisher.running(leads, one, new Progress());
    }

    @Test
    void aReplicaWithAStalledLoopNeitherLeadsNorServes() {
        AtomicBoolean isStalled = new AtomicBoolean(true);
        StatusPublisher publisher = new StatusPublisher(N1, Callbacks.DIRECT, isStalled::get);
        lead(publisher);
        assertThat(publisher.status().health().state()).isEqualTo(State.STALLED);
        assertThat(publisher.status().role()).isEqualTo(Role.FOLLOWER);
        assertThat(publisher.status().leader()).isEmpty();
        isStalled.set(false);
        assertThat(publisher.status().role()).isEqualTo(Role.LEADER);
        publisher.aside(new Health(State.CLOSED, "closed"));
        isStalled.set(true);
        assertThat(publisher.status().health().state()).isEqualTo(State.CLOSED);
    }

    @Test
    void aReplicaDoesNotServeWhileCallbacksDelayItsAnswers() {
        Callbacks slow = new Callbacks() {
            @Override
            public void execute(Runnable callback) {}

            @Override
            public Optional<String> problem() {
                return Optional.of("slow");
            }
        };
        StatusPublisher publisher = new StatusPublisher(N1, slow, () -> false);
        lead(publisher);
        assertThat(publisher.status().health()).isEqualTo(new Health(State.STATE_MACHINE_BUSY, "slow"));
    }
}

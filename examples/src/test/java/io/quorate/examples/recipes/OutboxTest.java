package io.quorate.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Client;
import io.quorate.examples.recipes.Outbox.Claim;
import io.quorate.examples.recipes.Outbox.Mail;
import io.quorate.examples.recipes.Outbox.NextMail;
import io.quorate.examples.recipes.Outbox.Order;
import io.quorate.examples.recipes.Outbox.Receiver;
import io.quorate.testkit.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OutboxTest {
    private final TestCluster<Outbox> cluster = TestCluster.of(3, Outbox.MACHINE);
    private final Client<Outbox> first = cluster.client();
    private final Client<Outbox> second = cluster.client();

    private static Optional<Mail> claim(Client<Outbox> worker) {
        return worker.propose(new Claim()).join().orThrow();
    }

    @Test
    void theMailOfADeadWorkerIsSentAgainAndDeliveredOnce() {
        first.propose(new Order("tea")).join().orThrow();
        first.propose(new Order("milk")).join().orThrow();
        Receiver receiver = new Receiver();
        List<Mail> attempts = new ArrayList<>();

        Mail tea = claim(first).orElseThrow();
        receiver.accept(tea); // The first worker dies before it confirms the mail.
        Outbox.sendNext(second, receiver);
        cluster.stop(cluster.leader());
        cluster.advance(Duration.ofSeconds(29));
        assertThat(claim(second)).isEmpty();
        cluster.advance(Duration.ofSeconds(3));
        Outbox.sendNext(second, receiver.andThen(attempts::add));

        assertThat(attempts).containsExactly(tea);
        assertThat(receiver.delivered).containsExactly("You have ordered tea", "You have ordered milk");
        cluster.advance(Duration.ofSeconds(32));
        assertThat(claim(second)).isEmpty();
    }

    @Test
    void aSlowWorkerCanConfirmAfterItsClaimHasExpired() {
        first.propose(new Order("tea")).join().orThrow();

        Outbox.sendNext(first, mail -> {
            cluster.advance(Duration.ofSeconds(31));
            assertThat(second.query(new NextMail()).join().orThrow()).contains(mail.id());
        });

        assertThat(claim(second)).isEmpty();
    }
}

package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** The candidacy for a role, in virtual time. Its task runs on a real thread. */
class LeadershipTest {
    private final VirtualNode node = new VirtualNode();

    /** For instance, a configuration may remove a node and add it again. */
    @Test
    void aNodeThatServesAgainCompetesAgain() throws InterruptedException {
        BlockingQueue<Long> numbers = new ArrayBlockingQueue<>(1);
        node.halts();
        try (Leadership role = node.coordination.lead("billing", lease -> {
            numbers.add(lease.number());
            new CountDownLatch(1).await();
        })) {
            node.advance(5_000);
            node.heals();
            node.advance(2_000);
            assertThat(role.current()).isPresent();
            assertThat(numbers.take()).isPositive();
        }
    }
}

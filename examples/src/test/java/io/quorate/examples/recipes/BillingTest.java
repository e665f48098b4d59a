package io.quorate.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.StateMachine;
import io.quorate.testkit.TestCluster;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;

class BillingTest {
    @Test
    void theJobCatchesUpOnTheHoursOfAnOutage() {
        var cluster = TestCluster.of(1, Billing.MACHINE);
        Instant start = cluster.date().truncatedTo(ChronoUnit.HOURS);
        cluster.advance(Duration.ofHours(1));

        cluster.stop("n1");
        cluster.advance(Duration.ofHours(2));
        cluster.restart("n1");
        cluster.advance(Duration.ofSeconds(2));

        assertThat(billedHours(cluster, start)).containsExactly(1L, 2L, 3L);
    }

    @Test
    void aProposedBillRepeatsOneHourButASecondStartDoublesTheJob() {
        var cluster = TestCluster.of(1, Billing.MACHINE);
        Instant start = cluster.date().truncatedTo(ChronoUnit.HOURS);
        cluster.replica("n1").propose(new Billing.Bill(start)).join().orThrow();
        cluster.advance(Duration.ofHours(1));
        assertThat(billedHours(cluster, start)).containsExactly(0L, 1L);

        cluster.replica("n1").propose(new Billing.Start()).join().orThrow();
        cluster.advance(Duration.ofHours(1));
        assertThat(billedHours(cluster, start)).containsExactly(0L, 1L, 2L, 2L);
    }

    @Test
    void aBillThatThrowsStopsNoLaterOneAndRunsOnceAfterTheCorrection() {
        var cluster = TestCluster.of(1, Billing.MACHINE).expectingExceptions();
        Instant start = cluster.date().truncatedTo(ChronoUnit.HOURS);
        Billing.BROKEN_HOUR.set(start.plus(Duration.ofHours(1)));
        try {
            cluster.advance(Duration.ofHours(2));
        } finally {
            Billing.BROKEN_HOUR.remove();
        }
        assertThat(billedHours(cluster, start)).containsExactly(2L);

        cluster.restart("n1");
        cluster.advance(Duration.ofHours(1));
        assertThat(billedHours(cluster, start)).containsExactly(2L, 1L, 3L);
    }

    private static List<Long> billedHours(TestCluster<Billing> cluster, Instant start) {
        return cluster.replica("n1")
                .read(state -> state.billed.stream()
                        .map(hour -> Duration.between(start, hour).toHours())
                        .toList())
                .join()
                .orThrow();
    }

    @Test
    void aServiceThatIsInUseGetsTheJobInANewVersion() {
        StateMachine<Billing> without = StateMachine.of(Billing::new);
        var cluster = TestCluster.of(1, without);
        Instant start = cluster.date().truncatedTo(ChronoUnit.HOURS);
        cluster.advance(Duration.ofSeconds(5));

        cluster.restart(
                "n1",
                without.version(2)
                        .migration((state, context) -> context.after(Duration.ZERO, new Billing.Start()))
                        .command(1, Billing.Start.class)
                        .command(2, Billing.Tick.class)
                        .command(3, Billing.Bill.class));
        cluster.advance(Duration.ofHours(1));
        assertThat(billedHours(cluster, start)).containsExactly(1L);
    }
}

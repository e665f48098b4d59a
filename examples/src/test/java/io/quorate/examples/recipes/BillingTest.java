package io.quorate.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;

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

        assertThat(cluster.replica("n1")
                        .read(state -> List.copyOf(state.billed))
                        .join()
                        .orThrow())
                .extracting(hour -> Duration.between(start, hour).toHours())
                .containsExactly(1L, 2L, 3L);
    }
}

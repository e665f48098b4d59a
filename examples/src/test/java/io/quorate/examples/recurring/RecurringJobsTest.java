package io.quorate.examples.recurring;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Metric;
import io.quorate.store.sqlite.Sql;
import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.TestCluster;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RecurringJobsTest {
    private static void propose(TestCluster<Sql> cluster, Command<Sql, Void> command) {
        cluster.replica("n1").propose(command).join().orThrow();
    }

    private static <T> List<T> list(TestCluster<Sql> cluster, Class<T> type, String query) {
        return cluster.replica("n1").read(db -> db.list(type, query)).join().orThrow();
    }

    @Test
    void theNightlyJobGoesOnAfterANightInWhichItFails() {
        // Otherwise, the exception would fail the test.
        var cluster = TestCluster.of(1, Fees.MACHINE.failingAlone());
        Instant today = cluster.date().truncatedTo(ChronoUnit.DAYS);

        cluster.advance(Duration.ofDays(1));
        assertThat(list(cluster, Instant.class, "select night from fee")).isEmpty();
        propose(cluster, new Fees.Deposit(100));
        cluster.advance(Duration.ofDays(2));

        assertThat(list(cluster, Instant.class, "select night from fee order by night"))
                .containsExactly(today.plus(Duration.ofDays(2)), today.plus(Duration.ofDays(3)));
    }

    @Test
    void aBadRowDelaysNoOtherOneAndIsTriedAgain() {
        var cluster = TestCluster.of(1, Holds.MACHINE).expectingExceptions();
        propose(cluster, new Holds.Hold(1, 0, cluster.date().plusSeconds(1)));
        propose(cluster, new Holds.Hold(2, 50, cluster.date().plusSeconds(1)));
        propose(cluster, new Holds.Hold(3, 50, cluster.date().plusSeconds(3)));

        cluster.advance(Duration.ofSeconds(4));
        assertThat(list(cluster, Long.class, "select id from released")).containsExactly(2L, 3L);
        propose(cluster, new Holds.AddCents(1, 50));
        cluster.advance(Duration.ofHours(1));

        assertThat(list(cluster, Long.class, "select id from released")).containsExactly(2L, 3L, 1L);
        assertThat(list(cluster, Long.class, "select id from hold")).isEmpty();
    }

    @Test
    void aBadRowKeepsOneFailedTimerWhichAReplacementCancels() {
        var cluster = TestCluster.of(1, Holds.MACHINE).expectingExceptions();
        propose(cluster, new Holds.Hold(1, 0, cluster.date().plusSeconds(1)));
        cluster.advance(Duration.ofMinutes(150));
        assertThat(cluster.replica("n1").metrics().value(Metric.COMMANDS_THROWN))
                .isEqualTo(3);
        assertThat(cluster.replica("n1").metrics().value(Metric.TIMERS_PENDING)).isEqualTo(2);

        propose(cluster, new Holds.Hold(1, 50, cluster.date().plus(Duration.ofDays(1))));
        cluster.restart("n1");
        cluster.advance(Duration.ofHours(2));
        assertThat(list(cluster, Long.class, "select id from released")).isEmpty();
        assertThat(cluster.replica("n1").metrics().value(Metric.TIMER_FAILED)).isZero();
    }

    @Test
    void theCheckAcceptsAFirstMigrationThatLeavesTheDateToATimer() {
        assertThat(StateMachineCheck.run(Fees.MACHINE, List.of(new Fees.Deposit(100))))
                .hasSize(8);
    }
}

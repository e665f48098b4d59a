package io.quorate.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.examples.recipes.Payments.Answer;
import io.quorate.examples.recipes.Payments.Deposit;
import io.quorate.examples.recipes.Payments.Pay;
import io.quorate.store.sqlite.Sql;
import io.quorate.testkit.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PaymentsTest {
    private final TestCluster<Sql> cluster = TestCluster.of(1, Payments.MACHINE);

    private <R> R propose(Command<Sql, R> command) {
        return cluster.replica("n1").propose(command).join().orThrow();
    }

    private long number(String query) {
        return cluster.replica("n1")
                .read(db -> db.one(Long.class, query))
                .join()
                .orThrow();
    }

    @Test
    void aRetryGetsTheFirstAnswerAndPaysNothing() {
        assertThat(propose(new Pay("alice", "early", 30))).isEqualTo(Answer.NO_FUNDS);
        propose(new Deposit("alice", 100));
        assertThat(propose(new Pay("alice", "rent", 30))).isEqualTo(Answer.PAID);
        cluster.restart("n1");

        assertThat(propose(new Pay("alice", "rent", 30))).isEqualTo(Answer.PAID);
        assertThat(propose(new Pay("alice", "early", 30))).isEqualTo(Answer.NO_FUNDS);
        assertThat(propose(new Pay("alice", "rent", 31))).isEqualTo(Answer.KEY_REUSED);
        assertThat(propose(new Pay("bob", "rent", 30))).as("another caller").isEqualTo(Answer.NO_FUNDS);
        assertThat(number("select cents from account")).isEqualTo(70);
    }

    @Test
    void aNewKeyRemovesOnlyKeysThatAreOlderThanADay() {
        propose(new Deposit("alice", 100));
        propose(new Pay("alice", "old", 10));
        cluster.advance(Duration.ofHours(2));
        propose(new Pay("alice", "recent", 10));
        cluster.advance(Duration.ofHours(23));
        propose(new Pay("alice", "new", 10));

        propose(new Pay("alice", "recent", 10));
        assertThat(number("select cents from account")).isEqualTo(70);
        propose(new Pay("alice", "old", 10));
        assertThat(number("select cents from account")).as("paid again").isEqualTo(60);
    }
}

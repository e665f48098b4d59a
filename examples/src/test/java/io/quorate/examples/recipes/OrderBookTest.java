package io.quorate.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.examples.recipes.OrderBook.BuyOne;
import io.quorate.examples.recipes.OrderBook.Cancel;
import io.quorate.examples.recipes.OrderBook.Sell;
import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.TestCluster;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OrderBookTest {
    private final TestCluster<OrderBook> cluster = TestCluster.of(1, OrderBook.MACHINE);

    private <R> R propose(Command<OrderBook, R> command) {
        return cluster.replica("n1").propose(command).join().orThrow();
    }

    @Test
    void anOrderThatIsCancelledAfterARestartDoesNotTrade() {
        long first = propose(new Sell(100, 5));
        long second = propose(new Sell(100, 1));
        long dearer = propose(new Sell(101, 1));
        cluster.restartFromSnapshot("n1");

        assertThat(propose(new BuyOne())).contains(first);
        assertThat(propose(new Cancel(first))).isTrue();
        assertThat(propose(new BuyOne())).contains(second);
        assertThat(propose(new Cancel(second))).isFalse();
        assertThat(propose(new BuyOne())).contains(dearer);
        assertThat(propose(new BuyOne())).isEmpty();
    }

    @Tag("slow")
    @Test
    void allReplicasStayEqual() {
        StateMachineCheck.run(
                OrderBook.MACHINE,
                List.of(new Sell(100, 2), new Sell(100, 1), new Sell(99, 1), new BuyOne(), new BuyOne(), new BuyOne()));
    }
}

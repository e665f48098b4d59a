package io.quorate.examples.life;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.testkit.sim.LifeSearch;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class StockLifeTest {
    static final StateMachine<Stock> FIRST = StateMachine.of(Stock::new).command(1, Add.class);
    static final StateMachine<Stock> SECOND = FIRST.version(2).command(2, Halve.class);

    static final class Stock {
        long count;
    }

    record Add(int amount) implements Command<Stock, Long> {
        @Override
        public Long apply(Stock stock, Context context) {
            return stock.count += amount;
        }
    }

    record Halve() implements Command<Stock, Long> {
        @Override
        public Long apply(Stock stock, Context context) {
            return stock.count /= 2;
        }
    }

    // @start region=search
    static Command<Stock, ?> anyCommand(int release, Random random) {
        return release == 2 && random.nextBoolean() ? new Halve() : new Add(random.nextInt(100));
    }

    @Test
    void bothReleasesSurviveFaultsAndOperations() {
        int seeds = Integer.getInteger("simulator.seeds", 2);
        LifeSearch search = LifeSearch.of(Quorate.with().protocol("raft"))
                .running(List.of(FIRST, SECOND), StockLifeTest::anyCommand);
        LifeSearch.Reach reach = search.run(1, seeds); // Begins with seed 1. A violation throws SimFailure.
        assertTrue(reach.situations().containsKey("Halve Decided"), reach.toString());
    }
    // @end region=search
}

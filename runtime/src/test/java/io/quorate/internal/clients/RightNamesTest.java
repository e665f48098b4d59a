package io.quorate.internal.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import io.quorate.internal.Texts;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RightNamesTest {
    static final class ShopState {}

    record Text() implements Command<ShopState, Void> {
        @Override
        public Void apply(ShopState shop, Context context) {
            return null;
        }
    }

    record Stock() implements Query<ShopState, Long> {
        @Override
        public Long ask(ShopState shop) {
            return 0L;
        }
    }

    private static final StateMachine<ShopState> SHOP =
            StateMachine.of(ShopState::new).command(1, Text.class).query(2, Stock.class);

    private final RightNames names = new RightNames(SHOP.with(100, Texts.MACHINE));

    @Test
    void aNameGrantsNothingOfAnotherState() {
        assertThat(names.grant("c", List.of("Text")).types()).containsExactly(Text.class);
        assertThat(names.grant("c", List.of("shop")).types()).containsExactlyInAnyOrder(Text.class, Stock.class);
        assertThat(names.grant("c", List.of("texts")).types()).containsExactly(Texts.Text.class);
        assertThat(names.grant("c", List.of("texts.Text")).types()).containsExactly(Texts.Text.class);
    }

    @Test
    void aNameWithTwoMeaningsCannotBeGranted() {
        RightNames twice = new RightNames(SHOP.with(100, StateMachine.of(ShopState::new)));
        assertThat(twice.problem("shop").orElseThrow()).contains("names several things");
        assertThat(twice.problem("Stock")).isEmpty();
        assertThat(twice.grant("c", List.of("shop")).types()).isEmpty();
    }

    @Test
    void theNameOfAnotherReleaseGrantsNothing() {
        assertThat(names.grant("c", List.of("Refund", "database", "texts.Drop", "", "Stock"))
                        .types())
                .containsExactly(Stock.class);
        assertThat(names.problem("Stocks").orElseThrow()).contains("grants nothing", "did you mean 'Stock'?");
    }

    @Test
    void classesWithOneSimpleNameHaveTheirFullNames() {
        record Stock() implements Query<ShopState, Long> {
            @Override
            public Long ask(ShopState shop) {
                return 1L;
            }
        }
        RightNames twice = new RightNames(SHOP.query(3, Stock.class));
        String[] offered = twice.problem("Stock")
                .orElseThrow()
                .replaceFirst(".*choose from: ", "")
                .split(", ", -1);
        assertThat(Stream.of(offered)
                        .map(name -> twice.grant("c", List.of(name)).types()))
                .containsExactly(Set.of(Stock.class), Set.of(RightNamesTest.Stock.class));
        assertThat(twice.all()).contains(offered).doesNotContain("Stock");
        assertThat(names.grant("c", List.of(offered)).types()).containsExactly(RightNamesTest.Stock.class);
    }
}

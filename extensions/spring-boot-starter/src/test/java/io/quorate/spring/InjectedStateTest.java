package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.testkit.StateMachineCheck;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;

class InjectedStateTest extends StarterCase {
    record Sales(List<Long> ids) {}

    static final class Shop {
        final Sales sales;

        Shop(Sales sales) {
            this.sales = sales;
        }
    }

    record Sell() implements Command<Shop, Boolean> {
        @Override
        public Boolean apply(Shop shop, Context context) {
            return shop.sales.ids().add(context.index());
        }
    }

    static class Beans {
        @Bean
        Sales sales() {
            return new Sales(new ArrayList<>());
        }

        @Bean
        StateMachine<Shop> machine(Sales sales) {
            return StateMachine.of(() -> new Shop(sales)).command(1, Sell.class).value(2, Sales.class);
        }
    }

    @Test
    void theCheckNamesAFieldThatHoldsABean() {
        withoutStarter().withUserConfiguration(Beans.class).run(context -> {
            @SuppressWarnings("unchecked") // The context has only this state machine.
            StateMachine<Shop> machine = context.getBean(StateMachine.class);

            assertThatThrownBy(() -> StateMachineCheck.run(machine, List.of(new Sell())))
                    .hasMessageContainingAll("sales", "injected bean");
        });
    }
}

package io.quorate.system.states;

import io.quorate.api.AfterLoad;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A total that only a query uses, in each of the places where it can be lost. */
final class Ledgers {
    private Ledgers() {}

    static final class Total {
        long sum;
    }

    static class Ledger {
        final ArrayList<Long> payments = new ArrayList<>();
        final transient Total total;
        long coin = 1;

        Ledger(Total total) {
            this.total = total;
        }
    }

    static final class Rebuilt extends Ledger {
        Rebuilt() {
            super(new Total());
            coin = 0;
        }

        @AfterLoad
        void addUp() {
            payments.forEach(amount -> total.sum += amount);
        }
    }

    record ChooseCoin(long value) implements Command<Ledger, Long> {
        @Override
        public Long apply(Ledger ledger, Context context) {
            return ledger.coin = value;
        }
    }

    /** Never ends while the coin is 0, so the check must not skip the setup. */
    record Pay(long price) implements Command<Ledger, Void> {
        @Override
        public Void apply(Ledger ledger, Context context) {
            long paid = 0;
            while (paid < price) {
                paid += ledger.coin;
            }
            ledger.payments.add(paid);
            ledger.total.sum += paid;
            return null;
        }
    }

    record Sum() implements Query<Ledger, Long> {
        @Override
        public Long ask(Ledger ledger) {
            return ledger.total.sum;
        }
    }

    static Program<Ledger> rebuilt() {
        return of(Rebuilt::new);
    }

    static Program<Ledger> neverRebuilt() {
        return of(() -> new Ledger(new Total()));
    }

    static Program<Ledger> injected() {
        Total bean = new Total();
        return of(() -> new Ledger(bean));
    }

    private static Program<Ledger> of(Supplier<Ledger> empty) {
        return new Program<>(
                () -> StateMachine.of(empty)
                        .command(1, ChooseCoin.class)
                        .command(2, Pay.class)
                        .query(3, Sum.class),
                List.of(new ChooseCoin(5), new Pay(12)));
    }
}

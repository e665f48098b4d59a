package io.quorate.system.states;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.util.Currency;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** A set of names in each of the places where a class can keep one. All states also share a constant. */
final class Allowlists {
    private Allowlists() {}

    abstract static class Allowlist {
        final Currency currency = Currency.getInstance("EUR");

        abstract Set<String> names();
    }

    record Policy(TreeSet<String> names) {}

    static final class InField extends Allowlist {
        final Policy policy;

        InField(Policy policy) {
            this.policy = policy;
        }

        @Override
        Set<String> names() {
            return policy.names;
        }
    }

    static final class InStaticField extends Allowlist {
        static final Set<String> NAMES = new TreeSet<>();

        @Override
        Set<String> names() {
            return NAMES;
        }
    }

    record Allow(String name) implements Command<Allowlist, Void> {
        @Override
        public Void apply(Allowlist list, Context context) {
            list.names().add(name);
            return null;
        }
    }

    record Enter(String name) implements Command<Allowlist, Boolean> {
        @Override
        public Boolean apply(Allowlist list, Context context) {
            return list.names().contains(name);
        }
    }

    static Program<Allowlist> own() {
        return of(() -> StateMachine.of(() -> new InField(new Policy(new TreeSet<>()))));
    }

    static Program<Allowlist> sharedDefault() {
        return of(() -> {
            Policy standard = new Policy(new TreeSet<>());
            return StateMachine.of(() -> new InField(standard));
        });
    }

    static Program<Allowlist> inStaticField() {
        return of(() -> {
            InStaticField.NAMES.clear();
            return StateMachine.of(InStaticField::new);
        });
    }

    static Program<Allowlist> captured() {
        return of(() -> StateMachine.of(() -> {
            Set<String> allowed = new TreeSet<>();
            return new Allowlist() {
                @Override
                Set<String> names() {
                    return allowed;
                }
            };
        }));
    }

    private static Program<Allowlist> of(Supplier<StateMachine<Allowlist>> machine) {
        return new Program<>(
                () -> machine.get()
                        .command(1, Allow.class)
                        .command(2, Enter.class)
                        .value(3, Policy.class)
                        .value(4, Currency.class, String.class, Currency::getCurrencyCode, Currency::getInstance),
                List.of(new Allow("secret"), new Enter("secret")));
    }
}

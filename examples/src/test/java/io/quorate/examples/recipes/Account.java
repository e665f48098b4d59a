package io.quorate.examples.recipes;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;

/** The state of two releases. The second one adds a fee to an existing command. */
final class Account {
    long cents = 1000;

    /** The release that is in use. In a real project, the next release replaces this code. */
    static final class First {
        record Withdraw(int cents) implements Command<Account, Long> {
            @Override
            public Long apply(Account account, Context context) {
                account.cents -= cents;
                return account.cents;
            }
        }

        static final StateMachine<Account> MACHINE =
                StateMachine.of(Account::new).command(1, Withdraw.class);

        private First() {}
    }

    static final class Second {
        // @start region=second
        record Withdraw(int cents) implements Command<Account, Long> {
            @Override
            public Long apply(Account account, Context context) {
                account.cents -= cents;
                if (context.version() >= 2) {
                    account.cents -= 5;
                }
                return account.cents;
            }
        }

        static final StateMachine<Account> MACHINE =
                StateMachine.of(Account::new).command(1, Withdraw.class).version(2);
        // @end region=second

        private Second() {}
    }
}

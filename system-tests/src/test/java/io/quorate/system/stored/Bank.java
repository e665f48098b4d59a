package io.quorate.system.stored;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import io.quorate.api.Store;
import io.quorate.benchmarks.stored.Database;
import io.quorate.benchmarks.stored.Table;
import io.quorate.benchmarks.stored.TableStore;
import io.quorate.coordination.Coordination;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** An application for each database. No command is idempotent, so a lost or a repeated one changes a balance. */
final class Bank {
    static final int ACCOUNTS = 500;
    static final int ROW_BYTES = 100;

    private Bank() {}

    static StateMachine<Table> machine(Database database) {
        return machine(directory -> new TableStore(database, directory));
    }

    static StateMachine<Table> machine(Store.Opener<Table> opener) {
        return StateMachine.stored(opener)
                .command(1, Open.class)
                .command(2, Deposit.class)
                .command(3, Bonus.class)
                .query(4, Balances.class)
                .with(100, Coordination.MACHINE);
    }

    /** Creates all accounts. */
    record Open() implements Command<Table, Void> {
        @Override
        public Void apply(Table table, Context context) {
            table.create();
            IntStream.range(0, ACCOUNTS).forEach(account -> add(table, account, 0));
            return null;
        }
    }

    /**
     * Returns the new balance.
     *
     * @param bonusMillis the delay after which a timer pays the amount once more; 0 for no timer
     * @param note makes the log grow
     */
    record Deposit(int account, long amount, int bonusMillis, String note) implements Command<Table, Long> {
        @Override
        public Long apply(Table table, Context context) {
            if (bonusMillis > 0) {
                context.after(Duration.ofMillis(bonusMillis), new Bonus(bonusAccount(), amount));
            }
            return add(table, account, amount);
        }

        /** Deposits use the first half of the accounts, so their results do not depend on the time of a bonus. */
        int bonusAccount() {
            return account + ACCOUNTS / 2;
        }
    }

    record Bonus(int account, long amount) implements Command<Table, Long> {
        @Override
        public Long apply(Table table, Context context) {
            return add(table, account, amount);
        }
    }

    record Balances() implements Query<Table, List<Long>> {
        @Override
        public List<Long> ask(Table table) {
            return IntStream.range(0, ACCOUNTS)
                    .mapToObj(account -> balance(table, account))
                    .toList();
        }
    }

    private static long add(Table table, int account, long amount) {
        long balance = balance(table, account) + amount;
        table.put(account, ByteBuffer.allocate(ROW_BYTES).putLong(balance).array());
        return balance;
    }

    private static long balance(Table table, int account) {
        return table.get(account).map(row -> ByteBuffer.wrap(row).getLong()).orElse(0L);
    }
}

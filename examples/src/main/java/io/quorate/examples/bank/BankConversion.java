package io.quorate.examples.bank;

import io.quorate.api.StateMachine;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import java.util.TreeMap;

/** Lets the bank continue from the snapshots of a release that kept the accounts in memory. */
public final class BankConversion {
    /** The state of the earlier release, unchanged. */
    static final class Accounts {
        final TreeMap<String, Long> balances = new TreeMap<>();
    }

    // @start region=machine
    public static final StateMachine<Sql> MACHINE = StateMachine.stored(SqliteStore::open)
            .migration((db, context) -> db.update(BankExample.SCHEMA))
            .command(1, BankExample.Deposit.class)
            .convertingFrom(StateMachine.of(Accounts::new), (accounts, db) -> {
                accounts.balances.forEach((id, balance) -> db.update("insert into account values(?, ?)", id, balance));
            });
    // @end region=machine

    private BankConversion() {}
}

package io.quorate.examples.bank;

import io.quorate.api.StateMachine;
import io.quorate.store.sqlite.Sql;
import java.util.TreeMap;

/** Lets the bank continue from the snapshots of a release that kept the accounts in memory. */
public final class BankConversion {
    /** The state of the earlier release, unchanged. */
    static final class Accounts {
        final TreeMap<String, Long> balances = new TreeMap<>();
    }

    public static final StateMachine<Sql> MACHINE =
            BankExample.MACHINE.convertingFrom(StateMachine.of(Accounts::new), (accounts, db) -> {
                db.update(BankExample.SCHEMA);
                accounts.balances.forEach((id, balance) -> db.update("insert into account values(?, ?)", id, balance));
            });

    private BankConversion() {}
}

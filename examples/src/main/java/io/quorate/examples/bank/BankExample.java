package io.quorate.examples.bank;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.store.sqlite.ConstraintException;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A bank on three nodes. Each node has the accounts in its own SQLite file. */
public final class BankExample {
    // @start region=machine
    static final String SCHEMA = """
            create table account(id text primary key, balance integer check (balance >= 0))
            strict, without rowid""";

    /** Adds an amount, which may be negative. Returns false if the account would be overdrawn. */
    public record Deposit(String account, long amount) implements Command<Sql, Boolean> {
        @Override
        public Boolean apply(Sql db, Context context) {
            db.update("insert or ignore into account values(?, 0)", account);
            try {
                return db.update("update account set balance = balance + ? where id = ?", amount, account) == 1;
            } catch (ConstraintException overdrawn) {
                return false;
            }
        }
    }

    public static final StateMachine<Sql> MACHINE = StateMachine.stored(SqliteStore::open)
            .migration((db, context) -> db.update(SCHEMA))
            .command(1, Deposit.class);
    // @end region=machine

    private BankExample() {}

    /** Deposits on two nodes and reads the sum on the third. */
    public static void main(String[] args) throws IOException {
        Path data = Files.createTempDirectory("bank");
        var members = Map.of("n1", "127.0.0.1:7461", "n2", "127.0.0.1:7462", "n3", "127.0.0.1:7463");
        try (var n1 = Quorate.start("n1", members, data.resolve("n1"), MACHINE);
                var n2 = Quorate.start("n2", members, data.resolve("n2"), MACHINE);
                var n3 = Quorate.start("n3", members, data.resolve("n3"), MACHINE)) {
            n1.propose(new Deposit("alice", 30)).join().orThrow();
            n2.propose(new Deposit("bob", 12)).join().orThrow();
            var sum = n3.read(db -> db.one(Long.class, "select sum(balance) from account"));
            System.out.println(sum.join().orThrow() + " in " + data.resolve("n3/state/state.db"));
        }
    }
}

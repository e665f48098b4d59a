package io.quorate.examples.recipes;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import java.time.Duration;
import java.util.Optional;

/** Pays once for each idempotency key that a caller has chosen. */
final class Payments {
    enum Answer {
        PAID,
        NO_FUNDS,
        KEY_REUSED
    }

    record Request(long cents, Answer answer) {}

    record Pay(String account, String key, long cents) implements Command<Sql, Answer> {
        Pay {
            if (account.isEmpty() || key.isEmpty() || key.length() > 100 || cents < 1) {
                throw new IllegalArgumentException(
                        "a payment needs an account, a key of 1 to 100 characters, and cents");
            }
        }

        @Override
        public Answer apply(Sql db, Context context) {
            String find = "select cents, answer from request where account = ? and key = ?";
            Optional<Request> first = db.optional(Request.class, find, account, key);
            if (first.isPresent()) {
                return first.get().cents() == cents ? first.get().answer() : Answer.KEY_REUSED;
            }
            String debit = "update account set cents = cents - ?1 where id = ?2 and cents >= ?1";
            Answer answer = db.update(debit, cents, account) == 1 ? Answer.PAID : Answer.NO_FUNDS;
            long expiry = context.time() + Duration.ofDays(1).toMillis();
            db.update("insert into request values(?, ?, ?, ?, ?)", account, key, cents, answer, expiry);
            removeExpiredKeys(db, context);
            return answer;
        }
    }

    private static void removeExpiredKeys(Sql db, Context context) {
        String expired = "select account, key from request where expiry < ? order by expiry, account, key limit 10";
        db.update("delete from request where (account, key) in (" + expired + ")", context.time());
    }

    record Deposit(String account, long cents) implements Command<Sql, Void> {
        @Override
        public Void apply(Sql db, Context context) {
            db.update("insert or ignore into account values(?, 0)", account);
            db.update("update account set cents = cents + ? where id = ?", cents, account);
            return null;
        }
    }

    static final StateMachine<Sql> MACHINE = StateMachine.stored(SqliteStore::open)
            .migration(Payments::createTables)
            .command(1, Pay.class)
            .command(2, Deposit.class)
            .value(20, Answer.class);

    private Payments() {}

    private static void createTables(Sql db, Context context) {
        db.update("create table account(id text primary key, cents integer not null) strict, without rowid");
        db.update("""
                create table request(account text, key text, cents integer, answer text, expiry integer,
                primary key(account, key)) strict, without rowid""");
        db.update("create index by_expiry on request(expiry, account, key)");
    }
}

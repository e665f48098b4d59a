package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.SessionToken;
import io.quorate.api.StateMachine;
import io.quorate.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a replica with real files. */
@Tag("slow")
class ReplicaTest {
    private static final StateMachine<Sql> STORED =
            StateMachine.stored(SqliteStore::open).command(1, Credit.class);

    private final Map<String, String> members = Map.of("n1", "127.0.0.1:" + FreePorts.next());

    @TempDir
    Path directory;

    record Credit(long amount) implements Command<Sql, Long> {
        @Override
        public Long apply(Sql db, Context context) {
            return credit(db, amount);
        }
    }

    /** The state of the earlier release. */
    static final class Account {
        long balance;

        record Credit(long amount) implements Command<Account, Long> {
            @Override
            public Long apply(Account account, Context context) {
                return account.balance += amount;
            }
        }
    }

    private static long credit(Sql db, long amount) {
        db.update("create table if not exists account(id integer primary key, balance)");
        return db.one(
                Long.class,
                "insert into account values(1, ?1) on conflict do update set balance = balance + ?1 returning balance",
                amount);
    }

    private static long balance(Replica<Sql> replica) {
        return replica.read(db -> db.one(Long.class, "select balance from account"))
                .join()
                .orThrow();
    }

    @Test
    void oneCreditIsAppliedOnceDespiteRestartsAndRetries() {
        SessionToken token;
        try (var replica = Quorate.start("n1", members, directory, STORED)) {
            assertThat(replica.read(db -> db.one(Long.class, "select balance from account")))
                    .failsWithin(Duration.ofSeconds(30))
                    .withThrowableThat()
                    .withMessageContaining("first propose the command");
            var session = replica.session().join();
            token = session.token();
            session.propose(new Credit(100)).join().orThrow();
        }
        for (int restart = 0; restart < 2; restart++) {
            try (var replica = Quorate.start("n1", members, directory, STORED)) {
                assertThat(replica.session(token)
                                .propose(new Credit(100))
                                .join()
                                .orThrow())
                        .isEqualTo(100);
                assertThat(balance(replica)).isEqualTo(100);
            }
        }
    }

    @Test
    void aStateInMemoryMovesIntoTheDatabaseOnce() {
        var memory = StateMachine.of(Account::new);
        try (var replica = Quorate.start("n1", members, directory, memory.command(1, Account.Credit.class))) {
            replica.propose(new Account.Credit(100)).join().orThrow();
            replica.snapshot().join();
            replica.propose(new Account.Credit(20)).join().orThrow();
        }
        var wrong = STORED.convertingFrom(memory, (account, db) -> db.update("insert into nothing values (1)"));
        try (var replica = Quorate.start("n1", members, directory, wrong)) {
            var failure = new CompletableFuture<String>();
            Runnable look = () -> Optional.of(replica.health().detail())
                    .filter(detail -> detail.contains("cannot be loaded"))
                    .ifPresent(failure::complete);
            replica.onChange(status -> look.run());
            look.run();
            assertThat(failure.join()).contains("convertingFrom has thrown", "into nothing", "correct that function");
        }
        int[] conversions = {0};
        var converting = STORED.convertingFrom(memory, (account, db) -> {
            conversions[0]++;
            credit(db, account.balance);
        });
        try (var replica = Quorate.start("n1", members, directory, converting)) {
            assertThat(replica.propose(new Credit(3)).join().orThrow()).isEqualTo(123);
        }
        try (var replica = Quorate.start("n1", members, directory, converting)) {
            assertThat(balance(replica)).isEqualTo(123);
        }
        assertThat(conversions).containsExactly(1);
    }
}

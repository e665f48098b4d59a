package io.quorate.system.stored;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.function.Supplier;

/** The applications that have a {@link Book}: plain or mapped, with or without {@code failingAlone()}, alone or beside a database. */
enum Exchange {
    PLAIN,
    PLAIN_FAILING,
    PLAIN_DATABASE,
    PLAIN_DATABASE_FAILING,
    MAPPED,
    MAPPED_FAILING,
    MAPPED_DATABASE,
    MAPPED_DATABASE_FAILING;

    final boolean failsAlone = name().contains("FAILING");
    final boolean hasDatabase = name().contains("DATABASE");
    final Supplier<Book> emptyBook;
    final StateMachine<?> machine;
    private final StateMachine<Book> book;

    Exchange() {
        boolean isPlain = name().contains("PLAIN");
        StateMachine<Book> orders = isPlain ? Book.Plain.MACHINE : Book.Mapped.MACHINE;
        emptyBook = isPlain ? Book.Plain::new : Book.Mapped::new;
        book = hasDatabase ? orders : withFailures(orders);
        machine = hasDatabase ? withFailures(database().with(100, book)) : book;
    }

    private <S> StateMachine<S> withFailures(StateMachine<S> application) {
        return failsAlone ? application.failingAlone() : application;
    }

    private static StateMachine<Sql> database() {
        return StateMachine.stored(SqliteStore::open)
                .migration((db, context) -> db.update("create table visits(id integer primary key)"))
                .command(1, Visit.class);
    }

    /** Writes a row, so that the database changes, too. */
    record Visit() implements Command<Sql, Long> {
        @Override
        public Long apply(Sql db, Context context) {
            return db.update("insert into visits values(?)", context.index());
        }
    }

    /** Alternates, so that each protocol meets each pair of the three choices. */
    String protocol() {
        return Integer.bitCount(ordinal()) % 2 == 0 ? "omnipaxos" : "raft";
    }

    Client<Book> bookOf(Client<?> client) {
        return client.part(book);
    }

    /** Runs one replica until the input ends. Takes the exchange's name and the configuration file. */
    public static void main(String[] args) throws IOException {
        try (Replica<?> replica = Quorate.start(Path.of(args[1]), valueOf(args[0]).machine)) {
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }
}

package io.quorate.system.compatibility.data.program.second;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import io.quorate.store.sqlite.ConstraintException;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.system.compatibility.data.program.Operation;
import io.quorate.system.compatibility.data.program.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A service with its state in SQLite. Each statement of {@link SqlScript} is one command. */
public final class Tables extends HostedService<Sql> {
    /** Returns the number of changed rows, or the violated constraint. */
    record Update(String sql) implements Command<Sql, String> {
        @Override
        public String apply(Sql db, Context context) {
            try {
                return db.update(sql) + " rows";
            } catch (ConstraintException e) {
                return "violated: " + e.getMessage();
            }
        }
    }

    /** Runs a statement that returns one column of texts. */
    record Select(String sql) implements Command<Sql, String> {
        @Override
        public String apply(Sql db, Context context) {
            return db.list(String.class, sql).toString();
        }
    }

    record Row(long large, Integer small, double real, boolean flag, String text, byte[] blob, Long missing) {}

    /** Passes each type of a value to SQLite, and reads each type of a column. */
    record Bind(String label) implements Command<Sql, String> {
        @Override
        public String apply(Sql db, Context context) {
            Object[] values = {
                Long.MIN_VALUE,
                -1,
                0.1,
                -0.0,
                2.0,
                Double.NaN,
                Double.POSITIVE_INFINITY,
                true,
                false,
                "",
                "1",
                "\u00fc\u0000\ud83d\ude00",
                new byte[0],
                new byte[] {0, -1},
                null,
                context.time(),
                context.date().toEpochMilli(),
                context.fencingNumber()
            };
            for (Object value : values) {
                db.update("insert into " + label + "_loose values(?1, ?1, ?1, ?1, ?1)", new Object[] {value});
            }
            return Trace.show(List.of(
                    db.one(Row.class, "select ?, ?, ?, ?, ?, ?, null", Long.MAX_VALUE, 7, 3, true, "t", new byte[] {1}),
                    db.optional(Long.class, "select null"),
                    db.optional(Long.class, "select 1 where false"),
                    db.list(Double.class, "values (1), (null), (1e308 * 10)")));
        }
    }

    record Later(String label) implements Command<Sql, Long> {
        @Override
        public Long apply(Sql db, Context context) {
            String insert = "insert into " + label + "_note(text) values('" + label + " timer')";
            return context.after(Duration.ofMillis(10), new Update(insert));
        }
    }

    record Content(String label) implements Query<Sql, Optional<String>> {
        @Override
        public Optional<String> ask(Sql db) {
            String rows =
                    db.list(String.class, "select * from " + label + "_content").toString();
            List<String> schema = db.list(
                    String.class, "select sql from sqlite_schema where name glob ? order by name", label + "_*");
            return rows.contains(label + " timer") ? Optional.of(schema + rows) : Optional.empty();
        }
    }

    public Tables() {
        super(StateMachine.stored(SqliteStore::open)
                .command(1, Update.class)
                .command(2, Select.class)
                .command(3, Bind.class)
                .command(4, Later.class)
                .query(5, Content.class));
    }

    @Override
    List<Command<Sql, ?>> commands(String label) {
        List<Command<Sql, ?>> commands = new ArrayList<>();
        for (String sql : SqlScript.statements(label)) {
            commands.add(command(sql));
        }
        commands.add(new Bind(label));
        commands.add(new Later(label));
        return commands;
    }

    private static Command<Sql, String> command(String sql) {
        return sql.startsWith("select") || sql.contains(" returning ") ? new Select(sql) : new Update(sql);
    }

    @Override
    Map<String, Operation> operations(Client<Sql> client) {
        return Map.of(
                "bind", args -> client.propose(new Bind(args.get(0))).join().orThrow(),
                "update", args -> client.propose(new Update(args.get(0))).join().orThrow(),
                "select", args -> client.propose(new Select(args.get(0))).join().orThrow());
    }

    @Override
    Query<Sql, Optional<String>> content(String label) {
        return new Content(label);
    }
}

package io.quorate.system.compatibility.data.program.third;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.store.sqlite.ConstraintException;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.system.compatibility.data.program.Host;
import io.quorate.system.compatibility.data.program.HostedReplica;
import io.quorate.system.compatibility.data.program.Operation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** An application that has nothing but its rows in SQLite. Each number stands for a command that writes a row. */
public abstract class SqlProgram implements Host.Service {
    abstract StateMachine<Sql> machine(Path settings);

    abstract Command<Sql, ?> write(int number);

    /** Returns a statement that selects one text for each row. */
    abstract String rows();

    /** The example {@code bank}, in the form that is on the class path. */
    public static final class Bank extends SqlProgram {
        private static final String EXAMPLE = "io.quorate.examples.bank.BankExample";

        @Override
        StateMachine<Sql> machine(Path settings) {
            return machineOf(EXAMPLE);
        }

        @Override
        Command<Sql, ?> write(int number) {
            return command(EXAMPLE + "$Deposit", "account " + number, (long) number);
        }

        @Override
        String rows() {
            return "select cast(balance as text) from account order by balance";
        }
    }

    /** The last step of the tutorial, in the form that is on the class path. */
    public static final class Tutorial extends SqlProgram {
        @Override
        StateMachine<Sql> machine(Path settings) {
            return machineOf("seats.Seats");
        }

        @Override
        Command<Sql, ?> write(int number) {
            return command("seats.Seats$Reserve", number, "Ada");
        }

        @Override
        String rows() {
            return "select cast(id as text) from seat order by id";
        }
    }

    /** Its command works only under the SQL rules of {@code failingAlone()}, in which malformed JSON can be caught. */
    public static final class Strict extends SqlProgram {
        record Parse(int number) implements Command<Sql, Long> {
            @Override
            public Long apply(Sql db, Context context) {
                try {
                    return db.update("insert into parsed values(json(?))", "{");
                } catch (ConstraintException malformed) {
                    return db.update("insert into parsed values(?)", number);
                }
            }
        }

        @Override
        StateMachine<Sql> machine(Path settings) {
            return Host.failingAloneUnlessDropped(StateMachine.stored(SqliteStore::open), settings)
                    .migration((db, context) -> db.update("create table parsed(number)"))
                    .command(1, Parse.class);
        }

        @Override
        Command<Sql, ?> write(int number) {
            return new Parse(number);
        }

        @Override
        String rows() {
            return "select cast(number as text) from parsed order by number";
        }
    }

    @Override
    public final Map<String, Operation> start(Path settings) {
        StateMachine<Sql> machine = machine(settings);
        Replica<Sql> replica = Quorate.start(settings, machine);
        Map<String, Operation> all = new HashMap<>(HostedReplica.basicOperationsOf(replica));
        all.put("calls-failing-alone", args -> machine.failsAloneFrom().isPresent());
        all.put(
                "write",
                args -> replica.propose(write(Integer.parseInt(args.get(0))))
                        .join()
                        .orThrow());
        all.put(
                "rows",
                args -> replica.read(db -> db.list(String.class, rows())).join().orThrow());
        return all;
    }

    @Override
    public final Map<String, Operation> connect(String address) {
        throw new UnsupportedOperationException("this application has no remote clients");
    }

    @SuppressWarnings("unchecked")
    private static StateMachine<Sql> machineOf(String owner) {
        try {
            Field field = Class.forName(owner).getDeclaredField("MACHINE");
            field.setAccessible(true);
            return (StateMachine<Sql>) field.get(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @SuppressWarnings("unchecked")
    private static Command<Sql, ?> command(String record, Object... components) {
        try {
            Constructor<?> constructor = Class.forName(record).getDeclaredConstructors()[0];
            constructor.setAccessible(true);
            return (Command<Sql, ?>) constructor.newInstance(components);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}

package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.sqlite.Function;
import org.sqlite.core.Codes;

/**
 * Replaces or refuses each SQL function that is not among the {@link SafeFunctions}. This also covers their calls in
 * defaults, views and triggers.
 */
final class Functions implements AutoCloseable {
    /** Follows the name of a date function whose arguments ask for the clock or the time zone. */
    static final String USES_CLOCK = " is not deterministic with the current time, 'localtime' or 'utc': ";

    private static final String USE_CONTEXT = "pass the time of the command's Context as a value";

    private static final Map<String, List<String>> REFUSED_BY_ADVICE = Map.of(
            "choose the number outside of SQL, and pass it as a value",
            List.of("random", "randomblob"),
            USE_CONTEXT,
            List.of("current_date", "current_time", "current_timestamp"),
            "use RETURNING, or the result of update(...)",
            List.of("changes", "total_changes", "last_insert_rowid"));

    private static final List<String> DATES =
            List.of("date", "time", "datetime", "julianday", "unixepoch", "strftime", "timediff");

    /**
     * A function of the driver or of an extension yields only to one with the same number of arguments and the same encoding.
     * The driver asks for {@code SQLITE_UTF16}, which this flag turns into {@code SQLITE_ANY}.
     */
    private static final int ALSO_UTF8 = 1;

    /** Read once, because a process has one library. */
    private static final AtomicReference<List<Signature>> UNSAFE = new AtomicReference<>();

    private record Signature(String name, int arguments) {}

    /** Has the original date functions. */
    private final Database calculator;

    /** The statements of the calculator, by the name of the function and the number of its arguments. */
    private final Map<String, Prepared> calls = new HashMap<>();

    Functions() throws SQLException {
        calculator = Database.inMemory();
    }

    void install(Database database) throws SQLException {
        install(database, () -> true);
    }

    /** Installs functions, some of which refuse more if {@link Transaction#mayRefuse} allows that. */
    void install(Database database, BooleanSupplier mayRefuse) throws SQLException {
        LongPatterns.refuseIn(database);
        for (Signature function : unsafeFunctions()) {
            String name = function.name;
            int arguments = function.arguments;
            if (TextFunction.NAMES.contains(name)) {
                Function.create(database.connection(), name, new TextFunction(name, mayRefuse), arguments, ALSO_UTF8);
            } else if (ExtensionFunction.NAMES.contains(name)) {
                Function.create(
                        database.connection(),
                        name,
                        new ExtensionFunction(name, database, mayRefuse),
                        arguments,
                        ALSO_UTF8);
            } else if (REFUSED_BY_ADVICE.values().stream().noneMatch(names -> names.contains(name))) {
                Function.create(database.connection(), name, new Refused(refusal(name)), arguments, ALSO_UTF8);
            }
        }
        for (var group : REFUSED_BY_ADVICE.entrySet()) {
            for (String name : group.getValue()) {
                Function.create(
                        database.connection(), name, new Refused(name + " is not deterministic: " + group.getKey()));
            }
        }
        for (String name : DATES) {
            Function.create(database.connection(), name, new DateFunction(name), Function.FLAG_DETERMINISTIC);
        }
    }

    static String refusal(String name) {
        return name + " is refused, because it is not known to be safe and equal on all replicas: compute the value"
                + " outside of SQL";
    }

    /** Returns the functions of the library that neither are safe nor compute dates. */
    private List<Signature> unsafeFunctions() throws SQLException {
        if (UNSAFE.get() == null) {
            UNSAFE.set(calculator.run("select distinct name, max(narg, -1) from pragma_function_list").stream()
                    .map(row -> new Signature((String) row[0], ((Long) row[1]).intValue()))
                    .filter(function -> !SafeFunctions.ALL.contains(function.name) && !DATES.contains(function.name))
                    .toList());
        }
        return UNSAFE.get();
    }

    static boolean isAllowed(String name) {
        return SafeFunctions.ALL.contains(name) || TextFunction.NAMES.contains(name) || DATES.contains(name);
    }

    /** Calls a function in a generated column, where SQLite itself refuses to use the clock and the time zone. */
    private Object calculate(String name, Object[] arguments) throws SQLException {
        String table = name + arguments.length;
        Prepared call = calls.get(table);
        if (call == null || !call.isOpen()) {
            List<String> columns =
                    IntStream.range(0, arguments.length).mapToObj(i -> "a" + i).toList();
            calculator.run("create table if not exists " + table + "(id integer primary key, result as (" + name + "("
                    + String.join(",", columns) + "))" + (columns.isEmpty() ? "" : ",") + String.join(",", columns)
                    + ")");
            call = calculator.prepare("replace into " + table + " values(1"
                    + String.join("", Collections.nCopies(arguments.length, ",?")) + ") returning result");
            calls.put(table, call);
        }
        try {
            call.start(arguments);
            return call.row()[0];
        } finally {
            call.reset();
        }
    }

    @Override
    public void close() throws SQLException {
        calculator.close();
    }

    /** Fails each call. */
    private static final class Refused extends Function {
        private final String message;

        Refused(String message) {
            this.message = message;
        }

        @Override
        protected void xFunc() throws SQLException {
            error(message);
        }
    }

    /** Fails the calls that depend on the clock or the time zone. */
    private final class DateFunction extends Function {
        private final String name;

        DateFunction(String name) {
            this.name = name;
        }

        @Override
        protected void xFunc() throws SQLException {
            Object[] arguments = new Object[args()];
            for (int i = 0; i < arguments.length; i++) {
                arguments[i] = argument(i);
            }
            try {
                answer(calculate(name, arguments));
            } catch (SQLException e) {
                boolean hasTime = arguments.length > (name.equals("strftime") ? 1 : 0);
                error(
                        String.valueOf(e.getMessage()).contains("non-deterministic")
                                ? name + (hasTime ? USES_CLOCK : " is not deterministic without a time: ") + USE_CONTEXT
                                : e.getMessage());
            }
        }

        private Object argument(int index) throws SQLException {
            return switch (value_type(index)) {
                case Codes.SQLITE_INTEGER -> value_long(index);
                case Codes.SQLITE_FLOAT -> value_double(index);
                case Codes.SQLITE_NULL -> null;
                default -> value_text(index);
            };
        }

        private void answer(Object value) throws SQLException {
            if (value instanceof Long number) {
                result(number.longValue());
            } else if (value instanceof Double number) {
                result(number.doubleValue());
            } else if (value instanceof String text) {
                result(text);
            } else {
                result();
            }
        }
    }
}

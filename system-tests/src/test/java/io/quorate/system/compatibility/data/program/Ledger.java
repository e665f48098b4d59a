package io.quorate.system.compatibility.data.program;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A state that lists every applied command, so that a lost, repeated or reordered one is visible. */
public final class Ledger {
    public static final StateMachine<Ledger> COMMANDS =
            StateMachine.of(Ledger::new).command(1, Append.class).command(2, Tick.class);

    public static final StateMachine<Ledger> MACHINE =
            COMMANDS.with(100, Coordination.MACHINE).version(2).version(3);

    private final List<String> lines = new ArrayList<>();

    /** Adds a line, and returns it. Throws after that if the name ends with {@code .throws}. */
    record Append(String name) implements Command<Ledger, String> {
        @Override
        public String apply(Ledger ledger, Context context) {
            String line = ledger.append(name, context);
            if (name.endsWith(".throws")) {
                throw new IllegalArgumentException("a bug in " + name);
            }
            return line;
        }
    }

    /**
     * Adds a numbered line, and sets a timer for the next one. Each series therefore has one waiting timer whenever its
     * process ends, however slow the machine is.
     */
    record Tick(String series, long number, long millis, boolean byCalendar) implements Command<Ledger, String> {
        @Override
        public String apply(Ledger ledger, Context context) {
            Tick next = new Tick(series, number + 1, millis, byCalendar);
            if (byCalendar) {
                context.at(context.date().plusMillis(millis), next);
            } else {
                context.after(Duration.ofMillis(millis), next);
            }
            return ledger.append(series + "-" + number, context);
        }
    }

    /** Adds a line, and returns it. */
    public String append(String name, Context context) {
        String line = name + "," + context.index() + "," + context.version() + "," + context.time();
        lines.add(line);
        return line;
    }

    /** Returns all lines, separated by spaces. A line has a name, and the index, version and time of its command. */
    public String text() {
        return String.join(" ", lines);
    }
}

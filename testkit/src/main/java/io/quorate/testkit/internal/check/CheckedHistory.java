package io.quorate.testkit.internal.check;

import io.quorate.api.Command;
import io.quorate.api.StateMachine;
import io.quorate.internal.format.CommandFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * One way in which a cluster may meet the commands of a {@code StateMachineCheck}.
 *
 * @param version the version in which it begins, with an empty state
 * @param before the positions of the commands that it applies in that version
 * @param after the positions of those that follow the switch to the newest version
 */
record CheckedHistory(int version, List<Integer> before, List<Integer> after) {
    /** Returns the history of a cluster that has the newest version before its first command. */
    static CheckedHistory newest(StateMachine<?> machine, int commands) {
        return new CheckedHistory(machine.version(), positions(0, commands), List.of());
    }

    /**
     * Returns the histories that begin before a migration, or before commands fail alone. One switches at the first command
     * that needs it. If older commands follow that one, another history applies all older commands before the switch.
     */
    static List<CheckedHistory> upgrades(
            StateMachine<?> machine, CommandFormat format, List<? extends Command<?, ?>> commands) {
        NavigableSet<Integer> changes = new TreeSet<>(machine.migrations().keySet());
        machine.failsAloneFrom().ifPresent(changes::add);
        List<CheckedHistory> histories = new ArrayList<>();
        for (int change : changes.tailSet(2)) {
            CheckedHistory allOlder = before(change, format, commands);
            List<Integer> older = allOlder.before;
            int first = 0;
            while (older.contains(first)) {
                first++;
            }
            histories.add(new CheckedHistory(change - 1, positions(0, first), positions(first, commands.size())));
            if (older.size() > first) {
                histories.add(allOlder);
            }
        }
        return histories;
    }

    /** Returns the history that applies all commands of earlier versions before it reaches a version. */
    static CheckedHistory before(int version, CommandFormat format, List<? extends Command<?, ?>> commands) {
        List<Integer> older = positions(0, commands.size()).stream()
                .filter(position -> format.version(commands.get(position)) < version)
                .toList();
        return new CheckedHistory(version - 1, older, List.of());
    }

    private static List<Integer> positions(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }

    /** Tells the developer how an upgrade has reached a mistake. */
    String text() {
        return "This cluster began in version " + version + ", and applied "
                + (before.isEmpty()
                        ? "no command"
                        : "the commands "
                                + before.stream().map(position -> position + 1).toList())
                + " before its switch to the newest version. Until a switch, commands run on the earlier schema: use the new"
                + " one only behind a test of context.version().";
    }
}

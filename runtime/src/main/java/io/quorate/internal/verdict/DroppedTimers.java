package io.quorate.internal.verdict;

import io.quorate.internal.state.Thrown;
import java.util.List;
import java.util.TreeMap;

/**
 * Keeps the last commands of timers that have thrown on this node and do not stay in the state, for {@code admin status}. An operator needs their values to
 * redo the work, but the log has only a timer's number, and the log output has no values. Owned by the loop.
 */
final class DroppedTimers {
    private static final int MAX = 20;

    private final TreeMap<Long, String> commands = new TreeMap<>();

    /** Ignores an entry that is not a timer's. */
    void add(Thrown thrown) {
        if (thrown.failure().timerDate().isPresent()) {
            commands.put(thrown.index(), thrown.values());
            if (commands.size() > MAX) {
                commands.pollFirstEntry();
            }
        }
    }

    List<String> notes() {
        return commands.entrySet().stream()
                .map(one -> "the timer that threw at index " + one.getKey() + " had the command " + one.getValue())
                .toList();
    }
}

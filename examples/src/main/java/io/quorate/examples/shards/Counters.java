package io.quorate.examples.shards;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import java.util.Map;
import java.util.TreeMap;

/** The state of one group: a counter for each of its keys. The state machine does not know of other groups. */
public final class Counters {
    public static final StateMachine<Counters> MACHINE =
            StateMachine.of(Counters::new).command(1, Add.class).query(2, Count.class);

    private final Map<String, Long> counts = new TreeMap<>();

    /** Adds to the counter of a key, and returns the sum. */
    public record Add(String key, long amount) implements Command<Counters, Long> {
        @Override
        public Long apply(Counters state, Context context) {
            return state.counts.merge(key, amount, Long::sum);
        }
    }

    /** Returns the counter of a key. */
    public record Count(String key) implements Query<Counters, Long> {
        @Override
        public Long ask(Counters state) {
            return state.counts.getOrDefault(key, 0L);
        }
    }
}

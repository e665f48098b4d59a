package io.quorate.system.states;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** A cache of two entries in a class of its own, whose mapping can forget the access order. */
final class LruCaches {
    static final class Cache {
        final LinkedHashMap<String, Long> entries;

        Cache(LinkedHashMap<String, Long> entries) {
            this.entries = entries;
        }
    }

    record Saved(LinkedHashMap<String, Long> entries) {}

    final Cache sessions = new Cache(new LinkedHashMap<>(4, 0.75f, true));

    record Use(String key) implements Command<LruCaches, Void> {
        @Override
        public Void apply(LruCaches state, Context context) {
            Map<String, Long> entries = state.sessions.entries;
            entries.put(key, context.index());
            if (entries.size() > 2) {
                entries.remove(entries.keySet().iterator().next());
            }
            return null;
        }
    }

    static Program<LruCaches> saving(UnaryOperator<LinkedHashMap<String, Long>> save) {
        return new Program<>(
                () -> StateMachine.of(LruCaches::new)
                        .command(1, Use.class)
                        .value(2, Saved.class)
                        .value(
                                3,
                                Cache.class,
                                Saved.class,
                                cache -> new Saved(save.apply(cache.entries)),
                                saved -> new Cache(saved.entries)),
                List.of(new Use("a"), new Use("b"), new Use("c")));
    }
}

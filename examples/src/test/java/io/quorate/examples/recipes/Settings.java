package io.quorate.examples.recipes;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Keeps the last change of each key in the order of the log, so that one watch can follow any number of keys. */
final class Settings {
    private final TreeMap<String, Long> versions = new TreeMap<>();
    private final TreeMap<Long, Change> changes = new TreeMap<>();

    record Change(long version, String key, Optional<String> value) {}

    record Write(String key, Optional<String> value) implements Command<Settings, Void> {
        @Override
        public Void apply(Settings state, Context context) {
            Long earlier = state.versions.put(key, context.index());
            if (earlier != null) {
                state.changes.remove(earlier);
            }
            state.changes.put(context.index(), new Change(context.index(), key, value));
            return null;
        }
    }

    record ChangesAfter(long version) implements Query<Settings, Optional<List<Change>>> {
        @Override
        public Optional<List<Change>> ask(Settings state) {
            var newer = state.changes.tailMap(version, false).values().iterator();
            List<Change> page = new ArrayList<>();
            while (newer.hasNext() && page.size() < 1_000) {
                page.add(newer.next());
            }
            return page.isEmpty() ? Optional.empty() : Optional.of(page);
        }
    }

    static final StateMachine<Settings> MACHINE = StateMachine.of(Settings::new)
            .command(1, Write.class)
            .query(2, ChangesAfter.class)
            .value(3, Change.class);

    // @start region=follower
    static long followOnce(Client<Settings> client, long version, Map<String, String> copy) {
        List<Change> page = client.watch(new ChangesAfter(version)).join();
        for (Change change : page) {
            change.value().ifPresentOrElse(value -> copy.put(change.key(), value), () -> copy.remove(change.key()));
        }
        return page.get(page.size() - 1).version();
    }
    // @end region=follower
}

package io.quorate.system.compatibility.data.program.second;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import io.quorate.store.rocksdb.KeyValues;
import io.quorate.store.rocksdb.RocksStore;
import io.quorate.system.compatibility.data.program.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A service with its state in RocksDB. */
public final class SortedKeys extends HostedService<KeyValues> {
    /** Writes or deletes a key, and returns its previous value. */
    record Put(String key, Optional<byte[]> value) implements Command<KeyValues, Optional<byte[]>> {
        @Override
        public Optional<byte[]> apply(KeyValues db, Context context) {
            Optional<byte[]> previous = db.get(bytes(key));
            value.ifPresentOrElse(present -> db.put(bytes(key), present), () -> db.delete(bytes(key)));
            return previous;
        }
    }

    /** Changes keys before and after the position of a scan, and returns the visited ones. */
    record Sweep(String label) implements Command<KeyValues, List<String>> {
        @Override
        public List<String> apply(KeyValues db, Context context) {
            List<String> visited = new ArrayList<>();
            db.scan(bytes(label + " b"), (key, value) -> {
                visited.add(new String(key, UTF_8));
                db.put(bytes(label + " a behind"), key);
                db.put(bytes(label + " c ahead"), key);
                db.delete(bytes(label + " d"));
                return visited.size() < 4;
            });
            return visited;
        }
    }

    record Later(String label) implements Command<KeyValues, Long> {
        @Override
        public Long apply(KeyValues db, Context context) {
            return context.after(Duration.ofMillis(10), put(label + " timer", 1));
        }
    }

    record Content(String label) implements Query<KeyValues, Optional<String>> {
        @Override
        public Optional<String> ask(KeyValues db) {
            List<String> items = new ArrayList<>();
            db.scan(new byte[0], (key, value) -> items.add(new String(key, UTF_8) + "=" + Trace.show(value)));
            items.removeIf(item -> !item.startsWith(label + " "));
            return db.get(bytes(label + " timer")).map(fired -> items.toString());
        }
    }

    public SortedKeys() {
        super(StateMachine.stored(RocksStore::open)
                .command(1, Put.class)
                .command(2, Sweep.class)
                .command(3, Later.class)
                .query(4, Content.class));
    }

    @Override
    List<Command<KeyValues, ?>> commands(String label) {
        return List.of(
                put("", 1),
                put(label + " b", 1),
                put(label + " b", 2),
                put(label + " c", 0),
                put(label + " d", 3),
                put(label + " \u00fc after all ASCII", 300),
                put(label + " deleted", 1),
                new Put(label + " deleted", Optional.empty()),
                new Put(label + " absent", Optional.empty()),
                new Sweep(label),
                new Later(label));
    }

    @Override
    Query<KeyValues, Optional<String>> content(String label) {
        return new Content(label);
    }

    private static Put put(String key, int length) {
        return new Put(key, Optional.of(bytes("v".repeat(length))));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}

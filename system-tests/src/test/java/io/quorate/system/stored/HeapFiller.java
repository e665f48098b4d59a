package io.quorate.system.stored;

import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.store.rocksdb.RocksStore;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Fills the heap of a node in steps, takes a snapshot after each one, and prints its number. It ends when three quarters are in use. */
final class HeapFiller {
    static final String STEP = "has served after step ";

    private static final int STEP_BYTES = 1 << 20;
    private static final int ITEM_BYTES = 500;
    private static final int RESULT_BYTES = 32 << 10;

    /** What fills the heap. The locks of {@code coordination} are the state of a part. */
    enum Load {
        TIMERS,
        SESSIONS,
        PART
    }

    /** An empty state, and the state of the part. */
    static final class Items {
        final TreeMap<Integer, String> items = new TreeMap<>();
    }

    record Keep(int count) implements Command<Items, Void> {
        @Override
        public Void apply(Items part, Context context) {
            for (int i = 0; i < count; i++) {
                part.items.put(part.items.size(), "x".repeat(ITEM_BYTES));
            }
            return null;
        }
    }

    /** Sets timers, and returns a result for its session. */
    record Fill(int timers, byte[] padding) implements Command<Object, byte[]> {
        @Override
        public byte[] apply(Object state, Context context) {
            for (int i = 0; i < timers; i++) {
                context.after(Duration.ofDays(1), new Fill(0, new byte[ITEM_BYTES]));
            }
            return new byte[RESULT_BYTES];
        }
    }

    private static final StateMachine<Items> PART = StateMachine.of(Items::new).command(1, Keep.class);

    private HeapFiller() {}

    /** Takes {@code memory}, {@code sqlite} or {@code rocksdb}, a {@link Load}, and a directory. */
    public static void main(String[] args) {
        Map<String, Object> settings = new HashMap<>(Map.of(
                "cluster", "heap",
                "node", "n1",
                "protocol", "raft",
                "members.n1", FreePorts.address(),
                "sessions.max-bytes", "1 GiB",
                "storage-file.directory", args[2]));
        if (!args[0].equals("memory")) {
            settings.put("state.directory", Path.of(args[2], "state").toString());
        }
        StateMachine<Object> machine = machine(args[0]).command(1, Fill.class).with(100, PART);
        try (Replica<Object> replica =
                Quorate.start(ConfigFactory.parseMap(settings).atKey("quorate"), machine)) {
            for (int step = 1; hasRoom(); step++) {
                fill(replica, Load.valueOf(args[1]));
                replica.snapshot().join();
                replica.read(state -> true).join().orThrow();
                System.out.println(STEP + step);
            }
        }
    }

    private static boolean hasRoom() {
        Runtime runtime = Runtime.getRuntime();
        runtime.gc();
        return runtime.totalMemory() - runtime.freeMemory() < runtime.maxMemory() / 4 * 3;
    }

    private static StateMachine<Object> machine(String home) {
        return switch (home) {
            case "sqlite" -> StateMachine.stored(directory -> new CountedStore(SqliteStore.open(directory)));
            case "rocksdb" -> StateMachine.stored(directory -> new CountedStore(RocksStore.open(directory)));
            default -> StateMachine.of(Items::new);
        };
    }

    private static void fill(Replica<Object> replica, Load load) {
        switch (load) {
            case TIMERS ->
                replica.propose(new Fill(STEP_BYTES / ITEM_BYTES, new byte[0]))
                        .join()
                        .orThrow();
            case PART ->
                replica.part(PART)
                        .propose(new Keep(STEP_BYTES / ITEM_BYTES))
                        .join()
                        .orThrow();
            case SESSIONS -> {
                for (int i = 0; i < STEP_BYTES / RESULT_BYTES; i++) {
                    replica.session()
                            .join()
                            .propose(new Fill(0, new byte[0]))
                            .join()
                            .orThrow();
                }
            }
        }
    }
}

package io.quorate.system.compatibility.data;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.internal.format.Application;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/** Prints the length and the checksum of snapshots of many shapes and sizes. It runs on the baseline and on the present build. */
final class SnapshotShapes {
    private static final int BLOCK = 1 << 16;

    private static final StateMachine<State> MACHINE = StateMachine.of(State::new)
            .command(1, Fill.class)
            .value(2, Shape.class)
            .value(3, Folder.class);
    private static final StateMachine<Shell> WITH_PART =
            StateMachine.of(Shell::new).with(2, MACHINE);

    enum Shape {
        FLAT,
        NESTED,
        BY_ACCESS,
        ARRAYS,
        RECORD,
        NUMBERS,
        BUFFER
    }

    record Folder(String name, TreeMap<Integer, String> documents) {}

    static final class Shell {}

    static final class State {
        final TreeMap<Integer, String> flat = new TreeMap<>();
        final TreeMap<String, TreeMap<Integer, String>> nested = new TreeMap<>();
        final TreeMap<String, LinkedHashMap<Integer, String>> caches = new TreeMap<>();
        final ArrayList<byte[]> arrays = new ArrayList<>();
        Folder folder;
        long[] numbers;
        ByteBuffer buffer;
    }

    record Fill(Shape shape, int bytes) implements Command<State, Void> {
        @Override
        public Void apply(State state, Context context) {
            switch (shape) {
                case FLAT -> state.flat.putAll(documents(bytes));
                case NESTED -> {
                    state.nested.put("a", documents(BLOCK / 2));
                    state.nested.put("b", documents(bytes));
                    state.nested.put("c", documents(100));
                }
                case BY_ACCESS -> {
                    LinkedHashMap<Integer, String> cache = new LinkedHashMap<>(16, 0.75f, true);
                    cache.putAll(documents(bytes));
                    cache.put(0, "the newest");
                    state.caches.put("a", cache);
                }
                case ARRAYS -> state.arrays.addAll(List.of(new byte[bytes], new byte[1], new byte[bytes]));
                case RECORD -> state.folder = new Folder("a", documents(bytes));
                case NUMBERS ->
                    state.numbers = IntStream.range(0, bytes / 8)
                            .mapToLong(i -> (1L << 50) + i)
                            .toArray();
                case BUFFER -> state.buffer = ByteBuffer.allocate(bytes).putInt(bytes);
            }
            return null;
        }
    }

    private SnapshotShapes() {}

    private static TreeMap<Integer, String> documents(int bytes) {
        TreeMap<Integer, String> all = new TreeMap<>();
        for (int left = bytes; left > 0; left -= 500) {
            all.put(all.size(), "x".repeat(Math.min(left, 495)));
        }
        return all;
    }

    public static void main(String[] args) throws IOException {
        // The end of a block, the size of the writer's buffer, and the size above which an item is encoded twice.
        int kept = (int) (Runtime.getRuntime().maxMemory() / 32);
        for (int limit : List.of(BLOCK, 2 * BLOCK, kept, kept + 2 * BLOCK)) {
            for (Shape shape : Shape.values()) {
                for (int offset : List.of(-2_000, 2_000)) {
                    print(new Fill(shape, limit + offset));
                }
            }
        }
        for (int limit : List.of(BLOCK, 2 * BLOCK)) {
            for (int offset = -16; offset <= 2; offset++) {
                print(new Fill(Shape.ARRAYS, limit + offset));
            }
        }
    }

    private static void print(Fill fill) throws IOException {
        for (StateMachine<?> machine : List.of(MACHINE, WITH_PART)) {
            Application<?> application = new Application<>(machine);
            application.apply(fill, null);
            byte[] snapshot = save(application);
            application.load(new ByteArrayInputStream(snapshot));
            System.out.println(fill + " with " + machine.parts().size() + " parts: " + describe(snapshot)
                    + "; after a load: " + describe(save(application)));
        }
    }

    private static byte[] save(Application<?> application) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        application.save(out);
        return out.toByteArray();
    }

    private static String describe(byte[] snapshot) {
        CRC32C checksum = new CRC32C();
        checksum.update(snapshot);
        return snapshot.length + " bytes, checksum " + checksum.getValue();
    }
}

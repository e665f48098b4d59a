package io.quorate.system.compatibility.data.formats;

import io.quorate.api.Codec;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Since;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** An application with every type that the generated formats support. Its fields and numbers must never change. */
final class SampleState {
    static final StateMachine<SampleState> MACHINE = StateMachine.of(SampleState::new)
            .command(1, Store.class)
            .command(2, Schedule.class)
            .command(300, Custom.class, new CustomCodec())
            .value(10, Numbers.class)
            .value(11, Simple.class)
            .value(12, Groups.class)
            .value(13, Colour.class)
            .value(14, Absent.class)
            .with(100, Coordination.MACHINE)
            .version(2)
            .replacingValues();

    private final List<Item> list = new ArrayList<>();
    private final TreeMap<String, Long> map = new TreeMap<>();
    private long count;

    sealed interface Item {}

    enum Colour {
        RED,
        GREEN
    }

    record Numbers(
            boolean flag,
            byte tiny,
            short small,
            char letter,
            int medium,
            long large,
            float rough,
            double exact,
            Long boxed)
            implements Item {}

    record Simple(
            String text, String invalidText, ByteBuffer buffer, Instant date, Duration duration, UUID id, Colour colour)
            implements Item {}

    record Groups(
            List<byte[]> list,
            Deque<Integer> deque,
            LinkedHashSet<String> set,
            SortedSet<Long> sorted,
            LinkedHashMap<String, Colour> map,
            SortedMap<Integer, String> sortedMap,
            Optional<Item> optional)
            implements Item {}

    /** Has null in the middle, and default values at the end, which the format leaves out. */
    record Absent(
            String first,
            Integer second,
            int third,
            Optional<String> fourth,
            @Since(2) long fifth) implements Item {}

    record Store(Item item) implements Command<SampleState, Item> {
        @Override
        public Item apply(SampleState state, Context context) {
            state.list.add(item);
            state.map.put("item " + state.count++, context.index());
            return item;
        }
    }

    /** Sets a timer that is due soon, and one of each kind that waits. */
    record Schedule() implements Command<SampleState, Void> {
        @Override
        public Void apply(SampleState state, Context context) {
            context.after(Duration.ofMillis(1), new Custom("soon"));
            context.after(Duration.ofDays(1), new Custom("running"));
            context.at(Instant.ofEpochSecond(4_000_000_000L), new Custom("calendar"));
            return null;
        }
    }

    record Custom(String text) implements Command<SampleState, Long> {
        @Override
        public Long apply(SampleState state, Context context) {
            state.map.put(text, context.time());
            return context.time();
        }
    }

    private static final class CustomCodec implements Codec<Custom> {
        @Override
        public byte[] encode(Custom command) {
            return Codec.text().encode(command.text());
        }

        @Override
        public Custom decode(ByteBuffer bytes) {
            return new Custom(Codec.text().decode(bytes));
        }
    }

    /** Returns one item of each class, by the name of its sample. */
    static SortedMap<String, Item> items() {
        Absent absent = new Absent(null, null, 3, Optional.empty(), 0);
        return new TreeMap<>(Map.of(
                "numbers", new Numbers(true, (byte) -2, (short) 300, 'é', -70_000, Long.MAX_VALUE, 1.5f, -2.25, 7L),
                "simple",
                        new Simple(
                                "é€",
                                "\uD800",
                                ByteBuffer.wrap(new byte[] {1, 2}),
                                Instant.ofEpochSecond(-5, 6),
                                Duration.ofSeconds(7, 8),
                                new UUID(9, 10),
                                Colour.GREEN),
                "groups",
                        new Groups(
                                List.of(new byte[] {1}, new byte[0]),
                                new ArrayDeque<>(List.of(3, 2)),
                                new LinkedHashSet<>(List.of("b", "a")),
                                new TreeSet<>(List.of(5L, 4L)),
                                new LinkedHashMap<>(Map.of("k", Colour.RED)),
                                new TreeMap<>(Map.of(1, "v")),
                                Optional.of(absent)),
                "absent", absent));
    }
}

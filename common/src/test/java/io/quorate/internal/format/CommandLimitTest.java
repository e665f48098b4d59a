package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.internal.Texts;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The encoding of a command stops at its limit, whichever component is too large. */
class CommandLimitTest {
    private static final int LIMIT = 10_000;

    sealed interface Value {}

    record Bytes(Optional<byte[]> bytes) implements Value {}

    record Buffer(ByteBuffer buffer) implements Value {}

    record Text(String text) implements Value {}

    record Ids(List<UUID> ids) implements Value {}

    record Names(Set<String> names) implements Value {}

    record Table(Map<Integer, String> table) implements Value {}

    record Pair(Value left, Value right) implements Value {}

    record Put(Value value) implements Command<Texts, Void> {
        @Override
        public Void apply(Texts state, Context context) {
            return null;
        }
    }

    private static final StateMachine<Texts> MACHINE = Texts.MACHINE
            .command(200, Put.class)
            .value(2, Bytes.class)
            .value(3, Buffer.class)
            .value(4, Text.class)
            .value(5, Ids.class)
            .value(6, Names.class)
            .value(7, Table.class)
            .value(8, Pair.class);

    private final CommandFormat format = new Application<>(MACHINE).commands();

    /** Each function creates a value with at least about the given number of bytes. */
    static Stream<Named<IntFunction<Value>>> values() {
        String line = "x".repeat(500);
        return Stream.of(
                Named.of("array", size -> new Bytes(Optional.of(new byte[size]))),
                Named.of("buffer", size -> new Buffer(ByteBuffer.allocate(size))),
                Named.of("text", size -> new Text("\u20ac".repeat(size))),
                Named.of("list", size -> new Ids(Collections.nCopies(size / 16, new UUID(1, 2)))),
                Named.of("set", size -> new Names(lines(size).map(i -> line + i).collect(Collectors.toSet()))),
                Named.of("map", size -> new Table(lines(size).collect(Collectors.toMap(i -> i, i -> line)))),
                Named.of("records", CommandLimitTest::tree));
    }

    private static Stream<Integer> lines(int size) {
        return IntStream.range(0, size / 500).boxed();
    }

    private static Value tree(int size) {
        Value half = size < 4 ? null : tree(size / 2);
        return new Pair(half, half);
    }

    @ParameterizedTest
    @MethodSource("values")
    void aRefusalNeedsLittleMemory(IntFunction<Value> value) {
        Put command = new Put(value.apply(200 * LIMIT));
        long bytes = Allocations.of(() -> assertThrows(TooLargeException.class, () -> format.encode(command, LIMIT)));
        assertThat(bytes).isLessThan(20 * LIMIT);
    }

    @ParameterizedTest
    @MethodSource("values")
    void theLimitIsExact(IntFunction<Value> value) {
        Put command = new Put(value.apply(1_000));
        byte[] whole = format.encode(command);
        assertThat(format.encode(command, whole.length)).isEqualTo(whole);
        for (int max = 1; max < whole.length; max += max < whole.length - 40 ? 13 : 1) {
            int limit = max;
            assertThrows(TooLargeException.class, () -> format.encode(command, limit), "a limit of " + limit);
        }
    }

    @Test
    void theLimitAlsoHoldsForACodecOfTheApplication() {
        assertThat(format.encode(new Texts.Text("abc"), 4)).hasSize(4);
        assertThatThrownBy(() -> format.encode(new Texts.Text("abcd"), 4))
                .isInstanceOf(TooLargeException.class)
                .hasMessageContaining("at most 4 bytes are allowed (limits.command-bytes)");
    }
}

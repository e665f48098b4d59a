package io.quorate.internal.admin;

import io.quorate.api.Codec;
import io.quorate.spi.MalformedException;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Encodes the requests and answers of {@code admin}: the number of a type, and then its fields. Releases must understand
 * each other, so a changed type gets a new number and keeps its old reader; the last added number is written.
 *
 * @param <C> the type of all messages
 */
final class TaggedCodec<C> implements Codec<C> {
    private final Map<Class<?>, Kind<? extends C>> byType = new HashMap<>();
    private final Map<Integer, Kind<? extends C>> byNumber = new TreeMap<>();
    private final int maxBytes;

    private record Kind<T>(int number, Class<T> type, BiConsumer<T, WireOutput> writer, Function<WireInput, T> reader) {
        void write(Object command, WireOutput out) {
            writer.accept(type.cast(command), out.number(number));
        }
    }

    /** Creates a codec without types, with a limit on the size of a message. */
    TaggedCodec(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /**
     * Adds a type. The codec must not be in use yet.
     *
     * @param number its permanent number, at least 0
     * @param type its class; subclasses are not included
     * @param writer writes its fields
     * @param reader reads them in the same order
     * @throws IllegalArgumentException if the number is negative or taken
     */
    <T extends C> TaggedCodec<C> add(
            int number, Class<T> type, BiConsumer<T, WireOutput> writer, Function<WireInput, T> reader) {
        if (number < 0 || byNumber.containsKey(number)) {
            throw new IllegalArgumentException(
                    number < 0 ? "a negative number: " + number : "number " + number + " is taken");
        }
        Kind<T> kind = new Kind<>(number, type, writer, reader);
        byNumber.put(number, kind);
        byType.put(type, kind);
        return this;
    }

    /**
     * Encodes a message.
     *
     * @throws IllegalArgumentException if its type was not added, if it is too large, or if its writer refuses it
     */
    @Override
    public byte[] encode(C command) {
        String name = command.getClass().getSimpleName();
        Kind<? extends C> kind = byType.get(command.getClass());
        if (kind == null) {
            throw new IllegalArgumentException(
                    "the codec has no number for " + name + "; add this type on all nodes before you use it");
        }
        WireOutput out = new WireOutput(maxBytes);
        try {
            kind.write(command, out);
            return out.toBytes();
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    "cannot encode a " + name + " in " + maxBytes + " bytes: " + e.getMessage(), e);
        }
    }

    @Override
    public C decode(ByteBuffer bytes) {
        try {
            return new WireInput(bytes).whole(in -> {
                int number = in.number(Integer.MAX_VALUE);
                if (!byNumber.containsKey(number)) {
                    throw new MalformedException("unknown number " + number + "; the sender has a newer codec");
                }
                return byNumber.get(number).reader.apply(in);
            });
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("the bytes cannot be decoded: " + e.getMessage(), e);
        }
    }
}

package io.quorate.internal.messages;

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
 * Encodes the requests and answers of visitors: the number of a type, and then its fields. Releases must understand
 * each other, so a changed type gets a new number and keeps its old reader; the last added number is written.
 *
 * @param <C> the type of all messages
 */
public final class TaggedCodec<C> implements Codec<C> {
    private final Map<Class<?>, Kind<? extends C>> byType = new HashMap<>();
    private final Map<Integer, Kind<? extends C>> byNumber = new TreeMap<>();
    private final int maxBytes;

    private record Kind<T>(int number, Class<T> type, BiConsumer<T, WireOutput> writer, Function<WireInput, T> reader) {
        void write(Object command, WireOutput out) {
            writer.accept(type.cast(command), out.number(number));
        }
    }

    /** Creates a codec without types, with a limit on the size of a message. */
    public TaggedCodec(int maxBytes) {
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
    public <T extends C> TaggedCodec<C> add(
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
        Kind<? extends C> kind = kind(command);
        WireOutput out = new WireOutput(maxBytes);
        try {
            kind.write(command, out);
            return out.toBytes();
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    "cannot encode a " + command.getClass().getSimpleName() + " in " + maxBytes + " bytes: "
                            + e.getMessage(),
                    e);
        }
    }

    /** Appends a message to others. */
    public void write(C message, WireOutput out) {
        kind(message).write(message, out);
    }

    private Kind<? extends C> kind(C message) {
        Kind<? extends C> kind = byType.get(message.getClass());
        if (kind == null) {
            throw new IllegalArgumentException("the codec has no number for "
                    + message.getClass().getSimpleName() + "; add this type on all nodes before you use it");
        }
        return kind;
    }

    /**
     * Reads the next message.
     *
     * @throws MalformedException if it is invalid
     */
    public C read(WireInput in) {
        return read(in.number(Integer.MAX_VALUE), in);
    }

    /** Reads the fields of a message, whose number was read already. */
    C read(int number, WireInput in) {
        Kind<? extends C> kind = byNumber.get(number);
        if (kind == null) {
            throw new MalformedException("unknown number " + number + "; the sender has a newer codec");
        }
        return kind.reader.apply(in);
    }

    @Override
    public C decode(ByteBuffer bytes) {
        try {
            return new WireInput(bytes).whole(this::read);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("the bytes cannot be decoded: " + e.getMessage(), e);
        }
    }
}

package io.quorate.spi.wire;

import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.io.Input;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.spi.Ballot;
import io.quorate.spi.ConfigurationFormat;
import io.quorate.spi.Hello;
import io.quorate.spi.MalformedException;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads the data of a {@link WireOutput} from an untrusted sender. It checks every length against the remaining bytes
 * before it allocates memory. Invalid data causes a {@link MalformedException}.
 */
public final class WireInput {
    private static final int MAX_TEXT = 512;

    private static final int MAX_PROTOCOLS = 64;
    private static final int MAX_CONFIGURATION = 1 << 20;

    private static final int BUFFER_BYTES = 1 << 17;

    private final Input input;
    /** The bytes that are not in the buffer of the input yet. */
    private int unbuffered;
    /** The last ballot that was read, and its bytes. Nearly all messages repeat the ballot of the previous one. */
    private Ballot ballot;

    private byte[] ballotBytes;

    /**
     * Creates an input for a whole array.
     *
     * @param bytes the bytes
     */
    public WireInput(byte[] bytes) {
        input = new Input(bytes);
    }

    /**
     * Creates an input for the remaining bytes of a buffer. The position of the buffer does not change.
     *
     * @param bytes the bytes, copied if the buffer has no array; must not change meanwhile
     */
    public WireInput(ByteBuffer bytes) {
        input = new Input();
        select(bytes, bytes.remaining());
    }

    /**
     * Creates an input that fetches its bytes as it needs them. It cannot read ballots.
     *
     * @param length the number of bytes that the source has
     * @param source fills the remaining bytes of a buffer, or throws
     */
    public WireInput(int length, Consumer<ByteBuffer> source) {
        unbuffered = length;
        input = new Input(new byte[Math.min(length, BUFFER_BYTES)], 0, 0) {
            @Override
            protected int fill(byte[] target, int offset, int room) {
                if (unbuffered == 0) {
                    return -1;
                }
                int count = Math.min(room, unbuffered);
                source.accept(ByteBuffer.wrap(target, offset, count));
                unbuffered -= count;
                return count;
            }
        };
    }

    /**
     * Reuses this input for the next bytes of a buffer.
     *
     * @param bytes the buffer; its position moves to the end of these bytes, which must not change meanwhile
     * @param length the number of bytes; at most the remaining ones
     */
    public void resetTo(ByteBuffer bytes, int length) {
        select(bytes, length);
        bytes.position(bytes.position() + length);
    }

    private void select(ByteBuffer bytes, int length) {
        if (bytes.hasArray()) {
            input.setBuffer(bytes.array(), bytes.arrayOffset() + bytes.position(), length);
        } else {
            byte[] copy = new byte[length];
            bytes.get(bytes.position(), copy);
            input.setBuffer(copy);
        }
    }

    /**
     * Reads the data of one {@link WireOutput#writeTo} from a stream, and no byte after it.
     *
     * @param source the stream
     * @param maxBytes the largest valid size
     * @return an input for the data
     * @throws MalformedException if the size is invalid
     * @throws IOException if {@code source} fails or ends too early
     */
    public static WireInput readFrom(InputStream source, long maxBytes) throws IOException {
        int length = new DataInputStream(source).readInt();
        if (length < 0 || length > maxBytes) {
            throw new MalformedException("a part of " + length + " bytes; the limit is " + maxBytes);
        }
        byte[] bytes = source.readNBytes(length); // Allocates only for bytes that exist.
        if (bytes.length < length) {
            throw new EOFException("the data ends after " + bytes.length + " of " + length + " bytes");
        }
        return new WireInput(bytes);
    }

    /**
     * Reads the number of a format.
     *
     * @param expected the only valid number
     * @return this input
     * @throws MalformedException if the data has another format
     */
    public WireInput version(int expected) {
        long found = number();
        if (found != expected) {
            throw new MalformedException("data of format " + found + ", but this release reads format " + expected
                    + " only: use the release that wrote it");
        }
        return this;
    }

    /**
     * Reads all remaining data as one object.
     *
     * @param reader reads the fields and creates the object
     * @param <T> the type of the object
     * @return the object
     * @throws MalformedException if bytes are left, or if the object rejects a field
     */
    public <T> T whole(Function<WireInput, T> reader) {
        try {
            T value = reader.apply(this);
            end();
            return value;
        } catch (IllegalArgumentException e) {
            throw new MalformedException("invalid data: " + e.getMessage());
        }
    }

    /**
     * Reads a number that is never negative.
     *
     * @return 0 or more
     */
    public long number() {
        long value;
        try {
            value = input.readVarLong(true);
        } catch (KryoException | IndexOutOfBoundsException e) {
            throw cutOff(e);
        }
        if (value < 0) {
            throw new MalformedException("negative number " + value);
        }
        return value;
    }

    /**
     * Reads a number with an upper bound.
     *
     * @param max the largest valid number
     * @return 0 to {@code max}
     */
    public int number(int max) {
        long value = number();
        if (value > max) {
            throw new MalformedException("number " + value + " exceeds the limit of " + max);
        }
        return (int) value;
    }

    /**
     * Reads any integer.
     *
     * @return the value that {@link WireOutput#signed} wrote
     */
    public long signed() {
        return guarded(() -> input.readVarLong(false));
    }

    /**
     * Reads any integer of 32 bits.
     *
     * @return the value that {@link WireOutput#signed} wrote
     */
    public int signed32() {
        long value = signed();
        if ((int) value != value) {
            throw new MalformedException("number " + value + " needs more than 32 bits");
        }
        return (int) value;
    }

    /**
     * Reads 64 bits.
     *
     * @return the value that {@link WireOutput#bits} wrote
     */
    public long bits() {
        return guarded(input::readLong);
    }

    /**
     * Reads a boolean.
     *
     * @return true for 1, false for 0
     */
    public boolean flag() {
        byte value = guarded(input::readByte);
        if (value != 0 && value != 1) {
            throw new MalformedException("invalid boolean: " + value);
        }
        return value == 1;
    }

    /**
     * Reads a length and that number of bytes.
     *
     * @param max the largest valid length
     * @return a new array
     */
    public byte[] bytes(int max) {
        return raw(number(max));
    }

    /**
     * Reads a number of bytes.
     *
     * @param length the number of bytes
     * @return a new array
     * @throws MalformedException if fewer bytes are left
     */
    public byte[] raw(int length) {
        if (length > remaining()) {
            throw new MalformedException(length + " bytes are missing; only " + remaining() + " are left");
        }
        return guarded(() -> input.readBytes(length));
    }

    /**
     * Reads a length and a text.
     *
     * @param maxBytes the largest valid length in bytes
     * @return the text; replacement characters stand for invalid UTF-8
     */
    public String text(int maxBytes) {
        return new String(bytes(maxBytes), StandardCharsets.UTF_8);
    }

    /**
     * Reads the name of a node.
     *
     * @return the node
     */
    public NodeId node() {
        return node(text(64));
    }

    private static NodeId node(String text) {
        try {
            return NodeId.of(text);
        } catch (IllegalArgumentException e) {
            throw new MalformedException(e.getMessage());
        }
    }

    /**
     * Reads a UUID.
     *
     * @return the UUID
     */
    public UUID uuid() {
        return new UUID(bits(), bits());
    }

    /**
     * Reads the number of items and then each item.
     *
     * @param max the largest valid number of items
     * @param reader reads the fields of an item
     * @param <T> the type of the items
     * @return a new list
     */
    public <T> List<T> list(int max, Function<WireInput, T> reader) {
        List<T> items = new ArrayList<>();
        for (int left = number(max); left > 0; left--) {
            items.add(reader.apply(this));
        }
        return items;
    }

    /**
     * Reads an optional value.
     *
     * @param reader reads its fields
     * @param <T> the type of the value
     * @return the value
     */
    public <T> Optional<T> optional(Function<WireInput, T> reader) {
        return list(1, reader).stream().findFirst();
    }

    /**
     * Reads a configuration.
     *
     * @return the configuration
     */
    public Configuration configuration() {
        return ConfigurationFormat.decode(ByteBuffer.wrap(bytes(MAX_CONFIGURATION)));
    }

    /**
     * Reads the introduction of a node.
     *
     * @return the introduction
     */
    public Hello hello() {
        return new Hello(
                text(MAX_TEXT),
                node(),
                uuid(),
                start(),
                text(MAX_TEXT),
                list(MAX_PROTOCOLS, name -> name.text(MAX_TEXT)));
    }

    private Hello.Start start() {
        long number = number();
        long writes = number();
        List<Hello.Start.Writer> writers =
                list(Hello.Start.MAX_WRITERS, writer -> new Hello.Start.Writer(writer.bits(), writer.number()));
        if (writers.isEmpty()) {
            throw new MalformedException("an introduction without writers");
        }
        return new Hello.Start(number, writes, writers);
    }

    /**
     * Reads a ballot.
     *
     * @return the ballot
     */
    public Ballot ballot() {
        int begin = input.position();
        if (ballot != null && comesNext(ballotBytes)) {
            input.setPosition(begin + ballotBytes.length);
        } else {
            ballot = newBallot();
            ballotBytes = Arrays.copyOfRange(input.getBuffer(), begin, input.position());
        }
        return ballot;
    }

    private boolean comesNext(byte[] bytes) {
        int at = input.position();
        return bytes.length <= remaining()
                && Arrays.equals(bytes, 0, bytes.length, input.getBuffer(), at, at + bytes.length);
    }

    private Ballot newBallot() {
        long number = number();
        int priority = signed32();
        String owner = text(64);
        return new Ballot(number, priority, owner.isEmpty() ? Optional.empty() : Optional.of(node(owner)));
    }

    /**
     * Returns the number of bytes left.
     *
     * @return bytes
     */
    public int remaining() {
        return input.limit() - input.position() + unbuffered;
    }

    /** Checks that no bytes are left. */
    public void end() {
        if (remaining() != 0) {
            throw new MalformedException(remaining() + " bytes too many");
        }
    }

    private static <T> T guarded(Supplier<T> read) {
        try {
            return read.get();
        } catch (KryoException | IndexOutOfBoundsException e) {
            throw cutOff(e);
        }
    }

    private static MalformedException cutOff(RuntimeException e) {
        return new MalformedException("the data ends too early: " + e.getMessage());
    }
}

package io.quorate.spi.wire;

import com.esotericsoftware.kryo.kryo5.io.Output;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.spi.Ballot;
import io.quorate.spi.ConfigurationFormat;
import io.quorate.spi.Hello;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Writes the fields of messages and of records on disk with Kryo's variable-length output. It uses no other part of Kryo. Grows up to a
 * limit.
 */
public final class WireOutput {
    private static final int BUFFER_BYTES = 1 << 17;

    private final Output output;

    /**
     * Creates an empty output.
     *
     * @param maxBytes the maximum size
     */
    public WireOutput(int maxBytes) {
        output = new Output(Math.min(48, maxBytes), maxBytes);
    }

    /**
     * Creates an output that passes its bytes on whenever a buffer of at least 128 KiB is full. {@link #size} counts all bytes,
     * but {@link #toBytes} returns only those that are still in the buffer.
     *
     * @param maxBytes the maximum size of the buffer
     * @param overflow gets each full buffer, and must copy what it keeps
     */
    public WireOutput(int maxBytes, Consumer<ByteBuffer> overflow) {
        output = new Output(Math.min(256, maxBytes), maxBytes) {
            @Override
            public void flush() {
                if (capacity >= BUFFER_BYTES) {
                    overflow.accept(ByteBuffer.wrap(buffer, 0, position));
                    total += position;
                    position = 0;
                }
            }
        };
    }

    /**
     * Writes a number that is never negative. Small numbers need few bytes.
     *
     * @param value 0 or more
     * @return this output
     * @throws IllegalArgumentException if {@code value} is negative
     */
    public WireOutput number(long value) {
        if (value < 0) {
            throw new IllegalArgumentException("negative: " + value);
        }
        output.writeVarLong(value, true);
        return this;
    }

    /**
     * Writes any integer. Small numbers need few bytes.
     *
     * @param value the integer
     * @return this output
     */
    public WireOutput signed(long value) {
        output.writeVarLong(value, false);
        return this;
    }

    /**
     * Writes 64 bits in 8 bytes.
     *
     * @param value the bits
     * @return this output
     */
    public WireOutput bits(long value) {
        output.writeLong(value);
        return this;
    }

    /**
     * Writes a boolean.
     *
     * @param value the boolean
     * @return this output
     */
    public WireOutput flag(boolean value) {
        output.writeBoolean(value);
        return this;
    }

    /**
     * Writes a length and the bytes.
     *
     * @param value the bytes
     * @return this output
     */
    public WireOutput bytes(byte[] value) {
        return number(value.length).raw(value);
    }

    /**
     * Writes bytes without their length.
     *
     * @param value the bytes
     * @return this output
     */
    public WireOutput raw(byte[] value) {
        output.writeBytes(value);
        return this;
    }

    /**
     * Writes a length and the text as UTF-8.
     *
     * @param value the text
     * @return this output
     */
    public WireOutput text(String value) {
        return bytes(value.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Writes the name of a node.
     *
     * @param node the node
     * @return this output
     */
    public WireOutput node(NodeId node) {
        return name(node.text());
    }

    /** Writes the same bytes as {@link #text}, without a copy. Names of nodes are ASCII. */
    private WireOutput name(String name) {
        number(name.length());
        for (int i = 0; i < name.length(); i++) {
            output.writeByte(name.charAt(i));
        }
        return this;
    }

    /**
     * Writes a UUID in 16 bytes.
     *
     * @param value the UUID
     * @return this output
     */
    public WireOutput uuid(UUID value) {
        return bits(value.getMostSignificantBits()).bits(value.getLeastSignificantBits());
    }

    /**
     * Writes the number of items and then each item.
     *
     * @param items the items
     * @param writer writes the fields of an item
     * @param <T> the type of the items
     * @return this output
     */
    public <T> WireOutput list(Collection<T> items, BiConsumer<T, WireOutput> writer) {
        number(items.size());
        items.forEach(item -> writer.accept(item, this));
        return this;
    }

    /**
     * Writes an optional value like a list of at most one item.
     *
     * @param value the value
     * @param writer writes its fields
     * @param <T> the type of the value
     * @return this output
     */
    public <T> WireOutput optional(Optional<T> value, BiConsumer<T, WireOutput> writer) {
        return list(value.stream().toList(), writer);
    }

    /**
     * Writes a configuration in the {@linkplain ConfigurationFormat format} of the log.
     *
     * @param value the configuration
     * @return this output
     */
    public WireOutput configuration(Configuration value) {
        return bytes(ConfigurationFormat.encode(value));
    }

    /**
     * Writes the introduction of a node.
     *
     * @param hello the introduction
     * @return this output
     */
    public WireOutput hello(Hello hello) {
        return text(hello.cluster())
                .node(hello.node())
                .uuid(hello.incarnation())
                .number(hello.start().number())
                .number(hello.start().writes())
                .list(
                        hello.start().writers(),
                        (writer, to) -> to.bits(writer.id()).number(writer.first()))
                .text(hello.address())
                .list(hello.protocols(), (protocol, to) -> to.text(protocol));
    }

    /**
     * Writes a ballot.
     *
     * @param ballot the ballot
     * @return this output
     */
    public WireOutput ballot(Ballot ballot) {
        return number(ballot.number()).signed(ballot.priority()).name(ballot.ownerText());
    }

    /**
     * Returns the number of bytes written.
     *
     * @return bytes
     */
    public int size() {
        return (int) output.total();
    }

    /**
     * Returns the number of bytes that can still be written.
     *
     * @return the maximum size minus {@link #size}
     */
    public int room() {
        return output.getMaxCapacity() - size();
    }

    /** Removes all content and keeps the memory. */
    public void clear() {
        output.reset();
    }

    /**
     * Copies the written bytes to a buffer.
     *
     * @param target a buffer with enough room
     */
    public void copyTo(ByteBuffer target) {
        target.put(output.getBuffer(), 0, output.position());
    }

    /**
     * Writes the size in 4 bytes and the written bytes to a stream. {@link WireInput#readFrom} reads them.
     *
     * @param target the stream
     * @throws IOException if {@code target} fails
     */
    public void writeTo(OutputStream target) throws IOException {
        target.write(ByteBuffer.allocate(Integer.BYTES).putInt(size()).array());
        target.write(output.getBuffer(), 0, size());
    }

    /**
     * Returns the written bytes as an array.
     *
     * @return a new array
     */
    public byte[] toBytes() {
        return output.toBytes();
    }
}

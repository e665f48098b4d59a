package io.quorate.internal.data;

import io.quorate.spi.Hello.Start;
import io.quorate.spi.Hello.Start.Writer;
import io.quorate.spi.MalformedException;
import io.quorate.spi.Mark;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The format of identity and epoch on disk. Each record begins with its format version. A released format never
 * changes; a new format gets a new version.
 */
public final class IdentityFormat {
    private static final int VERSION = 1;

    private IdentityFormat() {}

    /**
     * Encodes an identity.
     *
     * @param identity the identity
     * @return the encoded bytes
     */
    public static byte[] encode(Identity identity) {
        Start start = identity.start();
        return output().text(identity.cluster())
                .node(identity.node())
                .uuid(identity.incarnation())
                .number(start.number())
                .number(start.writes())
                .list(start.writers(), (writer, out) -> out.bits(writer.id()).number(writer.first()))
                .text(identity.protocol())
                .optional(identity.genesis(), (genesis, out) -> out.configuration(genesis))
                .optional(identity.refusal(), (reason, out) -> out.text(reason))
                .toBytes();
    }

    /**
     * Decodes an identity.
     *
     * @param bytes the result of {@link #encode(Identity)}
     * @return the identity
     * @throws MalformedException if the bytes are not a valid identity
     */
    public static Identity identity(byte[] bytes) {
        return input(bytes)
                .whole(in -> new Identity(
                        text(in),
                        in.node(),
                        in.uuid(),
                        start(in),
                        text(in),
                        in.optional(WireInput::configuration),
                        in.optional(IdentityFormat::text)));
    }

    private static Start start(WireInput in) {
        return new Start(
                in.number(), in.number(), in.list(Start.MAX_WRITERS, from -> new Writer(from.bits(), from.number())));
    }

    /**
     * Encodes the number of writes of one or more nodes.
     *
     * @param writes the numbers of writes
     * @return the encoded bytes
     */
    public static byte[] encode(long... writes) {
        ByteBuffer bytes = ByteBuffer.allocate(writes.length * Long.BYTES);
        for (long count : writes) {
            bytes.putLong(count);
        }
        return bytes.array();
    }

    /**
     * Decodes the number of writes of one or more nodes.
     *
     * @param bytes the result of {@link #encode(long...)}
     * @param count the number of nodes
     * @return the numbers of writes
     * @throws MalformedException if the bytes are not that many numbers
     */
    public static long[] writes(byte[] bytes, int count) {
        if (bytes.length != (long) count * Long.BYTES) {
            throw new MalformedException(
                    "the numbers of writes of " + count + " nodes have " + bytes.length + " bytes");
        }
        long[] writes = new long[count];
        ByteBuffer.wrap(bytes).asLongBuffer().get(writes);
        return writes;
    }

    /**
     * Encodes the starts of other nodes without the numbers of their writes, which change all the time.
     *
     * @param starts the valid start of each node
     * @return the encoded bytes
     */
    public static byte[] encode(List<KnownStart> starts) {
        return output().list(
                        starts,
                        (start, out) -> out.node(start.node())
                                .uuid(start.incarnation())
                                .bits(start.start())
                                .text(start.address())
                                .bits(start.writer()))
                .toBytes();
    }

    /**
     * Decodes the starts of other nodes.
     *
     * @param bytes the result of {@link #encode(List)}
     * @param writes the numbers of their writes, encoded in the same order
     * @return the starts
     * @throws MalformedException if the bytes are not a valid list of starts
     */
    public static List<KnownStart> starts(byte[] bytes, byte[] writes) {
        return input(bytes).whole(in -> {
            List<KnownStart> starts = new ArrayList<>();
            for (long reported : writes(writes, in.number(Integer.MAX_VALUE))) {
                starts.add(new KnownStart(in.node(), in.uuid(), in.bits(), text(in), reported, in.bits()));
            }
            return starts;
        });
    }

    /**
     * Encodes an epoch.
     *
     * @param epoch the epoch
     * @return the encoded bytes
     */
    public static byte[] encode(Epoch epoch) {
        return write(epoch, output())
                .optional(epoch.goal(), IdentityFormat::write)
                .toBytes();
    }

    /** Writes an epoch without its goal. A goal has no goal itself. */
    private static WireOutput write(Epoch epoch, WireOutput out) {
        return out.number(epoch.stopSignIndex())
                .number(epoch.seal().round())
                .configuration(epoch.configuration())
                .optional(epoch.donors(), (donors, to) -> to.configuration(donors));
    }

    /**
     * Decodes an epoch.
     *
     * @param bytes the result of {@link #encode(Epoch)}
     * @return the epoch
     * @throws MalformedException if the bytes are not a valid epoch
     */
    public static Epoch epoch(byte[] bytes) {
        return input(bytes).whole(in -> {
            Epoch epoch = epoch(in);
            return in.optional(IdentityFormat::epoch).map(epoch::towards).orElse(epoch);
        });
    }

    private static Epoch epoch(WireInput in) {
        return new Epoch(
                new Mark(in.number(), in.number()),
                in.configuration(),
                in.optional(WireInput::configuration),
                Optional.empty());
    }

    private static String text(WireInput in) {
        return in.text(in.remaining());
    }

    private static WireOutput output() {
        return new WireOutput(Integer.MAX_VALUE).number(VERSION);
    }

    private static WireInput input(byte[] bytes) {
        return new WireInput(bytes).version(VERSION);
    }
}

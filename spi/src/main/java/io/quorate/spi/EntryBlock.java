package io.quorate.spi;

import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The bytes of consecutive entries, in the same format on disk and on the wire. The log, every follower and the applier
 * share one encoding. Immutable once {@link #stamp} has written the round. Positions count from 0 within the block; an
 * {@link EntryRange} holds the index in the log. Cores never read the bytes.
 *
 * <pre>
 * int length of the following bytes | byte kind | byte length of the origin | long round | long start | long sequence
 * | origin, ASCII | payload
 * </pre>
 *
 * <p>The highest bit of the kind marks an entry of the runtime: a command of a client session, a time stamp, a due timer
 * and others. Its payload begins with their type. This is not a separate kind, so that cores see uniform runs of commands.
 *
 * <p>The buffers are not pooled, because the writer, the log cache, the transport and the application's codec would all
 * have to return them.
 */
public final class EntryBlock {
    /** The bytes of an entry before its origin, including the length field. */
    public static final int HEADER = 30;
    /** A block without entries. */
    public static final EntryBlock EMPTY = new EntryBlock(ByteBuffer.allocate(0), new int[1], 0, 0);

    private static final int KIND = 4;
    private static final int ORIGIN_LENGTH = 5;
    private static final int ROUND = 6;
    private static final int START = 14;
    private static final int SEQUENCE = 22;
    private static final int OF_SESSION = 0x80;

    private final ByteBuffer bytes;
    /**
     * offsets[first + i] is the start of entry i, offsets[first + count] the end of the block. Slices share the array.
     */
    private final int[] offsets;

    private final int first;
    private final int count;

    private EntryBlock(ByteBuffer bytes, int[] offsets, int first, int count) {
        this.bytes = bytes;
        this.offsets = offsets;
        this.first = first;
        this.count = count;
    }

    /**
     * Splits received bytes into entries. Checks every length and kind before use.
     *
     * @param bytes complete entries without other data; kept, not copied
     * @return the block
     * @throws MalformedException if the bytes are not complete, valid entries
     */
    public static EntryBlock parse(ByteBuffer bytes) {
        return parseNext(bytes.slice(), bytes.remaining());
    }

    /**
     * Reads a block from a part of a buffer, like {@link #parse}.
     *
     * @param bytes the buffer; its position moves to the end of the block. Its content and limit must not change
     * @param length the size of the block
     * @return the block
     * @throws MalformedException if the bytes are not complete entries
     */
    public static EntryBlock parseNext(ByteBuffer bytes, int length) {
        if (length == 0) {
            return EMPTY;
        }
        int begin = bytes.position();
        int end = begin + length;
        int count = 0;
        for (int at = begin; at < end; at = checkedEnd(bytes, at, end - at)) {
            count++;
        }
        int[] offsets = new int[count + 1];
        offsets[0] = begin;
        for (int i = 0; i < count; i++) {
            offsets[i + 1] = end(bytes, offsets[i]);
        }
        return new EntryBlock(bytes.position(end), offsets, 0, count);
    }

    private static int end(ByteBuffer view, int position) {
        return position + 4 + view.getInt(position);
    }

    private static int checkedEnd(ByteBuffer view, int position, int room) {
        if (room < HEADER) {
            throw new MalformedException("entry cut off after " + room + " bytes");
        }
        int length = view.getInt(position);
        if (length < HEADER - 4 || length > room - 4) {
            throw new MalformedException(
                    "entry with an invalid length of " + length + " bytes; " + (room - 4) + " bytes are left");
        }
        int code = view.get(position + KIND) & 0xFF;
        int kind = code == (EntryKind.COMMAND.code() | OF_SESSION) ? EntryKind.COMMAND.code() : code;
        int origin = view.get(position + ORIGIN_LENGTH);
        if (EntryKind.of(kind).isEmpty() || origin < 0 || origin > length - (HEADER - 4)) {
            throw new MalformedException("invalid entry: kind " + kind + ", origin of " + origin + " bytes");
        }
        return end(view, position);
    }

    private int offset(int position) {
        return offsets[first + position];
    }

    /**
     * Creates a block with one entry of the framework.
     *
     * @param kind the purpose of the entry
     * @param round the round that creates the entry
     * @param payload its payload
     * @return a block of one entry
     */
    public static EntryBlock of(EntryKind kind, long round, byte[] payload) {
        EntryBlock block = new Builder().add(kind, Optional.empty(), payload).build();
        block.stamp(round);
        return block;
    }

    /**
     * Copies several blocks into one.
     *
     * @param blocks the blocks, in order
     * @return a block with all their entries
     */
    public static EntryBlock joined(List<EntryBlock> blocks) {
        int size = 0;
        int count = 0;
        for (EntryBlock block : blocks) {
            size = Math.addExact(size, block.size());
            count += block.count();
        }
        Builder all = new Builder(size, count);
        blocks.forEach(all::add);
        return all.build();
    }

    /**
     * Returns the number of entries.
     *
     * @return 0 or more
     */
    public int count() {
        return count;
    }

    /**
     * Returns the size of the whole block.
     *
     * @return bytes
     */
    public int size() {
        return size(0, count);
    }

    /**
     * Returns the size of the entries in [from, to).
     *
     * @param from the first position
     * @param to the position after the last entry
     * @return bytes
     */
    public int size(int from, int to) {
        return offset(to) - offset(from);
    }

    /**
     * Returns the bytes of all entries. The buffer is not read-only, because checksums copy read-only buffers. Callers
     * must not change it.
     *
     * @return a view with its own position
     */
    public ByteBuffer bytes() {
        return bytes.slice(offset(0), size());
    }

    /**
     * Returns the entries in [from, to) as a block that shares the bytes.
     *
     * @param from the first position
     * @param to the position after the last entry
     * @return the part
     */
    public EntryBlock slice(int from, int to) {
        return from == 0 && to == count ? this : new EntryBlock(bytes, offsets, first + from, to - from);
    }

    /**
     * Returns the kind of an entry.
     *
     * @param position the position of the entry
     * @return its kind
     */
    public EntryKind kind(int position) {
        return EntryKind.of(code(position)).orElseThrow();
    }

    private int code(int position) {
        return bytes.get(offset(position) + KIND) & ~OF_SESSION & 0xFF;
    }

    /**
     * Tells if an entry belongs to the runtime, for instance as a command of a client session.
     *
     * @param position the position of the entry
     * @return false for an ordinary command, whose payload the application has encoded
     */
    public boolean isOfSession(int position) {
        return bytes.get(offset(position) + KIND) < 0;
    }

    /**
     * Returns the round of an entry.
     *
     * @param position the position of the entry
     * @return the ballot number or term in which it was first accepted
     */
    public long round(int position) {
        return bytes.getLong(offset(position) + ROUND);
    }

    /**
     * Returns the proposal id of an entry.
     *
     * @param position the position of the entry
     * @return the id; empty if the framework created the entry
     * @throws MalformedException if the origin is not a node name
     */
    public Optional<ProposalId> proposal(int position) {
        int at = offset(position);
        int length = bytes.get(at + ORIGIN_LENGTH);
        if (length == 0) {
            return Optional.empty();
        }
        byte[] origin = new byte[length];
        bytes.get(at + HEADER, origin);
        try {
            NodeId node = NodeId.of(new String(origin, StandardCharsets.US_ASCII));
            return Optional.of(new ProposalId(node, bytes.getLong(at + START), bytes.getLong(at + SEQUENCE)));
        } catch (IllegalArgumentException e) {
            throw new MalformedException(e.getMessage());
        }
    }

    /**
     * Tells if an origin proposed an entry.
     *
     * @param position the position of the entry
     * @param origin the origin
     * @return true if the entry has its name and start number
     */
    public boolean isOf(int position, Origin origin) {
        int at = offset(position);
        return bytes.getLong(at + START) == origin.start()
                && origin.isNameAt(bytes, at + HEADER, bytes.get(at + ORIGIN_LENGTH));
    }

    /**
     * Returns the sequence number of an entry among the proposals of its origin.
     *
     * @param position the position of the entry
     * @return the sequence number; 0 if the framework created the entry
     */
    public long sequence(int position) {
        return bytes.getLong(offset(position) + SEQUENCE);
    }

    /** Returns the position after the consecutive entries that have the kind and the round of the given one. */
    int endOfRun(int position) {
        int code = code(position);
        long round = round(position);
        int end = position + 1;
        while (end < count && code(end) == code && round(end) == round) {
            end++;
        }
        return end;
    }

    /**
     * Returns the payload of an entry.
     *
     * @param position the position of the entry
     * @return a read-only view with its own position
     */
    public ByteBuffer payload(int position) {
        int from = offset(position) + HEADER + bytes.get(offset(position) + ORIGIN_LENGTH);
        return bytes.slice(from, offset(position + 1) - from).asReadOnlyBuffer();
    }

    /**
     * Moves a view to the payload of an entry, so that a reader of many entries needs only one view.
     *
     * @param position the position of the entry
     * @param view a view of all {@link #bytes}; may be read-only
     * @return the view, whose remaining bytes are the payload
     */
    public ByteBuffer payload(int position, ByteBuffer view) {
        int from = offset(position) + HEADER + bytes.get(offset(position) + ORIGIN_LENGTH);
        return view.limit(offset(position + 1) - offset(0)).position(from - offset(0));
    }

    /**
     * Writes the round into every entry. Only the code that built the block may call it, before it shares the block.
     *
     * @param round the round in which the entries are first accepted
     */
    public void stamp(long round) {
        for (int i = 0; i < count; i++) {
            bytes.putLong(offset(i) + ROUND, round);
        }
    }

    /** Encodes entries, one after the other. */
    public static final class Builder {
        private ByteBuffer bytes;
        private int[] offsets;
        private int count;

        /** Creates a builder for a few small entries. It grows as needed. */
        public Builder() {
            this(256, 16);
        }

        /**
         * Creates a builder with the exact capacity, so that it never copies bytes to grow.
         *
         * @param size the bytes of all entries, including their headers and the names of their origins
         * @param count the number of entries
         */
        public Builder(int size, int count) {
            bytes = ByteBuffer.allocate(size);
            offsets = new int[count + 1];
        }

        /**
         * Adds an entry without a round.
         *
         * @param kind the purpose of the entry
         * @param proposal its proposal id; empty for an entry of the framework
         * @param payload its payload
         * @return this builder
         */
        public Builder add(EntryKind kind, Optional<ProposalId> proposal, byte[] payload) {
            byte[] origin = proposal.map(id -> id.origin().text().getBytes(StandardCharsets.US_ASCII))
                    .orElse(new byte[0]);
            reserve(HEADER + origin.length + payload.length, 1);
            head(kind.code(), origin.length, payload.length)
                    .putLong(proposal.map(ProposalId::start).orElse(0L))
                    .putLong(proposal.map(ProposalId::sequence).orElse(0L))
                    .put(origin)
                    .put(payload);
            offsets[++count] = bytes.position();
            return this;
        }

        /**
         * Adds a command without a round.
         *
         * @param origin the origin that proposed it
         * @param sequence its sequence number among the proposals of the origin
         * @param payload its payload
         * @return this builder
         */
        public Builder add(Origin origin, long sequence, byte[] payload) {
            return add(EntryKind.COMMAND.code(), origin, sequence, payload);
        }

        /**
         * Adds an entry of the runtime, without a round.
         *
         * @param origin the origin that proposed it
         * @param sequence its sequence number among the proposals of the origin
         * @param payload the type of the entry, followed by its content
         * @return this builder
         */
        public Builder addOfSession(Origin origin, long sequence, byte[] payload) {
            return add(EntryKind.COMMAND.code() | OF_SESSION, origin, sequence, payload);
        }

        /**
         * Adds such an entry, whose payload lies in two places.
         *
         * @param origin the origin that proposed it
         * @param sequence its sequence number among the proposals of the origin
         * @param begin the first bytes of the payload
         * @param rest the other bytes; the position moves to their end
         * @return this builder
         */
        public Builder addOfSession(Origin origin, long sequence, byte[] begin, ByteBuffer rest) {
            begin(EntryKind.COMMAND.code() | OF_SESSION, origin, sequence, begin.length + rest.remaining());
            offsets[++count] = bytes.put(begin).put(rest).position();
            return this;
        }

        private Builder add(int code, Origin origin, long sequence, byte[] payload) {
            begin(code, origin, sequence, payload.length);
            offsets[++count] = bytes.put(payload).position();
            return this;
        }

        private void begin(int code, Origin origin, long sequence, int payload) {
            reserve(HEADER + origin.length() + payload, 1);
            head(code, origin.length(), payload).putLong(origin.start()).putLong(sequence);
            origin.writeName(bytes);
        }

        private ByteBuffer head(int code, int origin, int payload) {
            return bytes.putInt(HEADER - 4 + origin + payload)
                    .put((byte) code)
                    .put((byte) origin)
                    .putLong(0);
        }

        /**
         * Adds all entries of another block unchanged.
         *
         * @param block the other block
         * @return this builder
         */
        public Builder add(EntryBlock block) {
            reserve(block.size(), block.count());
            for (int i = 0; i < block.count(); i++) {
                offsets[count + 1] = offsets[count] + block.size(i, i + 1);
                count++;
            }
            bytes.put(bytes.position(), block.bytes, block.offset(0), block.size());
            bytes.position(bytes.position() + block.size());
            return this;
        }

        /**
         * Returns the bytes added so far.
         *
         * @return the size of the block that {@link #build} would create
         */
        public int size() {
            return bytes.position();
        }

        /**
         * Creates the block. The builder must not be used again.
         *
         * @return a block with all added entries
         */
        public EntryBlock build() {
            return new EntryBlock(bytes, offsets, 0, count);
        }

        private void reserve(int size, int entries) {
            if (bytes.remaining() < size) {
                int capacity = Math.max(bytes.capacity() * 2, Math.addExact(bytes.position(), size));
                bytes = ByteBuffer.allocate(capacity).put(bytes.flip());
            }
            if (count + entries >= offsets.length) {
                offsets = Arrays.copyOf(offsets, Math.max(offsets.length * 2, count + entries + 1));
            }
        }
    }
}

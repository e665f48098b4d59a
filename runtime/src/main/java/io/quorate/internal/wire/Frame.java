package io.quorate.internal.wire;

import io.quorate.internal.data.Plausible;
import io.quorate.spi.Channel;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.EntryRange;
import io.quorate.spi.MalformedException;
import io.quorate.spi.Message;
import io.quorate.spi.Release;
import io.quorate.spi.support.ShortLists;
import io.quorate.spi.wire.MessageCodec;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Messages of one channel from one replica to another.
 *
 * <pre>
 * byte format | byte newest format of the sender | long cluster | int group | long epoch | byte channel | long writes
 * | byte 1 if clients or learners of the sender wait for decided entries, otherwise 0
 * then per message: int length of the head | head | long index of the first entry | int length of the entries | entries
 * </pre>
 *
 * <p>The first two bytes are the same in all formats. Formats 1 to 3 have this layout, and differ only in their kinds of messages.
 * Release 0.9.0 knows all three, and uses format 1 for its replies and at the start of each connection. So the second byte
 * tells if a sender is too old, and the first one if a frame is too new.
 */
public final class Frame {
    /** The offset of the channel code in a frame. */
    public static final int CHANNEL = 22;

    private static final int WRITES = CHANNEL + 1;
    private static final int CLIENTS_WAIT = WRITES + 8;

    /** The offset of the first message in a frame. */
    public static final int HEADER = CLIENTS_WAIT + 1;
    /** The highest size of the head of a message. */
    public static final int MAX_HEAD = 2 << 20;

    /**
     * The address in the header of every frame.
     *
     * @param cluster the fingerprint of the cluster's name, and of its first members once the sender knows them
     * @param group the number of the group in a process; 0 while there is only one
     * @param epoch the epoch of the messages
     */
    public record Address(long cluster, int group, long epoch) {
        /**
         * Returns the address of another epoch in the same cluster and group.
         *
         * @param other the number of the epoch
         * @return the address
         */
        public Address in(long other) {
            return new Address(cluster, group, other);
        }

        /**
         * True if another address has the same cluster and group. The epoch may differ.
         *
         * @param other the other address
         * @return true if cluster and group are equal
         */
        public boolean isOf(Address other) {
            return cluster == other.cluster && group == other.group;
        }
    }

    /** The highest number of messages in one frame. It limits the time that the loop needs for a frame. */
    static final int MAX_MESSAGES = 16_384;

    private Frame() {}

    /** Collects messages and encodes them, one frame after the other. */
    public static final class Writer {
        /** Enough for the header and a few usual messages without their entries. */
        private static final int SMALL = 256;

        private final byte[] header = new byte[HEADER];
        private final MessageCodec codec;
        private final WireOutput head;
        private final List<ByteBuffer> parts = new ArrayList<>();
        /** The bytes after the last part. Entries are parts of their own, so that they are not copied. */
        private ByteBuffer rest = ByteBuffer.allocate(SMALL);

        private int size = HEADER;
        private int count;

        /**
         * Creates an empty frame in the oldest format of this release, which every accepted peer can read.
         *
         * @param address the address of the frame
         * @param channel the channel of the messages
         * @param codec the codec of that channel
         * @param head a reusable buffer for the heads of messages
         */
        public Writer(Address address, Channel channel, MessageCodec codec, WireOutput head) {
            this.codec = codec;
            this.head = head;
            ByteBuffer.wrap(header)
                    .put((byte) Release.PRESENT.oldest())
                    .put((byte) Release.PRESENT.newest())
                    .putLong(address.cluster())
                    .putInt(address.group())
                    .putLong(address.epoch())
                    .put((byte) channel.code());
            rest.put(header);
        }

        /**
         * Adds a message.
         *
         * @param message the message; its entries must have their bytes
         */
        public void add(Message message) {
            head.clear();
            codec.write(message, head);
            EntryRange entries = message.entries();
            EntryBlock block = entries.block().orElse(EntryBlock.EMPTY);
            int needed = 16 + head.size();
            if (rest.remaining() < needed) {
                rest = ByteBuffer.allocate(2 * rest.position() + needed).put(rest.flip());
            }
            head.copyTo(rest.putInt(head.size()));
            rest.putLong(entries.first()).putInt(block.size());
            size += needed + block.size();
            count++;
            if (block.size() > 0) {
                endPart();
                parts.add(block.bytes());
            }
        }

        private void endPart() {
            if (rest.capacity() > SMALL) {
                parts.add(rest.flip());
                rest = ByteBuffer.allocate(SMALL);
            } else if (rest.position() > 0) {
                parts.add(ByteBuffer.wrap(Arrays.copyOf(rest.array(), rest.position())));
                rest.clear();
            }
        }

        boolean isEmpty() {
            return count == 0;
        }

        /**
         * True if the frame must be sent before the next message is added.
         *
         * @param maxBytes the size from which a frame is full
         * @return true if the frame has reached this size or the highest number of messages
         */
        public boolean isFull(int maxBytes) {
            return size >= maxBytes || count >= MAX_MESSAGES;
        }

        /**
         * Returns the current size.
         *
         * @return the number of bytes
         */
        public int size() {
            return size;
        }

        /**
         * Returns the bytes of the frame, and begins the next one.
         *
         * @param writes the number of writes on the sender's disk, at least as high as when the last message was added
         * @param clientsWait true if clients or learners of the sender wait for decided entries
         * @return the parts of the frame
         */
        public List<ByteBuffer> take(long writes, boolean clientsWait) {
            endPart();
            parts.get(0).putLong(WRITES, writes).put(CLIENTS_WAIT, (byte) (clientsWait ? 1 : 0));
            List<ByteBuffer> frame = ShortLists.copy(parts);
            parts.clear();
            rest.put(header);
            size = HEADER;
            count = 0;
            return frame;
        }
    }

    /** Reads received frames, one after the other. Receivers must not keep the reader or its list of messages. */
    public static final class Reader {
        private final WireInput head = new WireInput(new byte[0]);
        private final List<Message> messages = new ArrayList<>();
        private ByteBuffer frame;
        private Address address = new Address(0, 0, 0);
        private Channel channel;
        private int skipped;
        private long writes;
        private boolean clientsWait;

        /** Creates a reader without a frame. */
        public Reader() {}

        /**
         * Creates a reader, and reads the header of its first frame.
         *
         * @param frame the whole frame; its position does not change
         * @throws MalformedException if the header is not valid
         */
        public Reader(ByteBuffer frame) {
            begin(frame.slice());
        }

        /**
         * Reads the header of the next frame.
         *
         * @param frame the whole frame; it belongs to this reader
         * @throws MalformedException if the header is not valid
         */
        public void begin(ByteBuffer frame) {
            this.frame = frame.order(ByteOrder.BIG_ENDIAN);
            skipped = 0;
            if (frame.remaining() < HEADER) {
                throw new MalformedException("frame of " + frame.remaining() + " bytes");
            }
            int format = frame.get();
            int newest = frame.get();
            if (format < 1 || format > Release.PRESENT.newest() || newest < Release.PRESENT.oldest()) {
                throw new MalformedException("frame of format " + format + " from a node whose newest format is "
                        + newest + ", and this node runs " + Release.PRESENT
                        + "; upgrade the node with the older release first");
            }
            readAddress();
            int code = frame.get();
            channel = Channel.of(code).orElseThrow(() -> new MalformedException("frame for channel " + code));
            writes = number();
            clientsWait = frame.get() != 0;
        }

        /** Keeps the previous object if the address is the same. */
        private void readAddress() {
            long cluster = frame.getLong();
            int group = frame.getInt();
            long epoch = Plausible.checked(frame.getLong());
            if (cluster != address.cluster || group != address.group || epoch != address.epoch) {
                address = new Address(cluster, group, epoch);
            }
        }

        /**
         * True if clients or learners of the sender wait for decided entries.
         *
         * @return false if messages to the sender may be {@linkplain Message#isDeferrable deferred}
         */
        public boolean clientsWait() {
            return clientsWait;
        }

        /**
         * Returns the address of the frame.
         *
         * @return cluster, group and epoch
         */
        public Address address() {
            return address;
        }

        /**
         * Returns the number of writes on the sender's disk.
         *
         * @return 0 or more
         */
        public long writes() {
            return writes;
        }

        /**
         * Returns the channel of the messages.
         *
         * @return the channel
         */
        public Channel channel() {
            return channel;
        }

        /**
         * Returns the number of messages that were skipped because this release does not know their kind.
         *
         * @return 0 before the call of {@link #messages}
         */
        public int skipped() {
            return skipped;
        }

        /**
         * Reads the messages. Skips unknown kinds, which a newer release may send.
         *
         * @param codec the codec of the frame's channel
         * @return the messages, in order; the next call reuses this list
         * @throws MalformedException if a message cannot be read; then the whole frame is invalid
         */
        public List<Message> messages(MessageCodec codec) {
            messages.clear();
            while (frame.hasRemaining()) {
                if (messages.size() + skipped >= MAX_MESSAGES) {
                    throw new MalformedException("frame of more than " + MAX_MESSAGES + " messages");
                }
                head.resetTo(frame, length());
                long first = number();
                EntryBlock block = EntryBlock.parseNext(frame, length());
                Optional<Message> message = codec.readIfKnown(head, EntryRange.of(first, block));
                if (message.isPresent()) {
                    messages.add(message.get());
                } else {
                    skipped++;
                }
            }
            return messages;
        }

        private int length() {
            int length = frame.remaining() < 4 ? -1 : frame.getInt();
            if (length < 0 || length > frame.remaining()) {
                throw new MalformedException(
                        "part of " + length + " bytes, but only " + frame.remaining() + " bytes are left");
            }
            return length;
        }

        private long number() {
            long number = frame.remaining() < 8 ? -1 : frame.getLong();
            if (number < 0 || number > Plausible.MAX_NUMBER) {
                throw new MalformedException("a frame with the invalid number " + number);
            }
            return number;
        }
    }
}

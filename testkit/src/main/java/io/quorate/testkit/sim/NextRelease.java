package io.quorate.testkit.sim;

import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.Release;
import io.quorate.spi.Transport;
import io.quorate.testkit.ForwardingTransport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Makes a replica behave as one of the next release. Its frames have a new field if the receiver knows the next
 * format. Each frame ends with a message of a kind that this release does not know. Works with any transport.
 *
 * <p>Thread-safe, like every transport.
 */
public final class NextRelease extends ForwardingTransport {
    static final int NEXT = Release.PRESENT.newest() + 1;
    private static final int HEADER = 31;
    private static final long FIELD = 0x6e65787420666965L;
    private static final int KIND_BYTES = 2;
    /** The length of the head, the head, the index of the first entry, and the length of the entries. */
    private static final int MESSAGE_BYTES = 4 + KIND_BYTES + 8 + 4;

    private final Map<NodeId, Hello> peers = new ConcurrentHashMap<>();
    /** The starts that know the next format. A late frame of an ended start says nothing about its successor. */
    private final Set<Long> upgraded = ConcurrentHashMap.newKeySet();

    private final LongAdder spoken = new LongAdder();

    /**
     * Creates a node of the next release.
     *
     * @param transport the transport for its frames
     */
    public NextRelease(Transport transport) {
        super(transport);
    }

    /**
     * Returns the number of received frames in the next format.
     *
     * @return 0 until a frame of another node with the next release arrives
     */
    public long spoken() {
        return spoken.sum();
    }

    @Override
    public void start(Hello self, Receiver receiver) throws IOException {
        super.start(self, new Receiver() {
            @Override
            public void connected(Hello peer) {
                peers.put(peer.node(), peer);
                receiver.connected(peer);
            }

            @Override
            public void disconnected(NodeId peer) {
                receiver.disconnected(peer);
            }

            @Override
            public void incompatible(NodeId peer, Release release) {
                receiver.incompatible(peer, release);
            }

            @Override
            public void received(Hello from, ByteBuffer frame) {
                if (frame.get(frame.position() + 1) >= NEXT) {
                    upgraded.add(from.start().id());
                }
                receiver.received(from, read(frame));
            }
        });
    }

    /** Converts a frame to the format of the current release. */
    private ByteBuffer read(ByteBuffer frame) {
        if (frame.get(frame.position()) != NEXT) {
            return frame;
        }
        spoken.increment();
        ByteBuffer in = frame.duplicate();
        ByteBuffer out = ByteBuffer.allocate(in.remaining() - Long.BYTES);
        out.put(slice(in, HEADER)).put(0, (byte) Release.PRESENT.newest());
        if (in.getLong() != FIELD) {
            throw new IllegalStateException("a frame of the next format without its new field");
        }
        return out.put(in).flip();
    }

    private static ByteBuffer slice(ByteBuffer in, int length) {
        ByteBuffer part = in.slice(in.position(), length);
        in.position(in.position() + length);
        return part;
    }

    @Override
    public void send(NodeId to, List<ByteBuffer> frame) {
        Hello peer = peers.get(to);
        super.send(
                to,
                List.of(written(
                        frame, peer != null && upgraded.contains(peer.start().id()))));
    }

    @Override
    public void reply(Hello to, List<ByteBuffer> frame) {
        super.reply(to, List.of(written(frame, false)));
    }

    private static ByteBuffer written(List<ByteBuffer> frame, boolean isNext) {
        int size = frame.stream().mapToInt(ByteBuffer::remaining).sum();
        ByteBuffer in = ByteBuffer.allocate(size);
        frame.forEach(part -> in.put(part.duplicate()));
        in.flip();
        ByteBuffer out = ByteBuffer.allocate(size + MESSAGE_BYTES + (isNext ? Long.BYTES : 0));
        out.put(slice(in, HEADER)).put(1, (byte) NEXT);
        if (isNext) {
            out.put(0, (byte) NEXT).putLong(FIELD);
        }
        // The largest number in two bytes, which no kind of message uses.
        out.put(in)
                .putInt(KIND_BYTES)
                .put((byte) 0xff)
                .put((byte) 0x7f)
                .putLong(0)
                .putInt(0);
        return out.flip();
    }
}

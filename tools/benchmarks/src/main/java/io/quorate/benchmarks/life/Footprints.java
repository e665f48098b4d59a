package io.quorate.benchmarks.life;

import io.quorate.api.NodeId;
import io.quorate.benchmarks.cluster.CountedStorage;
import io.quorate.benchmarks.cluster.CountedTransport;
import io.quorate.internal.wire.Frame;
import io.quorate.spi.Channel;
import io.quorate.spi.Hello;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Transport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Records when one replica sent, received, wrote and applied each entry. The times are taken at its transport, storage
 * and state machine.
 */
final class Footprints {
    /**
     * The number of bytes to search in a frame. Large enough for the heads of all messages before the first one with
     * entries.
     */
    private static final int LOOKED_AT = 1 << 10;

    final Trail writeBegins = new Trail();
    final Trail writeEnds = new Trail();
    final Trail applied = new Trail();
    private final Map<Frames, Trail> frames = new ConcurrentHashMap<>();

    /** The frames of one kind between this replica and a peer. */
    private record Frames(boolean sent, boolean hasEntries, NodeId peer) {}

    /** Returns the frames with entries, by their first index. */
    Trail entries(boolean sent, NodeId peer) {
        return frames.computeIfAbsent(new Frames(sent, true, peer), absent -> new Trail());
    }

    /** Returns the protocol frames without entries, by their time. */
    Trail answers(boolean sent, NodeId peer) {
        return frames.computeIfAbsent(new Frames(sent, false, peer), absent -> new Trail());
    }

    /** Returns a storage that records the times of its writes. */
    LogStorage around(LogStorage storage) {
        return new CountedStorage(storage, new LongAdder(), new LongAdder()) {
            @Override
            public void write(LogWrite write) throws IOException {
                long begin = System.nanoTime();
                super.write(write);
                if (write.count() > 0) {
                    long last = write.first() + write.count() - 1;
                    writeBegins.add(last, begin);
                    writeEnds.add(last, System.nanoTime());
                }
            }
        };
    }

    /** Returns a transport that records the times of its frames. */
    Transport around(Transport transport) {
        return new CountedTransport(transport, new LongAdder(), new LongAdder()) {
            @Override
            public void start(Hello self, Receiver receiver) throws IOException {
                super.start(self, new Receiver() {
                    @Override
                    public void connected(Hello peer) {
                        receiver.connected(peer);
                    }

                    @Override
                    public void disconnected(NodeId peer) {
                        receiver.disconnected(peer);
                    }

                    @Override
                    public void received(Hello from, ByteBuffer frame) {
                        note(frame.slice(), false, from.node());
                        receiver.received(from, frame);
                    }
                });
            }

            @Override
            public void send(NodeId to, List<ByteBuffer> frame) {
                ByteBuffer beginning = ByteBuffer.allocate(LOOKED_AT);
                for (ByteBuffer part : frame) {
                    beginning.put(part.slice(part.position(), Math.min(part.remaining(), beginning.remaining())));
                }
                note(beginning.flip(), true, to);
                super.send(to, frame);
            }
        };
    }

    private void note(ByteBuffer frame, boolean sent, NodeId peer) {
        long now = System.nanoTime();
        if (frame.get(Frame.CHANNEL) != Channel.PROTOCOL.code()) {
            return;
        }
        long first = firstEntry(frame.position(Frame.HEADER));
        if (first > 0) {
            entries(sent, peer).add(first, now);
        } else {
            answers(sent, peer).add(now, now);
        }
    }

    /**
     * Returns the first index of the first message that has entries, or 0. The layout is that of the runtime's frames.
     */
    static long firstEntry(ByteBuffer messages) {
        while (messages.remaining() >= Integer.BYTES) {
            int end = messages.position() + Integer.BYTES + messages.getInt();
            if (end + Long.BYTES + Integer.BYTES > messages.limit()) {
                return 0;
            }
            messages.position(end);
            long first = messages.getLong();
            if (messages.getInt() > 0) {
                return first;
            }
        }
        return 0;
    }
}

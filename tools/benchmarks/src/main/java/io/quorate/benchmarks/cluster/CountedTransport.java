package io.quorate.benchmarks.cluster;

import io.quorate.api.NodeId;
import io.quorate.spi.Transport;
import io.quorate.testkit.ForwardingTransport;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/**
 * Forwards all calls to another transport, and counts the frames that it sends. Subclasses override the calls that they
 * observe.
 */
public class CountedTransport extends ForwardingTransport {

    private final LongAdder frames;
    private final LongAdder bytes;

    /**
     * Counts the frames of another transport.
     *
     * @param transport the transport that does the work
     * @param frames counts the frames
     * @param bytes counts their bytes
     */
    public CountedTransport(Transport transport, LongAdder frames, LongAdder bytes) {
        super(transport);
        this.frames = frames;
        this.bytes = bytes;
    }

    @Override
    public void send(NodeId to, List<ByteBuffer> frame) {
        frames.increment();
        for (int i = 0; i < frame.size(); i++) {
            bytes.add(frame.get(i).remaining());
        }
        super.send(to, frame);
    }
}

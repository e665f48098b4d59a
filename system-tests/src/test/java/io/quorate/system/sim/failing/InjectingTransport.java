package io.quorate.system.sim.failing;

import io.quorate.api.NodeId;
import io.quorate.internal.wire.Frame;
import io.quorate.internal.wire.RuntimeCodec;
import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.spi.Channel;
import io.quorate.spi.Hello;
import io.quorate.spi.Transport;
import io.quorate.spi.wire.WireOutput;
import io.quorate.testkit.ForwardingTransport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;

/** Gives a replica messages that only a node with 0.9.0 sends. Each one follows the next frame of any peer, as if from that peer. */
final class InjectingTransport extends ForwardingTransport {
    private final Queue<Function<Hello, RuntimeMessage>> messages;

    InjectingTransport(Transport transport, Queue<Function<Hello, RuntimeMessage>> messages) {
        super(transport);
        this.messages = messages;
    }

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
                Frame.Reader real = new Frame.Reader(frame.duplicate());
                receiver.received(from, frame);
                if (!messages.isEmpty()) {
                    receiver.received(from, like(real, messages.remove().apply(from)));
                }
            }
        });
    }

    private static ByteBuffer like(Frame.Reader real, RuntimeMessage message) {
        Frame.Writer writer =
                new Frame.Writer(real.address(), Channel.RUNTIME, RuntimeCodec.CODEC, new WireOutput(Frame.MAX_HEAD));
        writer.add(message);
        ByteBuffer frame = ByteBuffer.allocate(writer.size());
        List<ByteBuffer> parts = writer.take(real.writes(), false);
        parts.forEach(frame::put);
        return frame.flip();
    }
}

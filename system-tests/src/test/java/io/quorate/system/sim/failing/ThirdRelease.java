package io.quorate.system.sim.failing;

import io.quorate.api.NodeId;
import io.quorate.internal.wire.Frame;
import io.quorate.internal.wire.RuntimeCodec;
import io.quorate.internal.wire.RuntimeMessage.Runs;
import io.quorate.spi.Hello;
import io.quorate.spi.Release;
import io.quorate.spi.Transport;
import io.quorate.spi.wire.WireOutput;
import io.quorate.testkit.ForwardingTransport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Lets a replica name its release 0.3.0, so that no leader appends the marker. It hears the same name from all others, so it
 * appends none itself. It still runs the present code.
 */
final class ThirdRelease extends ForwardingTransport {
    private static final ByteBuffer PRESENT = head(Release.PRESENT.version());
    private static final ByteBuffer THIRD = head("0.3.0");

    ThirdRelease(Transport transport) {
        super(transport);
    }

    private static ByteBuffer head(String release) {
        WireOutput out = new WireOutput(Frame.MAX_HEAD);
        RuntimeCodec.CODEC.write(new Runs(release), out);
        return ByteBuffer.wrap(out.toBytes());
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
                receiver.received(from, renamed(List.of(frame)));
            }
        });
    }

    @Override
    public void send(NodeId to, List<ByteBuffer> frame) {
        super.send(to, List.of(renamed(frame)));
    }

    @Override
    public void reply(Hello to, List<ByteBuffer> frame) {
        super.reply(to, List.of(renamed(frame)));
    }

    private static ByteBuffer renamed(List<ByteBuffer> frame) {
        ByteBuffer in = ByteBuffer.allocate(
                frame.stream().mapToInt(ByteBuffer::remaining).sum());
        frame.forEach(part -> in.put(part.duplicate()));
        ByteBuffer out = ByteBuffer.allocate(in.flip().remaining()).put(take(in, Frame.HEADER));
        while (in.hasRemaining()) {
            ByteBuffer head = take(in, in.getInt());
            ByteBuffer written = head.equals(PRESENT) ? THIRD.duplicate() : head;
            out.putInt(written.remaining()).put(written).putLong(in.getLong());
            ByteBuffer entries = take(in, in.getInt());
            out.putInt(entries.remaining()).put(entries);
        }
        return out.flip();
    }

    private static ByteBuffer take(ByteBuffer in, int length) {
        ByteBuffer part = in.slice(in.position(), length);
        in.position(in.position() + length);
        return part;
    }
}

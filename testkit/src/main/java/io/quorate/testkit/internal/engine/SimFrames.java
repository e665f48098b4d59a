package io.quorate.testkit.internal.engine;

import io.quorate.api.NodeId;
import io.quorate.internal.wire.Frame;
import io.quorate.internal.wire.RuntimeCodec;
import io.quorate.spi.Channel;
import io.quorate.spi.MalformedException;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.Release;
import java.nio.ByteBuffer;
import java.util.Collection;

/** Shows frames as text, for traces. */
public record SimFrames(Collection<ProtocolFactory> protocols) {
    /** True if a frame of a present format contains a runtime message of the given kind. */
    public static boolean holds(ByteBuffer bytes, Class<?> kind) {
        if (bytes.get(bytes.position()) > Release.PRESENT.newest()) {
            return false;
        }
        Frame.Reader frame = new Frame.Reader(bytes.duplicate());
        return frame.channel() == Channel.RUNTIME
                && frame.messages(RuntimeCodec.CODEC).stream().anyMatch(kind::isInstance);
    }

    public String text(NodeId from, NodeId to, ByteBuffer bytes) {
        String problem = "";
        for (ProtocolFactory protocol : protocols) {
            try {
                Frame.Reader frame = new Frame.Reader(bytes.duplicate());
                var codec = frame.channel() == Channel.RUNTIME ? RuntimeCodec.CODEC : protocol.codec(frame.channel());
                return from + " -> " + to + " " + frame.messages(codec);
            } catch (MalformedException e) {
                problem = e.getMessage();
            }
        }
        return from + " -> " + to + " malformed: " + problem;
    }
}

package io.quorate.transport.tcp;

import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.Release;
import io.quorate.spi.Transport;
import io.quorate.spi.logging.GuardedLogger;
import java.nio.ByteBuffer;

/** Protects the event loop from exceptions of the receiver. Passes on no more calls once the transport closes. */
final class GuardedReceiver implements Transport.Receiver {
    private static final GuardedLogger LOG = new GuardedLogger(TcpTransport.class);

    private final Transport.Receiver receiver;
    private volatile boolean muted;

    GuardedReceiver(Transport.Receiver receiver) {
        this.receiver = receiver;
    }

    /** Passes on no new calls from now on. A call may still be running. */
    void mute() {
        muted = true;
    }

    @Override
    public void connected(Hello peer) {
        pass(() -> receiver.connected(peer));
    }

    @Override
    public void disconnected(NodeId peer) {
        pass(() -> receiver.disconnected(peer));
    }

    @Override
    public void received(Hello from, ByteBuffer frame) {
        pass(() -> receiver.received(from, frame));
    }

    @Override
    public void incompatible(NodeId peer, Release release) {
        pass(() -> receiver.incompatible(peer, release));
    }

    @Override
    public void untrusted(NodeId peer, String reason) {
        pass(() -> receiver.untrusted(peer, reason));
    }

    private void pass(Runnable call) {
        if (muted) {
            return;
        }
        try {
            call.run();
        } catch (RuntimeException e) {
            LOG.error("the receiver of frames threw an exception, which is a bug; the frame is lost", e);
        }
    }
}

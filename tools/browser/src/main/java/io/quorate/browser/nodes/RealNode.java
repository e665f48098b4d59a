package io.quorate.browser.nodes;

import com.typesafe.config.Config;
import io.quorate.Quorate;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.internal.replica.LocalReplica;
import io.quorate.spi.Ballot;
import io.quorate.spi.Hello;
import io.quorate.spi.ReplicaObserver;
import io.quorate.spi.Status;
import io.quorate.spi.Transport;
import io.quorate.spi.plugin.WrappedPlugin;
import io.quorate.testkit.ForwardingTransport;
import io.quorate.transport.tcp.plugin.TcpTransportPlugin;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** One start of a real replica. A cut link drops its frames before the socket, and a pause blocks its loop. */
final class RealNode implements ReplicaObserver {
    private final Predicate<NodeId> isCut;
    private final Replica<Counter> replica;
    private volatile Optional<Ballot> round = Optional.empty();
    private volatile CompletableFuture<Void> resumed = CompletableFuture.completedFuture(null);
    private volatile boolean killed;

    RealNode(Config settings, Predicate<NodeId> isCut) {
        this.isCut = isCut.or(peer -> killed);
        replica = Quorate.with(new WrappedPlugin<>(new TcpTransportPlugin(), Transport.class, CutTransport::new))
                .observer(this)
                .start(settings, Counter.MACHINE);
    }

    Replica<Counter> replica() {
        return replica;
    }

    Optional<Ballot> round() {
        return round;
    }

    @Override
    public void turned(Status status) {
        round = Optional.of(status.round());
        resumed.join();
    }

    void pause(boolean paused) {
        if (!paused) {
            resumed.complete(null);
        } else if (resumed.isDone()) {
            resumed = new CompletableFuture<>();
        }
    }

    /** Stops the replica. Unlike {@link Replica#close}, this does not pass on the leadership. */
    void kill() {
        killed = true;
        pause(false);
        ((LocalReplica<Counter>) replica).kill();
    }

    private final class CutTransport extends ForwardingTransport {
        CutTransport(Transport tcp) {
            super(tcp);
        }

        @Override
        public void send(NodeId to, List<ByteBuffer> frame) {
            if (!isCut.test(to)) {
                super.send(to, frame);
            }
        }

        @Override
        public void reply(Hello to, List<ByteBuffer> frame) {
            if (!isCut.test(to.node())) {
                super.reply(to, frame);
            }
        }
    }
}

package io.quorate.testkit.sim;

import io.quorate.api.NodeId;
import io.quorate.client.internal.ClientCore;
import io.quorate.client.internal.NodeLink;
import io.quorate.spi.Reception;
import io.quorate.testkit.internal.engine.SimTrace;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * One connection of a remote client to a node. Each side learns of its end only through its own pipe, so a node may get
 * requests long after the client has moved on.
 */
final class SimVisit implements Reception.Visitor {
    final NodeId node;
    final NodeLink link;
    private final SimWorld world;
    private final String name;
    private final SimRoute route;
    private final ClientCore core;
    private final Executor clientThread;
    final SimPipe requests;
    final SimPipe answers;
    /** The process that has accepted this visitor, until the visitor or the process is gone. */
    private Optional<SimTransport> host = Optional.empty();

    private boolean isOpen;

    SimVisit(SimWorld world, String name, SimRoute route, NodeLink link, ClientCore core, Executor clientThread) {
        this.world = world;
        this.name = name;
        this.route = route;
        this.link = link;
        this.core = core;
        this.clientThread = clientThread;
        this.node = route.connect(link.address());
        this.requests = route.to(node);
        this.answers = route.from(node);
    }

    // The client's side

    void dial() {
        world.trace.add(20, () -> name + " dials " + node);
        requests.send(0, this::knocked);
        world.scheduler.after(link.timeout().toMillis() * 1_000, onClient(() -> {
            if (!isOpen) {
                core.failed(link, "timeout");
            }
        }));
    }

    void ask(ByteBuffer frame) {
        ByteBuffer copy = SimNetwork.joined(List.of(frame));
        requests.send(copy.remaining(), () -> asked(copy));
    }

    void hangUp() {
        world.trace.add(21, () -> name + " hangs up on " + node);
        requests.end(this::left);
        answers.end(() -> {});
    }

    /** Breaks the connection. Frames in both directions may be lost. */
    void reset() {
        world.trace.add(22, () -> "the connection of " + name + " to " + node + " breaks");
        requests.breakOff(route.random, this::left);
        answers.breakOff(route.random, onClient(() -> core.failed(link, "connection reset")));
    }

    private Runnable onClient(Runnable input) {
        return () -> clientThread.execute(input);
    }

    // The node's side

    private void knocked() {
        Optional<SimTransport> there = route.listener(node);
        Optional<String> refusal = there.flatMap(process -> process.admit(this));
        if (there.isEmpty()) {
            answers.end(onClient(() -> core.failed(link, "connection refused")));
        } else if (refusal.isPresent()) {
            answers.end(onClient(() -> core.refused(link, refusal.get())));
        } else {
            host = there;
            answers.send(0, onClient(() -> {
                isOpen = true;
                core.opened(link, node + ":7400");
            }));
        }
    }

    private void asked(ByteBuffer frame) {
        int size = frame.remaining();
        if (size > Reception.MAX_REQUEST_BYTES) {
            world.failed(name + " sends a frame of " + size + " bytes", null);
        }
        host.ifPresent(process -> {
            world.trace.add(SimTrace.of(frame), () -> name + " -> " + node + ": " + size + " bytes");
            route.otherClusterAt(node)
                    .filter(other -> other.listener(node).equals(host))
                    .ifPresent(other -> other.asked(name, frame));
            process.reception().asked(this, frame);
        });
    }

    private void left() {
        host.ifPresent(process -> process.left(this));
        host = Optional.empty();
    }

    /** Notes the end of the node's process. */
    void hostEnded() {
        host = Optional.empty();
        reset();
    }

    @Override
    public boolean answer(ByteBuffer frame) {
        int size = frame.remaining();
        if (host.isEmpty() || size > Reception.MAX_ANSWER_BYTES || !answers.hasRoom(size, route.bufferBytes)) {
            return false;
        }
        ByteBuffer copy = SimNetwork.joined(List.of(frame));
        world.trace.add(SimTrace.of(copy), () -> node + " -> " + name + ": " + size + " bytes");
        answers.send(size, onClient(() -> core.received(link, copy)));
        return true;
    }

    @Override
    public boolean isLocal() {
        return true;
    }

    @Override
    public boolean isClient() {
        return true;
    }

    @Override
    public String place() {
        return name;
    }
}

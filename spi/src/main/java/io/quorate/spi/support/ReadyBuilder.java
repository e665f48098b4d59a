package io.quorate.spi.support;

import io.quorate.api.NodeId;
import io.quorate.spi.Behind;
import io.quorate.spi.Message;
import io.quorate.spi.Outgoing;
import io.quorate.spi.ReadPermit;
import io.quorate.spi.Ready;
import io.quorate.spi.WriteBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Collects the output of a protocol's parts until the runtime asks for the next {@link Ready}. */
public final class ReadyBuilder {
    private final List<Outgoing> now = new ArrayList<>();
    private final List<Outgoing> whenDurable = new ArrayList<>();
    private final List<ReadPermit> reads = new ArrayList<>();
    private final TreeSet<NodeId> behind = new TreeSet<>();

    /** The last result without output. Most turns have none, so they share it. */
    private Ready empty = new Ready(0, WriteBatch.NONE, List.of(), List.of(), List.of(), List.of());

    /** Creates a builder without output. */
    public ReadyBuilder() {}

    /**
     * Sends a message that does not depend on this node's disk.
     *
     * @param to the receiver
     * @param message the message
     */
    public void send(NodeId to, Message message) {
        now.add(new Outgoing(to, message));
    }

    /**
     * Sends messages that do not depend on this node's disk.
     *
     * @param messages the messages
     */
    public void send(List<Outgoing> messages) {
        if (!messages.isEmpty()) {
            now.addAll(messages);
        }
    }

    /**
     * Sends a message that is true only when all earlier writes are durable, for instance a vote.
     *
     * @param to the receiver
     * @param message the message
     */
    public void sendWhenDurable(NodeId to, Message message) {
        whenDurable.add(new Outgoing(to, message));
    }

    /**
     * Answers a read.
     *
     * @param permit the answer
     */
    public void answer(ReadPermit permit) {
        reads.add(permit);
    }

    /**
     * Reports a peer that needs entries which the log no longer has.
     *
     * @param peer the peer
     */
    public void behind(NodeId peer) {
        behind.add(peer);
    }

    /**
     * Returns the output since the last call.
     *
     * @param log the log, whose new writes are taken
     * @return the output
     */
    public Ready take(ReplicaLog log) {
        WriteBatch writes = log.take();
        if (writes.isEmpty() && now.isEmpty() && whenDurable.isEmpty() && reads.isEmpty() && behind.isEmpty()) {
            return empty(log.newestBatch());
        }
        List<Behind> peers =
                behind.isEmpty() ? List.of() : behind.stream().map(Behind::new).toList();
        Ready ready = new Ready(log.newestBatch(), writes, now, whenDurable, reads, peers);
        now.clear();
        whenDurable.clear();
        reads.clear();
        behind.clear();
        return ready;
    }

    private Ready empty(long batch) {
        if (empty.batch() != batch) {
            empty = new Ready(batch, WriteBatch.NONE, List.of(), List.of(), List.of(), List.of());
        }
        return empty;
    }
}

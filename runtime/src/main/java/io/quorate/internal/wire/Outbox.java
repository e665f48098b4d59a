package io.quorate.internal.wire;

import io.quorate.api.NodeId;
import io.quorate.internal.component.Component;
import io.quorate.internal.log.EntryLoader;
import io.quorate.spi.Channel;
import io.quorate.spi.EntryRange;
import io.quorate.spi.Hello;
import io.quorate.spi.Message;
import io.quorate.spi.Outgoing;
import io.quorate.spi.Transport;
import io.quorate.spi.wire.MessageCodec;
import io.quorate.spi.wire.WireOutput;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Collects the messages of a turn, and sends one frame per peer and channel. Owned by the loop.
 *
 * <p>Entries get their bytes when a message is added, not when it leaves. Otherwise, a truncation could replace the
 * entries of a message that waits for the disk.
 *
 * <p>Entries from memory never overtake those from disk. The receiver would reject them, and a lagging follower of a busy
 * leader would get the same entries again and again, and never catch up.
 *
 * <p>A busy leader would send two frames for each batch: its entries, and later the decision. So
 * {@linkplain Message#isDeferrable deferrable} messages get at most one frame of their own in each tick, unless clients
 * of the receiver wait. Further ones leave with the next urgent message, or in the next tick.
 */
public final class Outbox implements Component {
    private static final int MAX_NODES = 1_000;

    private final Transport transport;
    private final EntryLoader bytes;
    private final Function<Channel, MessageCodec> codecs;
    private final int maxMessageBytes;
    private final WireOutput head = new WireOutput(Frame.MAX_HEAD);
    private final Map<NodeId, Recipient> recipients = new HashMap<>();
    /** The routes with messages, in the order of their first message. */
    private final Queue<Route> unsent = new ArrayDeque<>();

    private final LongSupplier writes;
    private Frame.Address address;
    private boolean closed;

    /** True if clients of this replica wait for decided entries. */
    private boolean ownClientsWait;

    private long now;
    /** The first tick in which the last call of {@link #awaitDecisions} has no effect. */
    private long awaitsUntil;

    /** Another node, as its newest frame has described it. */
    private static final class Recipient {
        final NodeId id;
        final Map<Channel, Route> routes = new EnumMap<>(Channel.class);
        /** True if its clients wait for decided entries. */
        boolean clientsWait;
        /** True if the last frame to it said that clients of this replica wait. */
        boolean knowsOfClients;
        /** The last index in the newest message of the protocol with entries. */
        long lastEntry;

        Recipient(NodeId id) {
            this.id = id;
        }
    }

    /** The next frame of one channel to one node. */
    private final class Route {
        final Recipient to;
        final Frame.Writer frame;
        /** True if the frame has a message that is not deferrable. */
        boolean isUrgent;
        /** The first tick in which a frame may leave that is not urgent. */
        long notBefore;
        /** The messages with entries that follow the newest one that is read from disk; null if none is read. */
        List<Outgoing> afterRead;
        /** The number of reads that have begun. */
        int reads;

        Route(Recipient to, Channel channel) {
            this.to = to;
            this.frame = new Frame.Writer(address, channel, codecs.apply(channel), head);
        }

        boolean isDue() {
            return isUrgent || to.clientsWait || now >= notBefore;
        }

        void send() {
            if (!isUrgent) {
                notBefore = now + 1;
            }
            isUrgent = false;
            to.knowsOfClients = ownClientsWait;
            transport.send(to.id, frame.take(writes.getAsLong(), ownClientsWait));
        }
    }

    /**
     * Creates an empty outbox.
     *
     * @param transport sends the frames
     * @param bytes loads the bytes of entries
     * @param codecs returns the codec of a channel
     * @param maxMessageBytes the limit for the entries of one message; a larger frame is sent at once
     * @param writes returns the number of durable writes
     */
    public Outbox(
            Transport transport,
            EntryLoader bytes,
            Function<Channel, MessageCodec> codecs,
            int maxMessageBytes,
            LongSupplier writes) {
        this.transport = transport;
        this.bytes = bytes;
        this.codecs = codecs;
        this.maxMessageBytes = maxMessageBytes;
        this.writes = writes;
    }

    /**
     * Sets the address of the following frames.
     *
     * @param address the address, which contains the epoch
     */
    public void address(Frame.Address address) {
        flush();
        this.address = address;
        recipients.values().forEach(recipient -> recipient.routes.clear());
    }

    /** Notes a new connection. Clients of the peer may wait, until one of its frames says otherwise. */
    public void connected(NodeId peer) {
        heard(peer, true);
    }

    /** Notes if the clients of a peer wait for decided entries, as the header of its frame says. */
    public void heard(NodeId from, boolean clientsWait) {
        recipient(from).clientsWait = clientsWait;
    }

    /** Returns the index of the newest entry that the protocol has sent to a peer; 0 if there is none. */
    public long lastEntrySentTo(NodeId peer) {
        return recipient(peer).lastEntry;
    }

    private Recipient recipient(NodeId id) {
        if (recipients.size() > MAX_NODES) {
            // Any program can invent node names.
            flush();
            recipients.clear();
        }
        return recipients.computeIfAbsent(id, Recipient::new);
    }

    /**
     * Adds a message to the next frame for its receiver, or to a later one if its entries must be read from disk.
     *
     * @param outgoing the message and its receiver
     */
    public void send(Outgoing outgoing) {
        Optional<Outgoing> attached = attached(outgoing);
        if (attached.isPresent()) {
            sendAttached(attached.get());
        } else {
            sendCold(outgoing);
        }
    }

    /**
     * Sends a message of the runtime in this turn.
     *
     * @param to the receiver
     * @param message the message
     */
    public void tell(NodeId to, RuntimeMessage message) {
        send(new Outgoing(to, Channel.RUNTIME, message));
    }

    /**
     * Adds the bytes to the entries of a message, so that it can wait for the disk.
     *
     * @param outgoing the message and its receiver
     * @return the message with its bytes; empty if they must be read from disk
     */
    public Optional<Outgoing> attached(Outgoing outgoing) {
        Optional<EntryRange> entries = bytes.hot(outgoing.message().entries(), maxMessageBytes);
        return entries.isEmpty() ? Optional.empty() : Optional.of(with(outgoing, entries.get()));
    }

    /**
     * Reads the entries of a message from disk, after all earlier writes, and sends it.
     *
     * @param outgoing a message whose entries are not in memory
     */
    public void sendCold(Outgoing outgoing) {
        Route route = route(recipient(outgoing.to()), outgoing.channel());
        List<Outgoing> later = new ArrayList<>();
        route.afterRead = later;
        int read = ++route.reads;
        bytes.cold(outgoing.message().entries(), maxMessageBytes, entries -> {
            route.afterRead = read == route.reads ? null : route.afterRead;
            sendInThisTurn(with(outgoing, entries));
            later.forEach(this::sendInThisTurn);
        });
    }

    private static Outgoing with(Outgoing outgoing, EntryRange entries) {
        return entries.isEmpty()
                ? outgoing
                : new Outgoing(
                        outgoing.to(), outgoing.channel(), outgoing.message().withEntries(entries));
    }

    /**
     * Adds a message to the next frame for its receiver. One with entries waits for earlier entries from disk.
     *
     * @param outgoing a message with the bytes of its entries
     */
    public void sendAttached(Outgoing outgoing) {
        List<Outgoing> waiting = outgoing.message().entries().isEmpty()
                ? null
                : route(recipient(outgoing.to()), outgoing.channel()).afterRead;
        if (waiting == null) {
            sendInThisTurn(outgoing);
        } else {
            waiting.add(outgoing);
        }
    }

    private void sendInThisTurn(Outgoing outgoing) {
        if (closed) {
            return;
        }
        Route route = add(outgoing);
        if (route.frame.isFull(maxMessageBytes)) {
            unsent.remove(route);
            route.send();
        }
    }

    private Route add(Outgoing outgoing) {
        Route route = route(recipient(outgoing.to()), outgoing.channel());
        if (route.frame.isEmpty()) {
            unsent.add(route);
        }
        route.frame.add(outgoing.message());
        route.isUrgent |= !outgoing.message().isDeferrable();
        if (outgoing.channel() != Channel.RUNTIME
                && !outgoing.message().entries().isEmpty()) {
            route.to.lastEntry = outgoing.message().entries().last();
        }
        return route;
    }

    private Route route(Recipient to, Channel channel) {
        if (!to.routes.containsKey(channel)) {
            to.routes.put(channel, new Route(to, channel));
        }
        return to.routes.get(channel);
    }

    /**
     * Answers one start of a node at once, at any address.
     *
     * @param to the introduction of the receiver
     * @param message a small message without entries
     */
    public void reply(Hello to, RuntimeMessage message) {
        reply(to, address, message);
    }

    /**
     * Answers with two messages, so that the second one never arrives without the first. Uses both {@link #reply} and {@link
     * #tell}: the nodes have one connection for each direction, and one of them may be missing.
     *
     * @param to the introduction of the receiver
     * @param first a message without entries, at most as large as the entries of one message
     * @param second a small message without entries
     */
    public void answerBothWays(Hello to, RuntimeMessage first, RuntimeMessage second) {
        reply(to, address, first, second);
        if (!closed) {
            add(new Outgoing(to.node(), Channel.RUNTIME, first));
            tell(to.node(), second);
        }
    }

    /**
     * Answers one start of a node that knows this cluster under another address.
     *
     * @param to the introduction of the receiver
     * @param known the address in the frames of the receiver
     * @param messages the messages of one frame, without entries
     */
    public void reply(Hello to, Frame.Address known, RuntimeMessage... messages) {
        Frame.Writer frame = new Frame.Writer(known, Channel.RUNTIME, RuntimeCodec.CODEC, head);
        List.of(messages).forEach(frame::add);
        transport.reply(to, frame.take(writes.getAsLong(), ownClientsWait));
    }

    /** Drops all messages from now on, because the replica has ended. Only {@link #reply} still answers. */
    public void close() {
        closed = true;
        unsent.clear();
    }

    /** Advances time by one tick. Deferred messages leave at the end of this turn. */
    @Override
    public void tick() {
        now++;
    }

    /**
     * Tells the leader that clients wait here, in an empty frame if necessary. This lasts until the end of the next tick,
     * so that many short waits cost only one frame.
     *
     * @param leader another node, which may have deferred a decision
     */
    public void awaitDecisions(NodeId leader) {
        awaitsUntil = now + 2;
        ownClientsWait = true;
        Recipient to = recipient(leader);
        if (!closed && !to.knowsOfClients) {
            Route route = route(to, Channel.RUNTIME);
            unsent.remove(route);
            route.send();
        }
    }

    /**
     * Sends each frame that is due. The other frames stay until an urgent message or the next tick.
     *
     * @param clientsWait true if clients of this replica wait for decided entries
     */
    public void endTurn(boolean clientsWait) {
        ownClientsWait = clientsWait || now < awaitsUntil;
        for (int left = unsent.size(); left > 0; left--) {
            Route route = unsent.remove();
            if (route.isDue()) {
                route.send();
            } else {
                unsent.add(route);
            }
        }
    }

    @Override
    public boolean isIdle() {
        return unsent.isEmpty();
    }

    /** Sends all collected messages. */
    public void flush() {
        while (!unsent.isEmpty()) {
            unsent.remove().send();
        }
    }
}

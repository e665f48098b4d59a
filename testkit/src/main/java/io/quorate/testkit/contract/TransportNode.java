package io.quorate.testkit.contract;

import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.Transport;
import io.quorate.testkit.internal.verdict.Excerpt;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** One node in a test of a transport. It records the calls of its transport and waits for events. Thread-safe. */
public final class TransportNode implements Transport.Receiver {
    private static final int MAX_STORY = 20;

    private final Hello hello;
    private final Transport transport;
    private final Duration timeout;
    private final List<Arrival> arrivals = new ArrayList<>();
    private final Map<NodeId, Hello> peers = new TreeMap<>();
    private final List<String> events = new ArrayList<>();
    private final List<String> lateCalls = new ArrayList<>();
    /** The actions of the test and the calls of the transport, with the number of equal ones in a row. */
    private final List<Map.Entry<String, Integer>> story = new ArrayList<>();

    private int stalledCalls;
    private boolean isClosed;
    private volatile Consumer<Arrival> reaction = arrival -> {};
    private volatile Optional<String> greeting = Optional.empty();
    private volatile CountDownLatch gate = new CountDownLatch(0);

    /**
     * Creates a node without starting it.
     *
     * @param hello the introduction of the node
     * @param transport the transport of the node
     * @param timeout the longest time to wait for an event
     */
    public TransportNode(Hello hello, Transport transport, Duration timeout) {
        this.hello = hello;
        this.transport = transport;
        this.timeout = timeout;
    }

    /**
     * A frame that has arrived.
     *
     * @param from the sender, as the transport named it
     * @param frame the buffer from the transport, not a copy
     */
    public record Arrival(Hello from, ByteBuffer frame) {
        /**
         * Returns the bytes as text.
         *
         * @return the frame, decoded as UTF-8
         */
        public String text() {
            return StandardCharsets.UTF_8.decode(frame.duplicate()).toString();
        }
    }

    /**
     * Starts the transport.
     *
     * @return this node
     * @throws IOException if it cannot listen
     */
    public TransportNode start() throws IOException {
        note("starts");
        transport.start(hello, this);
        return this;
    }

    /**
     * Dials only the given nodes, at the addresses from their introductions.
     *
     * @param others the peers
     */
    public void dial(TransportNode... others) {
        Map<NodeId, String> wanted = new TreeMap<>();
        for (TransportNode other : others) {
            wanted.put(other.id(), other.hello.address());
        }
        note("dials " + wanted.keySet());
        transport.dial(wanted);
    }

    /**
     * Sends a frame of one part.
     *
     * @param to the receiver
     * @param text the content
     */
    public void send(NodeId to, String text) {
        send(to, List.of(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8))));
    }

    /** Sends a frame of several parts. */
    void send(NodeId to, List<ByteBuffer> frame) {
        note("sends a frame to " + to);
        transport.send(to, frame);
    }

    /** Replies to one start of a node. */
    void reply(Hello to, List<ByteBuffer> frame) {
        note("replies to " + to.node());
        transport.reply(to, frame);
    }

    /**
     * Sends a frame to each peer from now on, as soon as the transport reports it as connected.
     *
     * @param text the content
     */
    public void greet(String text) {
        greeting = Optional.of(text);
    }

    /** Does something with each frame from now on, in the thread of the transport. */
    void react(Consumer<Arrival> next) {
        reaction = next;
    }

    /** Closes the transport. */
    public void close() {
        note("closes");
        transport.close();
        synchronized (this) {
            isClosed = true;
        }
    }

    /** Returns the calls of the transport that began after its close. */
    synchronized List<String> lateCalls() {
        return List.copyOf(lateCalls);
    }

    private synchronized void note(String what) {
        int last = story.size() - 1;
        if (last >= 0 && story.get(last).getKey().equals(what)) {
            story.set(last, Map.entry(what, story.get(last).getValue() + 1));
        } else {
            story.add(Map.entry(what, 1));
        }
    }

    /** Returns what this node did, and which calls it received. Long stories begin later. */
    synchronized String story() {
        return hello.node() + " at " + hello.address() + ": "
                + story.stream()
                        .skip(Math.max(0, story.size() - MAX_STORY))
                        .map(one -> one.getKey() + (one.getValue() == 1 ? "" : " " + one.getValue() + " times"))
                        .collect(Collectors.joining(", "));
    }

    private synchronized void called(String what) {
        note(what);
        if (isClosed) {
            lateCalls.add(what);
        }
    }

    /**
     * Returns the transport of this node.
     *
     * @return the transport from the constructor
     */
    public Transport transport() {
        return transport;
    }

    /**
     * Returns the introduction of this node.
     *
     * @return the introduction from the constructor
     */
    public Hello hello() {
        return hello;
    }

    /**
     * Returns the name of this node.
     *
     * @return its id
     */
    public NodeId id() {
        return hello.node();
    }

    /** Blocks every call with a frame or with the end of a connection from now on, until {@link #release}. */
    public synchronized void stall() {
        note("blocks calls of its transport");
        gate = new CountDownLatch(1);
        stalledCalls = 0;
    }

    /** Waits until a call is blocked. */
    public void awaitStalled() {
        await(id() + " is in a call of its transport", () -> stalledCalls > 0);
    }

    /** Gives the transport some time to begin a second blocked call. It need not, if it makes one call at a time. */
    void allowSecondStalledCall(Duration time) {
        waited(() -> stalledCalls > 1, time);
    }

    private void pass() {
        CountDownLatch present;
        synchronized (this) {
            present = gate;
            stalledCalls += present.getCount() > 0 ? 1 : 0;
            notifyAll();
        }
        // An interrupt must not end the stall: a transport cannot rely on a receiver that reacts to it.
        boolean interrupted = false;
        while (present.getCount() > 0) {
            try {
                present.await();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Lets blocked calls continue. */
    public void release() {
        gate.countDown();
    }

    /**
     * Returns all frames that have arrived.
     *
     * @return a copy, in order
     */
    public synchronized List<Arrival> arrivals() {
        return List.copyOf(arrivals);
    }

    /** Forgets all frames that have arrived. */
    synchronized void forget() {
        arrivals.clear();
    }

    /**
     * Returns all frames that have arrived, as text.
     *
     * @return the texts, in order
     */
    public List<String> texts() {
        return arrivals().stream().map(Arrival::text).toList();
    }

    /**
     * Returns the events of connections: {@code +n2} for a new one and {@code -n2} for its end.
     *
     * @return a copy, in order
     */
    public synchronized List<String> events() {
        return List.copyOf(events);
    }

    /**
     * Waits until a peer is connected.
     *
     * @param peer the peer
     * @return the introduction of the peer
     */
    public synchronized Hello awaitConnected(NodeId peer) {
        await(id() + " is connected to " + peer, () -> peers.containsKey(peer));
        return peers.get(peer);
    }

    /**
     * Waits until exactly this start of a peer is connected.
     *
     * @param peer the introduction of the peer
     */
    public void awaitConnected(Hello peer) {
        await(id() + " is connected to " + peer, () -> peer.equals(peers.get(peer.node())));
    }

    /**
     * Waits until a peer is disconnected.
     *
     * @param peer the peer
     */
    public void awaitDisconnected(NodeId peer) {
        await(id() + " is disconnected from " + peer, () -> !peers.containsKey(peer));
    }

    /**
     * Waits for frames.
     *
     * @param count the number of frames since the start
     * @return all frames that have arrived
     */
    public synchronized List<Arrival> awaitArrivals(int count) {
        await(id() + " has " + count + " frames", () -> arrivals.size() >= count);
        return arrivals();
    }

    /**
     * Waits for one frame.
     *
     * @param text the content of the frame
     */
    public void awaitText(String text) {
        if (!hasText(text, timeout)) {
            throw late("the frame '" + text + "' at " + id());
        }
    }

    /**
     * Waits a limited time for one frame.
     *
     * @param text the content of the frame
     * @param time the longest time to wait
     * @return true if the frame has arrived
     */
    public boolean hasText(String text, Duration time) {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        return waited(() -> arrivals.stream().anyMatch(a -> a.frame().equals(bytes)), time);
    }

    private void await(String what, BooleanSupplier holds) {
        if (!waited(holds, timeout)) {
            throw late(what);
        }
    }

    private synchronized AssertionError late(String what) {
        return new AssertionError("not within " + timeout + ": " + what + "; connections: ["
                + Excerpt.end(events, ", ", 500) + "], frames: " + arrivals.size());
    }

    /** Waits for a condition that changes only with calls of the transport. */
    private synchronized boolean waited(BooleanSupplier holds, Duration time) {
        long deadline = System.nanoTime() + time.toNanos();
        try {
            while (!holds.getAsBoolean()) {
                long left = (deadline - System.nanoTime()) / 1_000_000;
                if (left <= 0) {
                    return false;
                }
                wait(left);
            }
            return true;
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted while waiting", e);
        }
    }

    @Override
    public void connected(Hello peer) {
        called("connected " + peer.node());
        synchronized (this) {
            peers.put(peer.node(), peer);
            events.add("+" + peer.node());
            notifyAll();
        }
        greeting.ifPresent(text -> send(peer.node(), text));
    }

    @Override
    public void disconnected(NodeId peer) {
        called("disconnected " + peer);
        pass();
        synchronized (this) {
            peers.remove(peer);
            events.add("-" + peer);
            notifyAll();
        }
    }

    @Override
    public void received(Hello from, ByteBuffer frame) {
        called("received from " + from.node());
        pass();
        Arrival arrival = new Arrival(from, frame);
        reaction.accept(arrival);
        synchronized (this) {
            arrivals.add(arrival);
            notifyAll();
        }
    }
}

package io.quorate.spi;

import io.quorate.api.NodeId;
import io.quorate.spi.plugin.Dialer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Sends frames between nodes and does not interpret them. A frame may be lost, and may arrive twice after a reconnect.
 * Within one connection, frames arrive in order. The receiver knows the sender of each frame from the handshake.
 *
 * <p>Any thread may call {@link #send}. Only one thread at a time may call the other methods.
 *
 * <p>To send frames over another kind of connection, it is enough to implement {@link io.quorate.spi.stream.Streams}, as
 * {@code UnixStreams} does for this plugin:
 *
 * <pre>{@code
 * public final class UnixPlugin extends Plugin {
 *     public UnixPlugin() {
 *         super(Role.TRANSPORT, "unix", SPI_VERSION,
 *                 settings -> new StreamTransport(new UnixStreams(settings.directory("directory"))));
 *     }
 * }
 * }</pre>
 */
public interface Transport extends AutoCloseable {
    /** The maximum size of a frame for {@link #reply}. */
    int MAX_REPLY_BYTES = 4 << 10;

    /**
     * Begins to listen. Called once, before all other methods except {@link #receive} and {@link #polled}. Frames may
     * arrive before this method returns, and the receiver may then use the other methods.
     *
     * @param self the introduction of this node
     * @param receiver receives frames and events
     * @throws java.net.BindException if it cannot listen, for instance because the port is in use; the message contains
     *     the address
     * @throws IOException if another setting of the transport is unusable
     */
    void start(Hello self, Receiver receiver) throws IOException;

    /**
     * Accepts visitors, up to a limit. Called at most once, before {@link #start}. A transport that does not support
     * visitors does nothing.
     *
     * @param reception answers them
     */
    default void receive(Reception reception) {}

    /**
     * Lets a thread of the caller do the transport's work. That thread calls {@link Poll#poll} repeatedly until the
     * transport is closed. It then receives and sends frames itself, so no other thread must be woken. Called at most
     * once, before {@link #start}.
     *
     * @return the work of the transport; empty if the transport always uses its own threads. It also uses them if this
     *     method is not called
     */
    default Optional<Poll> polled() {
        return Optional.empty();
    }

    /**
     * Sets the peers to which this node stays connected. A lost connection is opened again after growing pauses.
     * If a pause can exceed two seconds, name its limit {@code redial-max} in the section of your plugin: a node that keeps its
     * log in memory listens for that long before it forms a cluster.
     *
     * @param peers the address of each node, {@code host:port}; replaces the previous peers
     */
    void dial(Map<NodeId, String> peers);

    /**
     * Sends a frame. The frame is lost if there is no connection or too much data waits. A lost frame does not end the
     * connection. Never blocks and never throws.
     *
     * @param to the receiver
     * @param frame the parts of one frame, which may be empty. They are read later, so their content, position and
     *     limit must not change
     */
    void send(NodeId to, List<ByteBuffer> frame);

    /**
     * Replies to one start of a node over a connection that this start opened. {@link #send} reaches the process at the
     * address of a node. This method reaches the process that introduced itself, even if it is a copy at another
     * address. The frame is lost if that process has no open connection to this node. Never blocks and never throws.
     *
     * @param to the introduction of the receiver, from {@link Receiver#received}
     * @param frame the parts of one frame; they must not change. A frame over {@link #MAX_REPLY_BYTES} is lost
     */
    void reply(Hello to, List<ByteBuffer> frame);

    /**
     * Connects to an address once to find out which node listens there. Existing connections do not change. Called
     * after {@link #start}; never blocks.
     *
     * @param address {@code host:port}
     * @return the introduction of the node at that address, which may be this node. Fails with an {@link IOException}
     *     if no node of this cluster answers in time; its message gives the reason. If the name cannot be looked up, the
     *     exception or a cause should be a {@link java.net.UnknownHostException}, because the JVM caches that answer.
     *     If the machine answers that nothing listens, one of them should be a {@link java.net.ConnectException}: only then does
     *     a cluster replace a crashed leader before its timeouts. If a node answers that the number of a group is missing or
     *     needless, one of them should be a {@link java.net.MalformedURLException} with that advice: a new node then forms no cluster.
     *     The same holds for a {@link java.security.cert.CertificateException}, if one end does not trust the other.
     *     Never completes if the transport is closed meanwhile. A thread of the transport completes it, possibly before
     *     this method returns
     */
    CompletionStage<Hello> probe(String address);

    /**
     * Returns the maximum size of a frame, the sum of its parts. Larger frames are lost. May be called before
     * {@link #start}.
     *
     * @return bytes, above 0
     */
    default int maxFrameBytes() {
        return Integer.MAX_VALUE;
    }

    /**
     * Returns the maximum memory that its buffers use under load.
     *
     * @param peers the number of peers
     * @return bytes; 0 if there is no useful limit
     */
    default long maxBufferedBytes(int peers) {
        return 0;
    }

    /**
     * Returns the end of the certificate with which this node introduces itself. After it, the other nodes refuse new
     * connections. Changes when the certificate is renewed. Any thread may call it.
     *
     * @return the end; empty with a secret, and without TLS
     */
    default Optional<Instant> certifiedUntil() {
        return Optional.empty();
    }

    /**
     * Returns the peers to which this node is connected without TLS although it has a secret or a certificate, as during the
     * switch of a running cluster. Any thread may call it.
     *
     * @return their names, sorted; empty if this node has neither
     */
    default List<NodeId> peersWithoutTls() {
        return List.of();
    }

    /**
     * Tells if this node also accepts plaintext, although it has a secret or a certificate. Any thread may call it.
     *
     * @return true during the switch of a running cluster
     */
    default boolean isTlsOptional() {
        return false;
    }

    /**
     * Returns a dialer that reaches nodes with this transport and these settings. The commands for operators call it on
     * a transport that they never start. Opens no connection.
     *
     * @return the dialer. If it is empty, the commands take a dialer from {@link java.util.ServiceLoader} that lies in
     *     or below the package of this transport's class
     */
    default Optional<Dialer> dialer() {
        return Optional.empty();
    }

    /**
     * Closes all connections and waits until no call to the receiver or the {@link Reception} is running. If the polling
     * thread is blocked, the wait ends after some seconds. No frame is received after that either. Idempotent. The
     * receiver and the reception must not call it.
     */
    @Override
    void close();

    /** The work of a transport, done by the calling thread. */
    interface Poll {
        /**
         * Does the pending work. If there is none, waits for some. Always called by the same thread, and never by the
         * receiver, because this method calls the receiver.
         *
         * @param nanos the maximum wait in nanoseconds, which may be rounded up to a millisecond; 0 for no wait
         * @return false once the transport is closed
         */
        boolean poll(long nanos);

        /** Ends the present wait, or the next one if there is none. Any thread may call it. */
        void wake();

        /**
         * Creates a thread for polling. Every thread can poll, but a network library may be faster on its own kind.
         *
         * @param work the code that polls
         * @return a thread that has not started yet
         */
        default Thread newThread(Runnable work) {
            return new Thread(work);
        }
    }

    /**
     * Receives frames and events. Threads of the transport call it, or the thread that polls. Methods must return at
     * once and must not throw.
     *
     * <p>Several threads may call it at the same time. For one peer, {@link #connected} and {@link #disconnected}
     * alternate and never overlap.
     */
    interface Receiver {
        /**
         * Called when a connection to a peer exists. Frames can be sent to it from now on, even by this method.
         *
         * @param peer the introduction of the peer
         */
        void connected(Hello peer);

        /**
         * Called when the connection to a peer is lost. Frames to it are lost until it is connected again.
         *
         * @param peer the peer
         */
        void disconnected(NodeId peer);

        /**
         * Handles a frame. The sender may be an unknown node. The frame may be a {@link #reply} to this node.
         *
         * @param from the introduction of the sender
         * @param frame the whole frame; the receiver may keep and change it
         */
        void received(Hello from, ByteBuffer frame);

        /**
         * Called when a handshake with a peer fails because the two releases have no {@linkplain Release#common common format},
         * whichever node has dialed. Repeated with each attempt. Never called for a node that this one does not
         * {@linkplain Transport#dial dial}, or for a node of another cluster. By default, nothing happens.
         *
         * @param peer the peer
         * @param release the release of the peer
         */
        default void incompatible(NodeId peer, Release release) {}

        /**
         * Called when a handshake with a peer fails because one end does not trust the other, for instance with different secrets.
         * Repeated with each attempt. By default, nothing happens.
         *
         * @param peer the peer
         * @param reason the peer, the cause and the remedy, as a text that can follow the name of this node: "cannot connect to n2 at ..."
         */
        default void untrusted(NodeId peer, String reason) {}
    }
}

package io.quorate.spi;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Answers visitors. A visitor is a program outside the cluster that sends requests to a node, at the address of the
 * node's transport. The transport passes its requests only to this object, never to the protocol.
 *
 * <p>Threads of the transport call the methods, one at a time for each visitor. The methods must return at once and
 * must not throw.
 */
public interface Reception {
    /** The maximum size of a request from a visitor. */
    int MAX_REQUEST_BYTES = 64 << 10;

    /** The maximum size of an answer to a visitor. */
    int MAX_ANSWER_BYTES = 1 << 20;

    /**
     * Decides if a visitor may connect.
     *
     * @param visitor the visitor; do not answer it yet
     * @return the reason for a refusal and the necessary action, for operators; empty to accept the visitor
     */
    Optional<String> refusal(Visitor visitor);

    /**
     * Handles a request of an accepted visitor. A request over {@link #MAX_REQUEST_BYTES} ends the visit instead.
     *
     * @param visitor the visitor
     * @param request the request; the receiver may keep and change it
     */
    void asked(Visitor visitor, ByteBuffer request);

    /**
     * Called when a visitor has room for further frames, after {@link Visitor#answer} has refused one. A transport need not
     * call it, but large answers are then slower, because the node only tries again every few milliseconds. Unlike the other
     * methods, it may be called by any thread at any time.
     *
     * @param visitor the visitor
     */
    default void hasRoom(Visitor visitor) {}

    /**
     * Called when an accepted visitor has disconnected.
     *
     * @param visitor the visitor
     */
    void left(Visitor visitor);

    /** A connected visitor, identified by this object. */
    interface Visitor {
        /**
         * Tells if the visitor runs on the same machine as the node. Only the operating system can confirm this; a
         * claim in a message does not count.
         *
         * @return true for a connection that cannot have used a network
         */
        boolean isLocal();

        /**
         * Returns the name in the certificate of an administrator. A transport that requires certificates refuses
         * visitors without one itself.
         *
         * @return the name; empty for a visitor without a certificate
         */
        default Optional<String> administrator() {
            return Optional.empty();
        }

        /**
         * Tells if the visitor has connected as a client of the application. It is then never treated as an
         * administrator, and the reception limits the number of such visitors itself.
         *
         * @return false for an administrator, or if the transport cannot tell
         */
        default boolean isClient() {
            return false;
        }

        /**
         * Returns the name in the certificate of a client.
         *
         * @return the name; empty for a visitor without such a certificate
         */
        default Optional<String> client() {
            return Optional.empty();
        }

        /**
         * Returns the address of the visitor.
         *
         * @return an address, for log lines
         */
        String place();

        /**
         * Sends a frame to the visitor. Any thread may call it. It never blocks and never throws.
         *
         * @param frame the frame; must not change afterwards
         * @return false if the frame is lost, because it is over {@link #MAX_ANSWER_BYTES}, the visitor is gone, or too
         *     much data waits for it
         */
        boolean answer(ByteBuffer frame);
    }
}

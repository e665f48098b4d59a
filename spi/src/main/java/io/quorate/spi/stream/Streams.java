package io.quorate.spi.stream;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.ByteChannel;

/**
 * Opens connections that carry bytes in order, such as sockets. Both ends of a connection can send. A channel blocks, and a
 * close by another thread ends each of its calls, as it does for the channels of the JDK.
 */
public interface Streams {
    /** Accepts connections. */
    interface Listener extends Closeable {
        /**
         * Waits for the next connection.
         *
         * @return its channel
         * @throws IOException if no more connections can be accepted, for instance after a close
         */
        ByteChannel accept() throws IOException;
    }

    /**
     * Begins to listen.
     *
     * @param address the address of this node, as in the configuration file
     * @return accepts the connections; a close frees the address at once
     * @throws IOException if the address cannot be used; the message contains it
     */
    Listener listen(String address) throws IOException;

    /**
     * Connects to a node. Blocks for a few seconds at most.
     *
     * @param address the address of the node
     * @return the channel
     * @throws java.net.ConnectException if nothing listens there
     * @throws IOException if the connection fails for another reason
     */
    ByteChannel connect(String address) throws IOException;

    /**
     * Tells if both ends of an accepted connection are on the same machine. Such visitors may administer the node.
     *
     * @param accepted the channel
     * @return false by default
     */
    default boolean isLocal(ByteChannel accepted) {
        return false;
    }
}

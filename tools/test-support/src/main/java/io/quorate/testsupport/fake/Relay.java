package io.quorate.testsupport.fake;

import io.quorate.spi.support.HostPort;
import io.quorate.testkit.FreePorts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A TCP proxy in front of one node, so that a test can stall or break its connections. */
public final class Relay implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final HostPort target;
    private final String group;
    private final ServerSocket server = new ServerSocket(FreePorts.next(), 50, LOOPBACK);
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final AtomicInteger connections = new AtomicInteger();
    private volatile long bytesPerConnection = Long.MAX_VALUE;
    private volatile Stall later = Stall.NONE;

    /** What happens to the first connection, as with a paused or overloaded process. */
    public enum Stall {
        NONE,
        /** The node never reads. */
        SILENT,
        /** The node answers the first record of TLS, and never reads again. */
        SILENT_AFTER_TLS,
        /** The node closes the connection, as it does after its {@code handshake-timeout}. */
        CLOSED,
        /** The same with unread bytes. */
        RESET
    }

    /** Starts a relay to a free address. */
    public Relay() throws IOException {
        this(FreePorts.address(), Stall.NONE);
    }

    /** Starts a relay to the address of a node. */
    public Relay(String target, Stall first) throws IOException {
        this.target = HostPort.ofNode(target);
        OptionalInt number = HostPort.group(target);
        this.group = number.isPresent() ? "/" + number.getAsInt() : "";
        inBackground(() -> accept(first));
    }

    /** Returns the address that others dial. */
    public String address() {
        return LOOPBACK.getHostAddress() + ":" + server.getLocalPort() + group;
    }

    /** Returns the address at which the node must listen. */
    public String target() {
        return target.toString();
    }

    /** Returns the number of connections so far. */
    public int connections() {
        return connections.get();
    }

    /** Ends each connection before it carries more bytes in one direction. */
    public void limit(long bytes) {
        bytesPerConnection = bytes;
    }

    /** Lets no more bytes pass. */
    public void cut() {
        limit(0);
    }

    /** Removes the limit. */
    public void heal() {
        limit(Long.MAX_VALUE);
    }

    /** Leaves new connections unanswered, as a firewall does. The open ones keep working. */
    public void ignoreNewConnections() {
        later = Stall.SILENT;
    }

    /** Closes the open connections. */
    public void disconnect() throws IOException {
        for (Socket socket : Set.copyOf(sockets)) {
            socket.close();
        }
    }

    private void accept(Stall first) throws IOException {
        while (!server.isClosed()) {
            Socket caller = server.accept();
            sockets.add(caller);
            Stall stall = connections.incrementAndGet() == 1 ? first : later;
            inBackground(() -> serve(caller, stall));
        }
    }

    private void serve(Socket caller, Stall stall) throws IOException {
        switch (stall) {
            case NONE -> connect(caller);
            case SILENT -> {}
            case SILENT_AFTER_TLS -> answerOneRecord(caller);
            case CLOSED -> caller.shutdownOutput();
            case RESET -> {
                caller.getInputStream().readNBytes(1);
                caller.setSoLinger(true, 0);
                caller.close();
            }
        }
    }

    private void connect(Socket caller) throws IOException {
        try (caller;
                Socket node = new Socket(target.host(), target.port())) {
            inBackground(() -> copy(node, caller));
            copy(caller, node);
        } finally {
            sockets.remove(caller);
        }
    }

    private void answerOneRecord(Socket caller) throws IOException {
        Socket node = new Socket(target.host(), target.port());
        sockets.add(node);
        DataInputStream in = new DataInputStream(caller.getInputStream());
        DataOutputStream out = new DataOutputStream(node.getOutputStream());
        out.write(in.readNBytes(3));
        int length = in.readUnsignedShort();
        out.writeShort(length);
        out.write(in.readNBytes(length));
        node.getInputStream().transferTo(caller.getOutputStream());
    }

    private void copy(Socket from, Socket to) throws IOException {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[8192];
            long total = 0;
            int count = from.getInputStream().read(buffer);
            while (count >= 0 && total + count <= bytesPerConnection) {
                to.getOutputStream().write(buffer, 0, count);
                total += count;
                count = from.getInputStream().read(buffer);
            }
        }
    }

    private interface Task {
        void run() throws IOException;
    }

    private static void inBackground(Task task) {
        Thread thread = new Thread(
                () -> {
                    try {
                        task.run();
                    } catch (IOException ended) {
                        // A socket was closed, or the node is down. The caller sees the end of its connection.
                    }
                },
                "relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        server.close();
        disconnect();
    }
}

package io.quorate.system.compatibility.data;

import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Passes the connections to one node on to the port where it listens, so that a test can break them. */
final class Relay implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final int target = FreePorts.next();
    private final ServerSocket server = new ServerSocket(FreePorts.next(), 50, LOOPBACK);
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private volatile long bytesPerConnection = Long.MAX_VALUE;

    Relay() throws IOException {
        inBackground(this::accept);
    }

    /** Returns the address that other nodes dial. */
    String address() {
        return LOOPBACK.getHostAddress() + ":" + server.getLocalPort();
    }

    /** Returns the address at which the node must listen. */
    String target() {
        return LOOPBACK.getHostAddress() + ":" + target;
    }

    /** Ends each connection before it carries more bytes in one direction. */
    void limit(long bytes) {
        bytesPerConnection = bytes;
    }

    void cut() {
        limit(0);
    }

    void heal() {
        limit(Long.MAX_VALUE);
    }

    private void accept() throws IOException {
        while (!server.isClosed()) {
            Socket caller = server.accept();
            sockets.add(caller);
            inBackground(() -> connect(caller));
        }
    }

    private void connect(Socket caller) throws IOException {
        try (caller;
                Socket node = new Socket(LOOPBACK, target)) {
            inBackground(() -> copy(node, caller));
            copy(caller, node);
        } finally {
            sockets.remove(caller);
        }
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
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}

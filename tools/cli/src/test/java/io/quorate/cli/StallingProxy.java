package io.quorate.cli;

import io.quorate.spi.support.HostPort;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** Forwards connections to a node. It disturbs the first one as a paused or overloaded process would. */
final class StallingProxy implements AutoCloseable {
    /** What happens to the first connection. */
    enum Stall {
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

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicInteger connections = new AtomicInteger();
    private final HostPort node;

    private interface Work {
        void run() throws IOException;
    }

    StallingProxy(String node, Stall stall) throws IOException {
        this.node = HostPort.parse(node);
        inThread(() -> {
            while (!listener.isClosed()) {
                Socket visitor = kept(listener.accept());
                serve(visitor, connections.incrementAndGet() == 1 ? stall : Stall.NONE);
            }
        });
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    int connections() {
        return connections.get();
    }

    private void serve(Socket visitor, Stall stall) throws IOException {
        switch (stall) {
            case NONE -> {
                Socket target = kept(new Socket(node.host(), node.port()));
                inThread(() -> forward(visitor, target));
                inThread(() -> forward(target, visitor));
            }
            case SILENT -> {}
            case SILENT_AFTER_TLS -> {
                Socket target = kept(new Socket(node.host(), node.port()));
                forwardRecord(visitor, target);
                inThread(() -> target.getInputStream().transferTo(visitor.getOutputStream()));
            }
            case CLOSED -> visitor.shutdownOutput();
            case RESET -> {
                visitor.getInputStream().readNBytes(1);
                visitor.setSoLinger(true, 0);
                visitor.close();
            }
        }
    }

    private static void forward(Socket from, Socket to) throws IOException {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
        } finally {
            to.shutdownOutput();
        }
    }

    private static void forwardRecord(Socket from, Socket to) throws IOException {
        DataInputStream in = new DataInputStream(from.getInputStream());
        DataOutputStream out = new DataOutputStream(to.getOutputStream());
        out.write(in.readNBytes(3));
        int length = in.readUnsignedShort();
        out.writeShort(length);
        out.write(in.readNBytes(length));
    }

    private Socket kept(Socket socket) {
        sockets.add(socket);
        return socket;
    }

    private static void inThread(Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException e) {
                // One end has closed its socket.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}

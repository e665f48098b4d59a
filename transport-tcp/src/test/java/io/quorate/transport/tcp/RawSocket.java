package io.quorate.transport.tcp;

import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.support.HostPort;
import io.quorate.spi.tls.Credentials;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32C;

/** The other end of a connection. The test controls every byte. */
final class RawSocket implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 20_000;

    private final Socket socket;

    RawSocket(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
    }

    static RawSocket dial(String address) throws IOException {
        return dial(address, "127.0.0.1");
    }

    /** Dials with a certificate. */
    static RawSocket dial(String address, Credentials certificate) throws IOException {
        return new RawSocket(certificate.over(dial(address).socket));
    }

    /** Dials from another address of this machine, to simulate another machine. */
    static RawSocket dial(String address, String from) throws IOException {
        HostPort place = HostPort.ofNode(address);
        Socket socket = new Socket();
        socket.bind(new InetSocketAddress(from, 0));
        socket.connect(new InetSocketAddress(place.host(), place.port()), TIMEOUT_MILLIS);
        return new RawSocket(socket);
    }

    static Hello hello(String cluster, String node, long start) {
        return hello(cluster, node, start, UUID.nameUUIDFromBytes(node.getBytes(StandardCharsets.UTF_8)));
    }

    static Hello hello(String cluster, String node, long start, UUID incarnation) {
        return new Hello(
                cluster,
                NodeId.of(node),
                incarnation,
                new Hello.Start(start, start, 1),
                "127.0.0.1:1",
                List.of("raft"));
    }

    static byte[] greeting(Hello hello, String expected) {
        return Handshake.bytes(new Handshake.Greeting(hello, NodeId.of(expected)))
                .array();
    }

    /** Creates a frame with any header. */
    static byte[] frame(int length, int crc, int kind, byte[] body) {
        return ByteBuffer.allocate(OutgoingFrame.HEAD_BYTES + body.length)
                .putInt(length)
                .putInt(crc)
                .put((byte) kind)
                .put(body)
                .array();
    }

    static byte[] frame(int kind, byte[] body) {
        CRC32C crc = new CRC32C();
        crc.update(kind);
        crc.update(body);
        return frame(body.length + 1, (int) crc.getValue(), kind, body);
    }

    RawSocket send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        return this;
    }

    /** Sends as much as the other end takes. It may close before it has read everything. */
    void sendUntilClosed(byte[] bytes) throws IOException {
        try {
            send(bytes);
        } catch (SocketException e) {
            awaitClosed();
        }
    }

    /** Closes the connection as soon as the other end has read everything. */
    void finish() throws IOException {
        socket.shutdownOutput();
        awaitClosed();
    }

    /** Sends an introduction and expects to be accepted. */
    RawSocket enter(Hello hello, String expected) throws IOException {
        send(greeting(hello, expected));
        if (!(answer() instanceof Handshake.Welcome)) {
            throw new AssertionError("not let in");
        }
        return this;
    }

    Handshake.Answer answer() throws IOException {
        return Handshake.answer(message());
    }

    byte[] read(int bytes) throws IOException {
        return socket.getInputStream().readNBytes(bytes);
    }

    /** Reads and drops frames. Keep-alives do not count. */
    void readFrames(int count) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        long deadline = System.nanoTime() + TIMEOUT_MILLIS * 1_000_000L;
        for (int left = count; left > 0; ) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError(left + " frames are missing after " + TIMEOUT_MILLIS + " ms");
            }
            int length = in.readInt();
            in.readInt();
            left -= in.readByte() == OutgoingFrame.DATA ? 1 : 0;
            in.skipNBytes(length - 1);
        }
    }

    /** Reads the name of the node that the dialer expects here. */
    NodeId expected() throws IOException {
        return Handshake.greeting(message()).expected();
    }

    /** Reads a greeting and accepts the dialer, with this introduction. */
    RawSocket welcome(Hello hello) throws IOException {
        message();
        return send(Handshake.bytes(new Handshake.Welcome(hello)).array());
    }

    private byte[] message() throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] head = in.readNBytes(Handshake.HEAD_BYTES);
        if (head.length < Handshake.HEAD_BYTES) {
            throw new IOException("closed instead of a handshake");
        }
        return in.readNBytes(ByteBuffer.wrap(head).getInt(8));
    }

    /** Waits until the other end closes the connection. Skips all data before that. */
    void awaitClosed() {
        long deadline = System.nanoTime() + TIMEOUT_MILLIS * 1_000_000L;
        try {
            while (socket.getInputStream().read() >= 0) {
                if (System.nanoTime() > deadline) {
                    throw new AssertionError("still open, and talking, after " + TIMEOUT_MILLIS + " ms");
                }
            }
        } catch (SocketTimeoutException e) {
            throw new AssertionError("still open after " + TIMEOUT_MILLIS + " ms", e);
        } catch (IOException e) {
            // A reset also ends the connection.
        }
    }

    /** Tells if the other end neither sends data nor closes for some time. */
    boolean isQuietFor(int millis) throws IOException {
        socket.setSoTimeout(millis);
        try {
            return socket.getInputStream().read() == Integer.MIN_VALUE;
        } catch (SocketTimeoutException e) {
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

package io.quorate.transport.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.spi.Hello;
import io.quorate.spi.MalformedException;
import io.quorate.spi.Reception;
import io.quorate.spi.plugin.Dialer.Conversation;
import io.quorate.spi.plugin.Dialer.RefusedException;
import io.quorate.spi.tls.CertifiedName;
import io.quorate.spi.tls.Credentials;
import io.quorate.transport.tcp.Handshake.Knock;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.MalformedURLException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/** The end of a connection from a program that is not a peer. It uses one socket and no threads of its own. */
final class TcpConversation implements Conversation {
    private static final long KEEP_ALIVE_MILLIS = 1_000;
    private static final long SILENCE_NANOS = Duration.ofSeconds(30).toNanos();
    private static final int READ_BYTES = 64 << 10;

    private final Socket socket;
    private final byte[] bytes = new byte[READ_BYTES];
    private final Queue<ByteBuffer> heard = new ArrayDeque<>();
    private final FrameReader frames = new FrameReader(Reception.MAX_ANSWER_BYTES, heard::add);
    private Consumer<ByteBuf> inflow = new HandshakeReader(this::introduced)::read;
    private Optional<Handshake.Answer> answer = Optional.empty();
    private long lastWrite = System.nanoTime();

    private TcpConversation(Socket socket) {
        this.socket = socket;
    }

    /**
     * Connects to a node.
     *
     * @param credentials for a connection with TLS; empty for one without
     */
    static TcpConversation open(
            VisitorSocket socket,
            InetSocketAddress address,
            Knock purpose,
            Duration timeout,
            Optional<Credentials> credentials)
            throws IOException {
        // Encode the message before either end measures the duration of the handshake. A new program must first load
        // classes for it, which takes seconds on an overloaded machine.
        byte[] knock = Handshake.bytes(purpose).array();
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            socket.setTcpNoDelay(true);
            socket.connect(address, millisUntil(deadline));
            socket.setSoTimeout(millisUntil(deadline));
            TcpConversation conversation = new TcpConversation(
                    credentials.isPresent() ? credentials.get().over(socket) : socket);
            conversation.knock(knock, deadline);
            socket.introduced();
            if (credentials.isPresent()) {
                conversation.checkName(credentials.get().name().cluster());
            }
            return conversation;
        } catch (SSLException e) {
            socket.close();
            // Some JDKs wrap a timeout during the handshake of TLS. It is no refusal.
            throw e.getCause() instanceof SocketTimeoutException
                    ? silence()
                    : new TlsFailedException(e, credentials.orElseThrow());
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Thrown if the node answers, but the handshake of TLS fails. */
    static final class TlsFailedException extends IOException {
        private static final long serialVersionUID = 1;

        TlsFailedException(SSLException cause, Credentials own) {
            super("TLS has failed: " + own.explain(cause), cause);
        }
    }

    /** Checks that the certificate is for the node that has introduced itself, in the cluster of this program. */
    private void checkName(String cluster) throws IOException {
        X509Certificate certificate =
                (X509Certificate) ((SSLSocket) socket).getSession().getPeerCertificates()[0];
        CertifiedName expected = CertifiedName.node(cluster, host().node());
        Optional<String> mismatch = TransportTls.mismatch(CertifiedName.of(certificate), expected);
        if (mismatch.isPresent()) {
            throw new IOException(mismatch.get());
        }
    }

    private static int millisUntil(long deadline) {
        long millis = (deadline - System.nanoTime()) / 1_000_000;
        return (int) Math.max(1, Math.min(millis, Integer.MAX_VALUE));
    }

    private void knock(byte[] knock, long deadline) throws IOException {
        try {
            socket.getOutputStream().write(knock); // The first write waits for the handshake of TLS.
        } catch (SocketTimeoutException e) {
            throw silence();
        }
        while (answer.isEmpty()) {
            if (System.nanoTime() > deadline || !read(millisUntil(deadline))) {
                throw silence();
            }
        }
        if (answer.get() instanceof Handshake.Refused refused) {
            // The sentence is not shortened as in a log line, because its end may contain the advice. It is at most as
            // long as a handshake.
            String sentence = refused.sentence().replaceAll("\\p{Cntrl}", " ");
            throw failure(refused.code(), sentence);
        }
    }

    private static IOException failure(int code, String sentence) {
        IOException failure =
                code == RefusalReason.NO_GROUP.code() ? new ConnectException(sentence) : new RefusedException(sentence);
        if (code == RefusalReason.WRONG_ADDRESS.code()) {
            failure.initCause(new MalformedURLException(sentence));
        } else if (code == RefusalReason.NOT_CERTIFIED.code()) {
            failure.initCause(new CertificateException(sentence));
        }
        return failure;
    }

    private static SocketTimeoutException silence() {
        return new SocketTimeoutException("the program at this address does not introduce itself");
    }

    private void introduced(int format, byte[] body) {
        if (format != Handshake.FORMAT) {
            throw new MalformedException("it speaks format " + Integer.toUnsignedString(format)
                    + ", this program speaks " + Handshake.FORMAT + "; use the release that the node runs");
        }
        answer = Optional.of(Handshake.answer(body));
        inflow = frames::read;
    }

    @Override
    public Hello host() {
        return ((Handshake.Welcome) answer.orElseThrow()).hello();
    }

    @Override
    public void say(ByteBuffer request) throws IOException {
        write(OutgoingFrame.data(List.of(request), request.remaining()));
    }

    private void write(OutgoingFrame frame) throws IOException {
        ByteBuf out = Unpooled.buffer((int) frame.cost(), (int) frame.cost());
        frame.copyTo(out);
        socket.getOutputStream().write(out.array(), 0, out.readableBytes());
        lastWrite = System.nanoTime();
    }

    @Override
    public Optional<ByteBuffer> hear(Duration timeout) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (heard.isEmpty() && System.nanoTime() < deadline) {
            read((int) Math.min(millisUntil(deadline), KEEP_ALIVE_MILLIS));
            if (System.nanoTime() - lastWrite > KEEP_ALIVE_MILLIS * 1_000_000) {
                write(OutgoingFrame.keepAlive());
            }
            if (heard.isEmpty() && frames.silentNanos() > SILENCE_NANOS) {
                throw new SocketTimeoutException("received nothing for " + SILENCE_NANOS / 1_000_000_000 + " s");
            }
        }
        return Optional.ofNullable(heard.poll());
    }

    /** Reads the next bytes. Returns false if none arrived in time. */
    private boolean read(int millis) throws IOException {
        socket.setSoTimeout(millis);
        try {
            int count = socket.getInputStream().read(bytes);
            if (count < 0) {
                throw new EOFException("the connection was closed by the other end");
            }
            take(Unpooled.wrappedBuffer(bytes, 0, count));
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        }
    }

    private void take(ByteBuf in) throws IOException {
        try {
            while (in.isReadable()) {
                inflow.accept(in);
            }
        } catch (MalformedException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // The node notices the closed connection in any case.
        }
    }
}

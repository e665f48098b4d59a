package io.quorate.transport.grpc;

import io.grpc.Status;
import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.tls.Credentials;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.MalformedURLException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateException;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;

/** Translates the failures of gRPC into exceptions that name the cause and the remedy. */
final class CallFailures {
    private static final String LET_PASS =
            "let the service " + ConnectMethod.SERVICE + " pass the server's interceptors and proxies";

    private static final String PLAINTEXT =
            "it runs without TLS. To reach it, a node needs transport-grpc.tls.plain = accepted, and a"
                    + " client or a command needs QUORATE_SECRET=none (docs/tls.md)";

    private CallFailures() {}

    /** Explains a call that no replica has accepted. Only the certain absence of a replica is a ConnectException. */
    static IOException beforeAcceptance(Status status, Optional<Credentials> own) {
        for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
            // Each variant of Netty has its own class with this name.
            if (cause.getClass().getSimpleName().equals("ConnectTimeoutException")) {
                return new SocketTimeoutException("connect timed out");
            } else if (cause instanceof ConnectException || cause instanceof NoRouteToHostException) {
                return (IOException) cause;
            } else if (cause.getClass().getSimpleName().equals("NotSslRecordException")) {
                return (IOException)
                        new Dialer.RefusedException(PLAINTEXT).initCause(new CertificateException(PLAINTEXT));
            } else if (cause instanceof SSLHandshakeException) {
                String why = own.orElseThrow().explain(cause);
                return (IOException) new Dialer.RefusedException(why)
                        .initCause(Credentials.isDistrust(cause) ? new CertificateException(why) : null);
            } else if (cause instanceof LinkageError error) {
                return wrongLibraries(error);
            }
        }
        return byCode(status);
    }

    private static IOException byCode(Status status) {
        String text = description(status);
        return switch (status.getCode()) {
            case NOT_FOUND -> new ConnectException(text);
            case FAILED_PRECONDITION ->
                (IOException) new Dialer.RefusedException(text).initCause(new MalformedURLException(text));
            case UNAUTHENTICATED, PERMISSION_DENIED ->
                new Dialer.RefusedException(report(status, "nodes and clients send no token, so " + LET_PASS));
            case UNIMPLEMENTED ->
                new SocketException(report(status, "check the address, and add the GrpcService to that server"));
            default ->
                new SocketException(report(
                        status,
                        isBrokenConnection(status)
                                ? "check that the node runs with the transport grpc, and that both ends or neither use TLS"
                                : LET_PASS));
        };
    }

    /** A status that the server has sent has no cause. A proxy reports the loss of its node as UNAVAILABLE or INTERNAL. */
    private static boolean isBrokenConnection(Status status) {
        return status.getCause() != null
                || status.getCode() == Status.Code.UNAVAILABLE
                || status.getCode() == Status.Code.INTERNAL;
    }

    /**
     * Explains the end of an accepted call. A server of grpc-java cancels the call both when it stops and when a message is too large,
     * and sends no reason. But only a server that stops also ends the connection.
     */
    static IOException afterAcceptance(Status status, boolean isConnected) {
        if (status.isOk() || !isConnected || isBrokenConnection(status)) {
            return new EOFException("the call has ended"
                    + (status.isOk() ? "" : " with " + status.getCode() + " (" + description(status) + ")"));
        }
        return new SocketException(report(
                status,
                "the server has aborted the call. Check that its maxInboundMessageSize is at least "
                        + ConnectMethod.MAX_MESSAGE_BYTES
                        + " bytes, and that no interceptor or proxy limits the size or duration of the call"));
    }

    static IOException wrongLibraries(LinkageError error) {
        return new IOException(
                "the gRPC libraries of this process are too old or incomplete (" + error
                        + "); use grpc-java 1.63 or newer,"
                        + " with grpc-netty-shaded or grpc-netty, and import io.grpc:grpc-bom to give all its jars the same version",
                error);
    }

    private static String report(Status status, String advice) {
        return "gRPC reports " + status.getCode() + " (" + description(status) + "); " + advice;
    }

    /** Further lines list the handlers of Netty. */
    private static String description(Status status) {
        return status.getDescription() == null
                ? "no description"
                : ForeignText.cut(status.getDescription().split("\n", 2)[0]);
    }
}

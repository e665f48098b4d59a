package io.quorate.transport.grpc;

import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.quorate.spi.support.HostPort;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Optional;

/** The only gRPC method. Its name, its header and its messages are a wire format. */
final class ConnectMethod implements MethodDescriptor.Marshaller<byte[]> {
    static final String SERVICE = "quorate.Transport";
    static final int MAX_MESSAGE_BYTES = 64 << 10;
    /** The limit for gRPC, which measures a message after compression. Compression enlarges random data. */
    static final int MAX_COMPRESSED_BYTES = 2 * MAX_MESSAGE_BYTES;

    /** The number of the group in the dialed address, if it has one. It only selects the replica, which then checks the certificate. */
    static final Metadata.Key<String> GROUP = Metadata.Key.of("quorate-group", Metadata.ASCII_STRING_MARSHALLER);

    static final MethodDescriptor<byte[], byte[]> DESCRIPTOR = MethodDescriptor.newBuilder(
                    new ConnectMethod(), new ConnectMethod())
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .setFullMethodName(SERVICE + "/Connect")
            .build();

    private ConnectMethod() {}

    static Optional<String> group(String address) {
        return HostPort.group(address).stream().mapToObj(Integer::toString).findFirst();
    }

    @Override
    public InputStream stream(byte[] message) {
        return new Piece(message);
    }

    @Override
    public byte[] parse(InputStream message) {
        try {
            byte[] bytes;
            if (message instanceof KnownLength) {
                bytes = new byte[Math.min(message.available(), MAX_MESSAGE_BYTES)];
                message.readNBytes(bytes, 0, bytes.length);
            } else {
                bytes = message.readNBytes(MAX_MESSAGE_BYTES);
            }
            if (message.read() >= 0) {
                throw new IOException("a message has more than " + MAX_MESSAGE_BYTES + " bytes");
            }
            return bytes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Saves gRPC a temporary buffer for each message. */
    private static final class Piece extends ByteArrayInputStream implements Drainable {
        Piece(byte[] bytes) {
            super(bytes);
        }

        @Override
        public int drainTo(OutputStream target) throws IOException {
            return (int) transferTo(target);
        }
    }
}

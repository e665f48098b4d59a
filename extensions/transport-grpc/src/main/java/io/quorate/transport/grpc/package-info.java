/**
 * The transport {@code grpc}. Each connection of a {@link io.quorate.spi.stream.StreamTransport} is one bidirectional gRPC call,
 * whose messages are pieces of a byte stream. Handshakes, names, rights and limits are those of {@code StreamTransport}.
 */
package io.quorate.transport.grpc;

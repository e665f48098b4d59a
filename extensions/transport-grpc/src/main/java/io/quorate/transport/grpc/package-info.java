/**
 * The transport {@code grpc}. Each connection of a {@link io.quorate.spi.stream.StreamTransport} is one bidirectional gRPC call,
 * whose messages are pieces of a byte stream. Handshakes, names, rights and limits are those of {@code StreamTransport}.
 *
 * <p>Note these rare cases:
 *
 * <ul>
 *   <li>A call that the pool of {@code GrpcService.setExecutor} rejects fails with {@code INTERNAL}.
 *   <li>Peers and clients reconnect five seconds after a server's {@code maxConnectionAge} expires or a proxy starts to
 *       reload.
 * </ul>
 */
package io.quorate.transport.grpc;

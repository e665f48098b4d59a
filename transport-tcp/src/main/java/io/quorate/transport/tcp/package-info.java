/**
 * Sends frames over TCP, with Netty.
 *
 * <p>Every node dials every peer and sends frames only over its own outgoing connection. Each pair of nodes thus has
 * two one-way connections, and simultaneous dialing causes no conflict. One event loop serves all connections. Code
 * that is not documented as thread-safe runs in that loop.
 *
 * <pre>{@code
 * dialer                                      acceptor
 *   magic, format, Hello, expected peer  ----->
 *   <-----  magic, format, Hello | refusal
 *   frame, frame, keep-alive, ...        ----->
 *   <-----  keep-alive, small reply, ...
 * }</pre>
 *
 * <p>A handshake message is {@code magic:4 format:4 length:4 crc32c:4 body}, at most 4 KiB; this format never changes.
 * A frame is {@code length:4 crc32c:4 kind:1 body}. The length and the checksum cover kind and body.
 *
 * <p>A connection to an address such as {@code host:port/7} begins with {@code "QGRP" number:4}, before TLS. The class
 * {@code SharedPort} reads these bytes, and passes the connection to the transport of that group.
 */
package io.quorate.transport.tcp;

/**
 * The messages between a remote client and a node.
 *
 * <p>A client sends frames with whole requests. Each request has a number, and gets exactly one answer with this number.
 * The answers form a stream of bytes, which the node cuts into frames anywhere, so that a large answer needs no large
 * frame. {@code RemoteCodec} has the bytes, and {@code RemoteLimits} what both sides may send.
 */
package io.quorate.internal.messages;

/**
 * What a replica starts with: its settings, its plugins, and the content of its directory.
 *
 * <p>A directory contains the log and several cells. A write changes cells and entries atomically.
 *
 * <pre>{@code
 * IDENTITY     cluster, node, incarnation, number of starts, first configuration, refusal
 * EPOCH        base and configuration of the epoch, which name its protocol
 * PROTOCOL     the promise or vote of the core
 * WRITES       the number of writes; changes with each write
 * PEERS        the present starts of the other members
 * PEER_WRITES  the number of writes that each of them has reported
 * }</pre>
 */
package io.quorate.internal.setup;

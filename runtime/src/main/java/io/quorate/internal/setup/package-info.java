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
 *
 * <p>Note these rare cases:
 *
 * <ul>
 *   <li>Opening the {@code LOCK} or {@code .owner} file in the replica's process releases its POSIX locks. The replica
 *       renews them within a second. If a second process starts on the directory meanwhile, it may get in, and the
 *       first replica then halts.
 * </ul>
 */
package io.quorate.internal.setup;

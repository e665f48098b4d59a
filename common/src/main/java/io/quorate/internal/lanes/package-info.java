/**
 * The threads of a replica, real or virtual.
 *
 * <p>If the transport allows it ({@code Transport.polled}), the loop also does the work of the transport between its
 * turns. This avoids four of eleven thread switches for a single command.
 *
 * <p>No part of the runtime calls code that a client has attached to a future, or a listener. It adds a task to
 * {@code Callbacks}. The applier's thread runs these tasks between its own, which saves a wake-up. If one blocks, the
 * applier continues on another thread, and the callbacks keep their order ({@code CallbackThreads}). The logging backend has a thread
 * of its own, too ({@code GuardedLogger}).
 */
package io.quorate.internal.lanes;

/**
 * The replicated state: applies decided entries to the state machine, equally on all replicas. Owned by the applier's
 * lane. {@code Applier} applies the entries, {@code ReplicatedState} holds, saves and loads the state, and other threads
 * watch and stop the work through {@code ApplierActivity}.
 *
 * <p>The replicated state has one row for each member, with its start and the last applied sequence. A replica applies
 * a command only if its origin is a member and its sequence is higher than the one in the row. The rows of the last 128
 * removed members are kept, because their commands may still arrive. A member that returns with the same directory gets
 * its row back.
 *
 * <p>The time at an index of the log is a part of the replicated state, too ({@code LogTime}). So are the timers
 * ({@code Timers}). The leader adds the numbers of due timers to the log. A replica applies the command of a timer if
 * it still has this timer, and if it is due.
 */
package io.quorate.internal.state;

/**
 * Client sessions, a part of the replicated state: records which commands were applied, and their results.
 *
 * <p>Sessions are for clients that may retry a command on another replica or after a restart. {@code SessionTable} is
 * part of the replicated state. For each session, it stores the last applied sequence, and the results that the client
 * has not confirmed. Each command confirms the earlier results (Ongaro's thesis, section 6.3).
 *
 * <ul>
 *   <li>A command is applied only if it is the next one of its session.
 *   <li>A retried command gets its first result. A checksum detects another command with the same sequence.
 *   <li>A command that arrives too early is requested again, so a session keeps its order.
 *   <li>If there are too many sessions, the one that was used least recently in the log is forgotten. The limits are
 *       stored in the entry that opens a session. Otherwise, replicas with different files would forget different
 *       sessions.
 * </ul>
 *
 * <p>For a core, all these entries are commands. In a snapshot, the table comes after the head.
 */
package io.quorate.internal.session;

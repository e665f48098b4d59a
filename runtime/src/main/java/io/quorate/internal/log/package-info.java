/**
 * The log of this replica, in memory and on disk. {@code LocalLog} holds its parts.
 *
 * <p>{@code LogCache} has the newest entries, and {@code EntryLoader} takes older ones from disk. Only the thread of
 * {@code LogWriter} calls the storage, for reads as well. It joins all writes that arrived during the last sync.
 */
package io.quorate.internal.log;

/**
 * Sends missing log entries and snapshots to lagging replicas.
 *
 * <p>The receiver of a snapshot drives its transfer. Every replica that has the snapshot can serve parts of it.
 *
 * <pre>{@code
 *  donor                                    receiver
 *    | core: this peer is lagging
 *    |-- Offer(name) -----------------------> |  opens a draft, or continues one
 *    | <---------------------- Ask(name) -----|  to all members: do you have it? keep it
 *    |-- Offer(name) -----------------------> |
 *    | <---------- Fetch(name, at, length) ---|  a bounded window, spread over all donors
 *    |-- Chunk(name, at, checksum, bytes) --> |  written in order, then published
 *    |-- Gone(name) ------------------------> |  or: no longer here
 *    | <---------------------- Done(name) ----|  to all members: the snapshot and the log after it are free again
 * }</pre>
 *
 * <p>The name covers the bytes that replicas compare. A donor sends {@code HasNotes} before its
 * offer, with a second name for all its bytes. The receiver chooses the notes of one donor. It fetches the bytes before them
 * from all donors, and the rest from those with the same notes. If these donors fail, it begins again with other notes. It
 * does without notes only if the offering member has none, and all running members have answered that they have none either.
 *
 * <p>This package ends with the published snapshot. {@code FetchedSnapshots} receives it.
 *
 * <p>The parts of the log and of a snapshot are requested in the same way: {@link io.quorate.internal.catchup.PartFetcher}
 * chooses the donors, and {@code EntryFetcher} and {@code SnapshotDownload} know the content.
 *
 * <p>All classes are owned by the loop; the store is called on its own lane.
 */
package io.quorate.internal.catchup;

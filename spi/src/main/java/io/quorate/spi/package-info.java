/**
 * The interfaces that the five kinds of plugins implement.
 *
 * <table class="striped">
 *   <caption>The kinds of plugins</caption>
 *   <tr><th>kind<th>interface<th>types that it needs<th>ready-made base<th>contract test
 *   <tr><td>storage
 *       <td>{@link LogStorage}
 *       <td>{@link LogWrite}, {@link Recovery}, {@link EntryBlock}, {@link EntryRange}, {@link Mark},
 *           {@link SnapshotStore}, {@link Snapshot}
 *       <td>{@link io.quorate.spi.disk.TableStorage} for a database, {@link io.quorate.spi.disk.SnapshotDirectory} for
 *           the snapshots alone
 *       <td>{@code LogStorageContract}
 *   <tr><td>transport
 *       <td>{@link Transport}
 *       <td>{@link Hello}, {@link Reception}
 *       <td>{@link io.quorate.spi.stream.StreamTransport}
 *       <td>{@code TransportContract}
 *   <tr><td>leader election
 *       <td>{@link ElectionFactory}, which creates a {@link LeaderElection}
 *       <td>{@link ElectionSetup}, {@link Ballot}, {@link Message}, {@link Outgoing},
 *           {@link io.quorate.spi.wire.MessageCodec}
 *       <td>parts: {@link io.quorate.spi.support.Ballots}, {@link io.quorate.spi.support.ElectionOutbox}
 *       <td>{@code LeaderElectionContract}
 *   <tr><td>policy for changes
 *       <td>{@link ReconfigurationPolicy}
 *       <td>{@link io.quorate.api.Configuration}, {@link ReconfigurationPolicy.Plan}
 *       <td>{@link io.quorate.spi.support.BuiltInPolicy}
 *       <td>{@code ReconfigurationPolicyContract}
 *   <tr><td>protocol
 *       <td>{@link ProtocolFactory}, which creates a {@link Protocol}
 *       <td>{@link ProtocolSetup}, {@link Ready}, {@link Status}, {@link Admission}, {@link EntryRange}, {@link Mark},
 *           {@link Ballot}, {@link Message}, {@link io.quorate.spi.wire.MessageCodec}
 *       <td>parts: {@link io.quorate.spi.support.ReplicaLog}, {@link io.quorate.spi.support.ReadyBuilder},
 *           {@link io.quorate.spi.support.Quorum}
 *       <td>{@code ProtocolContract}
 * </table>
 *
 * <p>A {@link io.quorate.spi.plugin.Plugin} gives an implementation its name in configuration files. The contract tests
 * are in the package {@code io.quorate.testkit.contract} of {@code quorate-testkit}. {@link ReplicaObserver} is no plugin:
 * it lets a test observe a replica.
 *
 * <h2>How the runtime drives a protocol</h2>
 *
 * <p>A {@link io.quorate.spi.Protocol} is a pure core: its inputs are method calls, its output is a
 * {@link io.quorate.spi.Ready}. Some protocols also need a {@link io.quorate.spi.LeaderElection}, which is a pure core,
 * too. The runtime is the only driver. After every turn of inputs it does the following, in order:
 *
 * <ol>
 *   <li>take the {@code Ready} and add the bytes of the appended entries;
 *   <li>send {@link io.quorate.spi.Ready#send};
 *   <li>pass {@link io.quorate.spi.Ready#writes} and {@link io.quorate.spi.Ready#sendWhenDurable} to the log writer, which
 *       writes batches in order and may merge several into one sync;
 *   <li>when a batch is on disk, send the messages that waited for it, then call {@link io.quorate.spi.Protocol#persisted};
 *   <li>apply entries up to {@link io.quorate.spi.Status#decided}, in order, each once;
 *   <li>answer a read when its {@link io.quorate.spi.ReadPermit} is granted and its index is applied.
 * </ol>
 *
 * <h2>Rules for protocols, and their reasons</h2>
 *
 * <p>These rules add to the contracts of {@link Protocol} and {@link Ready}.
 *
 * <h3>Entries</h3>
 *
 * <ul>
 *   <li>Indexes begin at 1 and continue over all epochs. Index 0 means "before the first entry", so the number of entries,
 *       compacted ones included, equals the last index. A state machine sees increasing indexes, but not every one.
 *   <li>For a core, an entry is an index, a kind and a round ({@link EntryRange}). It never reads the payload, which is
 *       encoded once, with the same bytes on disk and on the wire ({@link EntryBlock}).
 *   <li>For a range from the log, the runtime adds the payloads from its cache or from disk. It does so when it takes a
 *       {@code Ready}, not when it sends the message. Otherwise, a later truncation could put other entries into a
 *       waiting message. For the same reason, reads from disk keep their order among the writes.
 *   <li>The runtime may send fewer entries than a message names, if they do not fit in a frame. The receiver must accept
 *       that.
 * </ul>
 *
 * <h3>Decisions and the disk</h3>
 *
 * <ul>
 *   <li>{@code Ready} has two lists of messages, so that a core cannot send a vote or an acknowledgement too early.
 *   <li>The decided index never decreases, and entries up to it never change. It can be higher than the durable index,
 *       even on the leader. A leader counts itself only after {@link Protocol#persisted}.
 *   <li>An index can be truncated and written again. {@link io.quorate.spi.support.ReplicaLog} handles this for all
 *       protocols.
 *   <li>After an error of the storage, the runtime halts the replica. It never retries an fsync.
 *   <li>After a restart, a node never leads a round of an earlier process. It rebuilds the state machine from the newest
 *       snapshot and the log.
 * </ul>
 *
 * <h3>Leaders and time</h3>
 *
 * <ul>
 *   <li>A core keeps no waiting proposals. If it does not lead, it answers {@link Admission#NOT_LEADER}, and the runtime of
 *       the proposing node keeps the command. Commands therefore wait in one place, with one limit.
 *   <li>OmniPaxos needs a separate {@link LeaderElection}. Raft has its own, because its votes are part of the safety of
 *       its log.
 *   <li>A tick is 10 ms. The runtime handles received frames before a tick. It repeats late ticks, but after a pause of
 *       100 ms or more, all missed ticks count as one. Heartbeats never wait for the log writer, but the
 *       runtime stops the core while the disk hangs. After the process of its leader has ended, a core gets up to 20 ticks
 *       at once for a moment. So safety must never depend on ticks.
 * </ul>
 */
package io.quorate.spi;

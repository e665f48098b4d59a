/**
 * Serves etcd's v3 API from a Quorate replica. Start reading at {@code Node} and {@code EtcdApi}.
 *
 * <h2>Limits</h2>
 *
 * <table>
 * <caption>The limits, and what happens beyond them</caption>
 * <tr><td>all versions and leases, each counted with 400 extra bytes</td><td>{@code etcd.quota}, 128 MiB</td>
 *     <td>Puts and new leases fail with {@code database space exceeded}. Delete keys, and run {@code etcdctl compaction}
 *     with the current revision</td></tr>
 * <tr><td>a transaction or a put</td><td>1.5 MiB; 128 items per list and 384 in total; eight levels</td>
 *     <td>It is refused before it reaches the log</td></tr>
 * <tr><td>the data that a transaction reads</td><td>the whole store once, plus 32 MiB</td>
 *     <td>It is refused, and has no effect</td></tr>
 * <tr><td>watches per stream</td><td>1,000, each with a request of up to 16 KiB</td>
 *     <td>The new watch is cancelled</td></tr>
 * <tr><td>a node's unread responses of more than 64 KiB</td><td>128 MiB</td>
 *     <td>The call or stream fails. A write is still applied</td></tr>
 * </table>
 *
 * <p>A watcher that stops reading holds about 1 MiB, or one revision's events. The number of connections and streams is not
 * limited. Every watch examines every change, so thousands of watches slow down writers. Reading or deleting a large range
 * delays all other requests. Kubernetes stalls while a node is frozen with its connections open.
 *
 * <h2>Differences from etcd</h2>
 *
 * <ul>
 *   <li>Authentication, member changes, leader transfers, snapshots, hashes and defragmentation answer
 *       {@code UNIMPLEMENTED}, and name Quorate's command where one exists. The server-side lock and election services and
 *       the HTTP gateway are missing too. Go clients implement locks and elections themselves.
 *   <li>Unknown fields and enum values are refused, including a watch's {@code fragment} option.
 *   <li>The members' peer addresses lack a scheme, so jetcd's {@code getPeerURIs} refuses them.
 *   <li>A full store raises no alarm, and accepts writes again as soon as it has room.
 *   <li>A node closes its port after two seconds without a quorum, so it serves no serializable reads then, and clients
 *       wait for a connection instead of getting {@code no leader}.
 *   <li>A lease keeps its remaining time across a leader change, where etcd renews it. {@code timetolive} sorts its keys.
 *   <li>A transaction that could both put and delete a key is always refused. etcd overlooks some open, reversed and nested
 *       deletions.
 *   <li>If a transaction has both a bad revision and a missing key or lease, the error names the first in its order. etcd
 *       names the key or lease.
 *   <li>A sorted range keeps ties in key order. With a sort target but no sort order, it sorts before it applies the limit.
 *   <li>A watch from the compacted revision sees that revision's deletions, unlike in etcd 3.4.16. Progress notifications
 *       come every five seconds.
 *   <li>Compacting at the very latest revision can cancel a healthy watch that has yet to read it, or cost that revision's
 *       events their previous values.
 *   <li>Headers contain only the revision, even in nested transactions, where etcd leaves them empty. The status reports
 *       version 3.5.13, which Kubernetes needs to request watch progress.
 * </ul>
 */
package etcd;

/**
 * A replicated key-value store for Redis clients.
 *
 * <p>Replicas write a {@link io.quorate.examples.kv.KvCommand} to their logs, or several as one
 * {@link io.quorate.examples.kv.KvTransaction}.
 * {@link io.quorate.examples.kv.KvStore} applies it on every node. The {@link io.quorate.examples.kv.Reply} goes to the
 * client that sent the command. {@link io.quorate.examples.kv.KvNode} runs a node with its Redis server. The package
 * {@code redis} contains the Redis protocol.
 *
 * <h2>Transactions</h2>
 *
 * <p>The node queues the commands that follow {@code MULTI}, and {@code EXEC} proposes them as a single command in the log.
 * Neither another client nor a crash can interrupt them. Nothing is applied after {@code DISCARD}, or if the connection
 * closes before {@code EXEC}.
 *
 * <p>If a command is unknown, refused or too large, lacks an argument or uses an option that only Redis supports,
 * {@code EXEC} returns {@code EXECABORT} and applies nothing. As in Redis, there is no rollback: if a command fails during
 * execution, the others still take effect. Some clients throw that command's error and discard the other replies, so the
 * node appends a note to the error:
 *
 * <pre>ERR value is not an integer or out of range (the transaction was applied, except for its commands with an error)</pre>
 *
 * <p>A transaction belongs to its connection. If a client reconnects in the middle of a transaction and sends only the
 * rest, those commands are applied one by one, and {@code EXEC} returns {@code ERR EXEC without MULTI}, as in Redis.
 *
 * <h2>Limits</h2>
 *
 * <table>
 * <caption>The limits, and what happens beyond them</caption>
 * <tr><td>a key or a value</td><td>524,288 bytes</td>
 *     <td>a protocol error, which closes the connection; an ordinary error for the result of {@code APPEND}</td></tr>
 * <tr><td>a request</td><td>1,048,512 bytes, including 4 per word</td>
 *     <td>a protocol error</td></tr>
 * <tr><td>a transaction</td><td>1,048,512 bytes across its requests, and 100 {@code APPEND} commands</td>
 *     <td>an error, and {@code EXECABORT}</td></tr>
 * <tr><td>a pattern</td><td>1,024 bytes, and a fixed number of steps across all keys</td>
 *     <td>an error</td></tr>
 * <tr><td>connections</td><td>1,000</td>
 *     <td>an error, which closes the new connection</td></tr>
 * <tr><td>a connection before {@code AUTH}</td><td>8,192 bytes in total, including 64 per line, and 10 seconds</td>
 *     <td>the connection closes</td></tr>
 * <tr><td>unanswered requests of a connection</td><td>1,024, or 4 MiB</td>
 *     <td>the node stops reading until it has sent replies</td></tr>
 * <tr><td>requests and open transactions of all clients</td><td>a quarter of the heap</td>
 *     <td>a protocol error</td></tr>
 * </table>
 *
 * <p>A node also stops reading while a client is not reading its replies. A client that sends a whole pipeline before it
 * reads must therefore keep the replies small enough to fit in the socket buffers.
 */
package io.quorate.examples.kv;

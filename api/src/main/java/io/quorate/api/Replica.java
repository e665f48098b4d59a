package io.quorate.api;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * One node's copy of a replicated state machine. Any replica serves any client: it forwards commands to the leader, and
 * confirms reads with it.
 *
 * <p>A replica is thread-safe, and only {@link #close} blocks. Commands and reads get an outcome within
 * {@code limits.deadline}. Sessions, {@link #await await}, {@link #watch watch} and a running {@link Report} have no deadline. When the
 * replica closes or halts, all futures complete: pending commands and reads as {@link Outcome.Unknown} or
 * {@link Outcome.Dropped}.
 *
 * <p>Callers share nothing mutable with the state. A command is encoded before {@link #propose propose} returns, and its result
 * is copied, as is a query's answer. The copy delays later commands, unless the declared type has no mutable parts. Only the
 * functions of {@link #read(Function) read} and {@link #await await} must make their own copies.
 *
 * <p>Future callbacks and listeners run one at a time on the replica's threads. They may throw, block, and use or close the
 * replica. A blocked callback delays the later ones, so run longer work with the future's {@code Async} methods. Later
 * callbacks overtake a blocked one:
 *
 * <ul>
 *   <li>after 100 ms, if it is waiting for one of this replica's futures;
 *   <li>otherwise once a result has waited for 3 s, and from then on until the callbacks have caught up.
 * </ul>
 *
 * <p>If too many callbacks are queued or blocked, new commands and reads are {@link Outcome.Overloaded}, session commands
 * are refused, and other futures fail with an {@link IllegalStateException}.
 *
 * <p>Each node starts its replica with {@code io.quorate.Quorate}, for instance from a configuration file:
 *
 * <pre>{@code
 * try (Replica<Counter> replica = Quorate.start(Path.of("node.conf"), Counter.MACHINE)) {
 *     replica.propose(new Counter.Add(2)).join().orThrow();
 *     long sum = replica.query(new Counter.Sum()).join().orThrow();
 * }
 * }</pre>
 *
 * @param <S> the state's type
 */
public interface Replica<S> extends Client<S> {
    /**
     * Proposes a command, which is applied at most once. Commands that one thread proposes on one replica are applied in
     * order, or not at all.
     *
     * <p>If the command throws, it has no effect, and the future fails with a {@link CommandFailedException}.
     *
     * @param command a command registered with the {@link StateMachine}
     * @param <R> the result type
     * @return the outcome
     * @throws IllegalArgumentException if the command is not registered or cannot be encoded
     */
    @Override
    <R> CompletableFuture<Outcome<R>> propose(Command<S, R> command);

    /**
     * Opens a session, which applies each command exactly once, even if it is retried. The replica keeps trying until the
     * session is open or you cancel the future.
     *
     * @return the session, once its opening is decided. The future fails with an {@link IllegalStateException} if this
     *     replica is closed, halted, degraded or removed, if it is a follower with forwarding off, or if too many session
     *     commands are waiting
     */
    @Override
    CompletableFuture<Session<S>> session();

    /**
     * Resumes a session that any process opened on any replica. This call proposes nothing. If the cluster has forgotten the
     * session, the next command's answer says so.
     *
     * @param token the session's position; only one client may resume from it
     * @return the session
     * @throws IllegalArgumentException if the token belongs to another cluster
     */
    @Override
    Session<S> session(SessionToken token);

    /**
     * Reads the state with {@link Consistency#LINEARIZABLE}.
     *
     * @param question reads the state; see {@link #read(Function, Consistency)}
     * @param <A> the answer type
     * @return the answer; the future fails if the function throws
     */
    default <A> CompletableFuture<Outcome<A>> read(Function<? super S, ? extends A> question) {
        return read(question, Consistency.LINEARIZABLE);
    }

    /**
     * Runs a function on the state and returns its answer. The outcome is never {@link Outcome.Unknown}, because a read is
     * safe to retry.
     *
     * @param question reads the state. It runs on the state machine's thread, so keep it quick. Like a {@link Query}, it
     *     must not modify the state. Unlike a query's answer, its answer is not copied, so it must not contain the state's
     *     collections or other mutable objects
     * @param consistency the required freshness
     * @param <A> the answer type
     * @return the answer; the future fails if the function throws
     */
    <A> CompletableFuture<Outcome<A>> read(Function<? super S, ? extends A> question, Consistency consistency);

    /**
     * Returns a future that completes once a question has an answer. This replica asks immediately, and again after applying
     * each command batch or snapshot, so it may miss a short-lived answer.
     *
     * <p>The question sees this replica's state, like a {@link Consistency#LOCAL} read. If it concerns a command, propose
     * that command here first: its outcome arrives after this replica has applied it.
     *
     * <p>There is no deadline: use {@link CompletableFuture#orTimeout CompletableFuture.orTimeout}, or cancel the future. A timeout in {@code get} does
     * not cancel the wait.
     *
     * <p>Keep the question quick. Waiting questions share about a fifth of the state machine's time, and are asked less
     * often if they need more.
     *
     * @param question reads the state; empty if there is no answer yet. See {@link #read(Function, Consistency)} for
     *     its limits
     * @param <A> the answer type
     * @return the answer. The future fails if the function throws. It fails with an {@link IllegalStateException} if this
     *     replica is closed, halts, can no longer apply commands or is no longer a member, or if too many questions are
     *     waiting
     */
    <A> CompletableFuture<A> await(Function<? super S, Optional<A>> question);

    @Override
    default <A> CompletableFuture<Outcome<A>> query(Query<S, A> query) {
        return read(query::ask);
    }

    @Override
    default <A> CompletableFuture<Outcome<A>> query(Query<S, A> query, long atLeast) {
        // A linearizable read sees the index of every outcome, so a replica that is behind need not wait for it.
        Consistency enough = status().applied() >= atLeast ? Consistency.LOCAL : Consistency.LINEARIZABLE;
        return this.<A>read(query::ask, enough)
                .thenApply(outcome -> outcome instanceof Outcome.Decided<A> decided && decided.index() < atLeast
                        ? new Outcome.Dropped<>("the cluster has not reached index " + atLeast)
                        : outcome);
    }

    @Override
    default <A> CompletableFuture<A> watch(Query<S, Optional<A>> query) {
        return await(query::ask);
    }

    @Override
    default ReplicaStatus.Health health() {
        return status().health();
    }

    /**
     * Delivers the commands that this replica applies, each once and in order. This includes session and timer commands, and
     * commands applied before this call. A slow subscriber does not delay the replica. Each busy subscriber has a thread; if
     * 4,096 are busy, the others wait.
     *
     * <p>To maintain a copy of the state, read it first: the outcome's index identifies exactly the state that the function
     * saw. Then subscribe after that index. Store each command's index with the copy, so that you can resume on any replica
     * after a restart.
     *
     * <p>The log retains the commands that a running subscription still needs, up to half its configured size
     * ({@code snapshots.max-log-bytes} and {@code max-log-entries}). After a restart, a replica can deliver the commands
     * after the snapshot it started from. If the next command is unavailable, {@link Subscriber#behind} is called.
     *
     * @param after the index of the subscriber's last command, or of its read; 0 for all commands
     * @param subscriber receives the commands
     * @return the subscription
     */
    @Override
    Subscription subscribe(long after, Subscriber subscriber);

    /**
     * Returns a view of this replica for a state machine that shares its log.
     *
     * @param part an object passed to {@link StateMachine#with StateMachine.with}, or this replica's own state machine
     * @param <P> the part's state type
     * @return the same replica with the part's commands, reads and sessions; closing the view has no effect
     * @throws IllegalArgumentException if this replica does not contain the part
     */
    @Override
    <P> Replica<P> part(StateMachine<P> part);

    /**
     * Reads raw decided entries, including Quorate's own. A command that was proposed twice may appear twice, but it is
     * applied once.
     *
     * <p>The replica returns the entries that it has without asking another node. Before it returns an empty list, it waits
     * like a {@linkplain Consistency#LINEARIZABLE linearizable} read, so that it misses no acknowledged write. To follow the
     * applied commands, use {@link #subscribe subscribe} instead of polling the end of the log.
     *
     * @param from the index of the first entry, at least 1
     * @param maxBytes the total payload limit, above 0; the first entry is returned even if it is larger. One call returns
     *     at most {@code limits.tail-bytes}
     * @return consecutive entries starting at {@code from}; empty if none is decided yet. The future fails with an
     *     {@link java.io.IOException} if a snapshot has replaced that entry, or if the entries cannot be read. It fails with an
     *     {@link IllegalStateException} if the replica lacks the entry and cannot serve a linearizable read, for example without a
     *     quorum
     */
    CompletableFuture<List<DecidedEntry>> decided(long from, int maxBytes);

    /**
     * Takes a snapshot of this replica's state now, in addition to the automatic ones.
     *
     * @return the index of a snapshot on disk. It covers at least the commands applied before this call. The future fails if
     *     the snapshot could not be taken, or if the replica is not an active member; the message gives the reason. You may
     *     retry the call
     */
    CompletableFuture<Long> snapshot();

    /**
     * Changes the members, the protocol or other replicated settings. Derive the new configuration from the current one:
     * {@code reconfigure(current.withVoters("n1", "n2", "n4"))}. New voters first become learners, and the change waits
     * until they have caught up and can serve. If a required member cannot serve and is not recovering, the change is
     * refused, and the reason names that member. You can call any replica. It refuses a second change until the first has ended.
     *
     * @param next the requested configuration, derived from {@link ReplicaStatus#configuration}
     * @return the running change; a refusal is its result
     */
    Change reconfigure(Configuration next);

    /**
     * Adds a learner: a member that receives the log but does not vote.
     *
     * @param node the name of a node waiting to join; see {@link ReplicaStatus#waiting}
     * @param waitUntilCaughtUp true to complete the change only once the node has caught up and can serve
     * @return the running change
     */
    Change addLearner(NodeId node, boolean waitUntilCaughtUp);

    /**
     * Removes a learner. If the node is not a member, the change still succeeds, so retrying is safe.
     *
     * @param node its name
     * @return the running change
     */
    Change removeLearner(NodeId node);

    /**
     * Asks the leader to hand over leadership to another voter. Refuses if this replica hears nothing from that voter for
     * 3 seconds.
     *
     * @param node the name of the new leader
     * @return the running transfer; it is done when that voter leads, or {@link Change.Result.Unknown} after 10 seconds
     */
    Change transferLeadership(NodeId node);

    /**
     * Changes a member's address. This replica first connects to the new address. The change is proposed only if that member
     * answers there, with its name and its directory. All members then use the new address.
     *
     * @param node its name
     * @param address {@code host:port}
     * @return the running change
     */
    Change updateAddress(NodeId node, String address);

    /**
     * Returns this replica's current status.
     *
     * @return the latest status
     */
    ReplicaStatus status();

    /**
     * Returns this replica's live metrics.
     *
     * @return the metrics since the start
     */
    Metrics metrics();

    /**
     * Registers a listener that is called after every change of role, leader, configuration or health state. Calls arrive
     * in order, one at a time, and {@link #status} may already be newer. A listener that blocks misses all but the newest
     * 256 changes.
     *
     * @param listener the listener
     */
    void onChange(StatusListener listener);

    /**
     * Stops this replica's threads, closes its storage and transport, and completes all pending futures. With the autopilot, a voter
     * first gives its vote to a standby, if there is one. A leader hands over leadership, within half a second. The state machine stops after its current command. Idempotent.
     *
     * <p>Returns within 10 seconds, or within one second on an interrupted thread. If a disk or the state machine has not
     * returned by then, the storage is closed in the background once it does. The same applies if the state machine or a
     * read calls this method.
     *
     * <p>Once the replica has stopped, each call returns a completed future. A callback then runs on the calling thread, so
     * a callback that retries must stop when {@link #isAlive} is false.
     */
    @Override
    void close();

    /** Listens for replica status changes. */
    @FunctionalInterface
    interface StatusListener {
        /**
         * Called after a change.
         *
         * @param status the new status
         */
        void changed(ReplicaStatus status);
    }
}

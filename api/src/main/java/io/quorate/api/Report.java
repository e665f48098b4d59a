package io.quorate.api;

/**
 * A query that may take long. If the state is in a {@link Store} with {@linkplain Store#view views}, such as SQLite or RocksDB,
 * it runs on a view of a commit, on another thread, and commands do not wait for it. Add it to the {@link StateMachine}, allow
 * it and ask it like any other query.
 *
 * <pre>
 * record Turnover(int year) implements Report&lt;Sql, Long&gt; {
 *     public Long ask(Sql db) {
 *         return db.one(Long.class, "select coalesce(sum(amount), 0) from sale where year = ?", year);
 *     }
 * }
 * </pre>
 *
 * <p>A report is as consistent as a query. From its first read to its last, it sees the state at the index of its outcome. It may
 * wait about 50 ms for a commit, so small queries should not be reports. A replica runs four reports at a time.
 *
 * <p>On a {@link Replica}, {@code limits.deadline} ends only the wait for its start. To stop a report, cancel or complete its
 * future, for instance with {@code orTimeout}. A {@link Client} also stops it at its own deadline. The next use of the state
 * then throws an exception, but the thread is not interrupted.
 *
 * <p>For a state in memory, in a part, and in a watch, a report is an ordinary query.
 *
 * @param <S> the type of the state
 * @param <A> the type of the answer
 * @since 0.4.0
 */
@FunctionalInterface
public interface Report<S, A> extends Query<S, A> {}

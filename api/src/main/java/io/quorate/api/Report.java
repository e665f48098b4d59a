package io.quorate.api;

/**
 * A long-running query. In a {@link Store} with {@linkplain Store#view views}, such as SQLite or RocksDB, it reads a commit's
 * view on another thread, so commands do not wait for it. Register it with the {@link StateMachine}, authorize it and run it
 * like any other query.
 *
 * <pre>
 * record Turnover(int year) implements Report&lt;Sql, Long&gt; {
 *     public Long ask(Sql db) {
 *         return db.one(Long.class, "select coalesce(sum(amount), 0) from sale where year = ?", year);
 *     }
 * }
 * </pre>
 *
 * <p>A report is as consistent as a query: all its reads see the state at its outcome's index. With the supplied stores, it
 * may wait about 50 ms for a commit, so small queries should not be reports. A replica runs up to four reports at a time.
 *
 * <p>On a {@link Replica}, {@code limits.deadline} limits only the wait for a report to start. To stop a report, cancel or
 * complete its future, for example with {@code orTimeout}. A remote {@link Client} also stops it at its own deadline. The
 * report's next use of the state then throws, but its thread is not interrupted.
 *
 * <p>With an in-memory state, in a part, or in a watch, a report is an ordinary query.
 *
 * @param <S> the state's type
 * @param <A> the answer's type
 */
@FunctionalInterface
public interface Report<S, A> extends Query<S, A> {}

/**
 * Keeps a replica's state in SQLite. Applications use {@link io.quorate.store.sqlite.SqliteStore} and
 * {@link io.quorate.store.sqlite.Sql}.
 *
 * <p>{@code Transaction} runs application SQL and remembers failures. {@code SqlText} refuses statements by their words, because
 * the driver offers no authorizer, and {@code Functions} replaces or refuses all but the {@code SafeFunctions}. {@code Maintenance}
 * corrects what a statement leaves different from an imported database, within the {@code Reach} of that statement.
 * {@code Export} and {@code Import} write and read snapshots, and {@code Inspection} looks for damage. {@code Database} and
 * {@code Prepared} wrap the driver.
 *
 * <p>Note these rare cases:
 *
 * <ul>
 *   <li>A log entry keeps its effect. Until {@link io.quorate.api.Store#failingAlone} is in force, as in the migration of
 *       version 1, a statement can therefore keep some rows after an error, and is not refused for its effect on foreign keys,
 *       indexes or generated columns.
 *   <li>A later migration gets the same refusals as a command, but it may drop a table that other tables refer to.
 *   <li>Other programs cannot read the file during an import. If a program already has the file open when the import
 *       begins, {@code state.db-wal} grows to the size of the largest index.
 *   <li>A command cannot catch the errors for the largest row id and for an exhausted {@code AUTOINCREMENT} counter.
 * </ul>
 */
package io.quorate.store.sqlite;

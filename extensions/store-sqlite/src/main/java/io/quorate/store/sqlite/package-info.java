/**
 * Keeps the state of a replica in SQLite. Applications use {@link io.quorate.store.sqlite.SqliteStore} and {@link
 * io.quorate.store.sqlite.Sql}.
 *
 * <p>{@code Transaction} runs the SQL of applications and remembers failures. {@code SqlText} refuses statements by their
 * words, because the driver offers no authorizer, and {@code Functions} replaces the functions that are not
 * deterministic. {@code Export} and {@code Import} write and read snapshots. {@code Database} and {@code Prepared} wrap
 * the driver.
 */
package io.quorate.store.sqlite;

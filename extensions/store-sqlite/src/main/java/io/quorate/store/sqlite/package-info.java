/** Keeps the state of a replica in SQLite. */
package io.quorate.store.sqlite;

/** Reminders in SQLite: one timer for a whole table of deadlines, and an outbox for effects outside the cluster. */
package io.quorate.examples.reminders;

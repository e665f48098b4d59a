/** A state in a database: a bank on SQLite, and the way to it from a bank in memory. */
package io.quorate.examples.bank;

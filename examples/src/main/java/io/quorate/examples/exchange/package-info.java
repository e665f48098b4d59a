/** An example of events and timers: an exchange, and a remote consumer that records its trades in SQLite. */
package io.quorate.examples.exchange;

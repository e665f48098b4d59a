/**
 * Checks if the answers that clients received are linearizable: each call seems to take effect at one moment between
 * its begin and its answer.
 *
 * <p>A test describes its state machine by a {@link io.quorate.system.history.Specification}, records all calls in a
 * {@link io.quorate.system.history.History}, and passes both to {@link io.quorate.system.history.Linearizability}.
 */
package io.quorate.system.history;

/** Runs the protocol core of an epoch, and opens the next epoch after a stop-sign. */
package io.quorate.internal.epoch;

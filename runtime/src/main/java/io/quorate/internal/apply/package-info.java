/** Moves decided entries to the applier and to subscribers. */
package io.quorate.internal.apply;

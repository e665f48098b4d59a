/** Assembles the parts of a replica, and runs them in turns. */
package io.quorate.internal.replica;

/** The connections to other nodes, and what these nodes report of themselves. */
package io.quorate.internal.peers;

/**
 * Logging that cannot harm a node: a sender can neither forge lines nor flood the log, and a backend cannot block. The
 * SLF4J backend runs on its own thread, not on those of a replica.
 */
package io.quorate.spi.logging;

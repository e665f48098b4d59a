/** Logging that cannot harm a node: a sender can neither forge lines nor flood the log, and a backend cannot block. */
package io.quorate.spi.logging;

/**
 * Scenarios for commands that fail alone, under the real protocols. They lie in the package of the simulator, because they
 * need its operator and its degraded nodes, which it does not publish.
 */
package io.quorate.testkit.sim;

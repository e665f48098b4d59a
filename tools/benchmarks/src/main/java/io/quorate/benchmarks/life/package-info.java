/**
 * Measures the steps of one proposal at the interfaces between a replica and its transport, storage and state machine.
 *
 * <p>With one command in flight, the latency is about {@code hops + F}, where {@code hops} is the time in threads and the
 * network, and F is the second-shortest of three syncs. With many commands in flight, each also waits for half of the
 * current sync.
 */
package io.quorate.benchmarks.life;

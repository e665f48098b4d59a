/**
 * Other implementations from their released artifacts, with the same driver. Only built with {@code -Ppeers}.
 *
 * <p>Each candidate syncs before it acknowledges, regardless of its default. The run checks this with strace before it
 * measures.
 */
package io.quorate.benchmarks.peers;

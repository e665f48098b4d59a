/** Runs each replica and the client in separate processes. Commands take the same path for every candidate. */
package io.quorate.benchmarks.process;

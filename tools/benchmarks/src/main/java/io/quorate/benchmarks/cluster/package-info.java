/** Quorate as a candidate: real replicas that count the work of their storage and transport. */
package io.quorate.benchmarks.cluster;

/** The throughput of many groups on many machines, with whole replicas in the simulator. */
package io.quorate.benchmarks.scaling;

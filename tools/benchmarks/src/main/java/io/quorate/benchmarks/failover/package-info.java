/** Measures the pause of writes after the process of the leader is killed or stopped. */
package io.quorate.benchmarks.failover;

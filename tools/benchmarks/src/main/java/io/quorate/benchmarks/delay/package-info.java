/** A TCP relay that gives connections on this machine the delay of a real network. */
package io.quorate.benchmarks.delay;

/** The command line of the benchmark: selects the trials, starts their processes and writes reports. */
package io.quorate.benchmarks.run;

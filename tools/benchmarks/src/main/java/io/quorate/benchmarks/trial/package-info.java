/** One trial: a cluster, a driver that sends commands, and the meters. Independent of the candidates. */
package io.quorate.benchmarks.trial;

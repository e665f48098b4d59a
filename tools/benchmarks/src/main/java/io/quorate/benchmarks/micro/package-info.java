/** JMH benchmarks of single parts. Their results do not predict the speed of a cluster. */
package io.quorate.benchmarks.micro;

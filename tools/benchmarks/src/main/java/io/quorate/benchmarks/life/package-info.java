/**
 * Measures the steps of one proposal at the interfaces between a replica and its transport, storage and state machine.
 */
package io.quorate.benchmarks.life;

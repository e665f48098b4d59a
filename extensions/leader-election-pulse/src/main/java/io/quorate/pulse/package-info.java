/**
 * A small leader election for OmniPaxos. It depends only on {@code io.quorate.spi}, and is chosen with {@code
 * quorate.leader-election = pulse}. {@code io.quorate.testkit.contract.LeaderElectionContract} tests it.
 */
package io.quorate.pulse;

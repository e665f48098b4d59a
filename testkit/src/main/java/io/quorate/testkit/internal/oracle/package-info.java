/**
 * Checks of consensus and time during a simulation. Not published: these types may change in any release.
 *
 * <p>Begin with {@link io.quorate.testkit.internal.oracle.SafetyOracle}, which runs after every turn of every node.
 * {@link io.quorate.testkit.internal.oracle.TimeOracle} checks the time of commands and timers. An oracle only observes:
 * it reads a disk through {@link io.quorate.testkit.internal.oracle.ObservedDisk}, and throws an exception if a rule is
 * violated. Of the testkit, this package uses only {@code internal.engine} and {@code model}.
 *
 * <p>The checks of what clients see are in {@code io.quorate.testkit.sim}, beside the published {@code Ledger} and
 * {@code Operation} that they read: {@code AppliedOracle}, {@code HistoryCheck}, {@code ServiceOracle} and
 * {@code StatusOracle}.
 */
package io.quorate.testkit.internal.oracle;

/**
 * Tests for applications and plugins. To test an application, begin with {@link io.quorate.testkit.TestCluster}.
 *
 * <table class="striped">
 *   <caption>Where to start</caption>
 *   <tr><th>to<th>use
 *   <tr><td>run a state machine on several nodes in memory<td>{@link io.quorate.testkit.TestCluster}
 *   <tr><td>find commands and reads that would let replicas differ<td>{@link io.quorate.testkit.StateMachineCheck}
 *   <tr><td>take the releases of an application through faults, upgrades and restores
 *       <td>{@link io.quorate.testkit.sim.LifeSearch}
 *   <tr><td>test a plugin of any kind<td>its contract, and the scenarios, in {@link io.quorate.testkit.contract}
 *   <tr><td>check the dependencies and settings of a plugin<td>{@link io.quorate.testkit.arch.HouseRules}
 *   <tr><td>find addresses for nodes with real sockets<td>{@link io.quorate.testkit.FreePorts}
 *   <tr><td>crash the disk of a storage<td>{@link io.quorate.testkit.disk}
 *   <tr><td>control each step of a protocol<td>{@link io.quorate.testkit.core.CoreCluster}
 *   <tr><td>search whole clusters for defects, with random faults<td>{@link io.quorate.testkit.Simulator}
 *   <tr><td>see that a test catches a deliberate mistake<td>{@link io.quorate.testkit.mutant.Mutant}
 * </table>
 *
 * <p>These types, and those in their signatures, are for users. All other public types serve Quorate's own tests, and may
 * change in any release.
 *
 * <p>The packages below {@code internal} are parts of the simulator, and may change in any release.
 * {@code internal.engine} has its virtual time and threads, and {@code internal.oracle} its checks of consensus and time.
 * {@code internal.life} implements {@link io.quorate.testkit.sim.LifeSearch}, {@code internal.search} implements
 * {@link io.quorate.testkit.Simulator}, and {@code internal.check} implements {@link io.quorate.testkit.StateMachineCheck}.
 */
package io.quorate.testkit;

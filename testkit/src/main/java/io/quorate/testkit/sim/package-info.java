/**
 * Simulates whole clusters with the real runtime, codecs and cores. A simulation runs in one thread and in virtual time,
 * and depends only on its seed.
 *
 * <pre>
 *  FaultPlan ---+                        +--- SimNetwork    (a Transport for each process)
 *  Workload ----+--> SimCluster --owns---+--- MemoryStorage (a LogStorage for each process)
 *                        |               +--- SimLanes      (loop, writer and applier of each process)
 *                        v
 *                 SafetyOracle after every turn, HistoryCheck at the end
 * </pre>
 *
 * <p>With {@link io.quorate.testkit.sim.SimSetup#on}, each process has a real storage on a
 * {@link io.quorate.testkit.disk.SimulatedDisk}. The oracles compare it with a MemoryStorage that has all acknowledged
 * writes.
 *
 * <p>Use {@link io.quorate.testkit.sim.SimCluster} to write a test that controls a cluster.
 *
 * <p>{@link io.quorate.testkit.sim.LifeSearch} searches the whole life of a service: faults, upgrades, changes of the
 * members, and restores. It can run the releases of your own application.
 *
 * <p>{@link io.quorate.testkit.sim.SimClient} runs a remote client, whose connections ({@code SimVisit}) keep the order of
 * their frames.
 *
 * <p>The rest of the simulator is below {@code io.quorate.testkit.internal}: virtual time and threads in {@code engine}, the
 * oracles for consensus and time in {@code oracle}, and the two searches in {@code life} and {@code search}. Types and members
 * with the Javadoc tag {@code hidden} are public only for those searches and for Quorate's own tests.
 */
package io.quorate.testkit.sim;

/**
 * Implements {@link io.quorate.testkit.Simulator}, the search with random faults. {@code Simulation} runs one seed: a
 * {@code Workload} under a {@code FaultPlan}, and then some {@code DirectoryTrouble}. {@code Seeds} runs many.
 */
package io.quorate.testkit.internal.search;

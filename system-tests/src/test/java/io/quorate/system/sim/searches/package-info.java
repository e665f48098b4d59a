/**
 * Searches that each aim at one kind of trouble, such as hand-overs between epochs or partial partitions. The tests of both
 * protocols run them. They find mutants in a few seeds that {@code LifeSearch} misses in a short run.
 */
package io.quorate.system.sim.searches;

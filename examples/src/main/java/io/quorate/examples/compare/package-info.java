/**
 * Compares protocols in the simulator, with the same workload, faults and changes.
 *
 * <p>A {@code Study} plans experiments. Each {@code Experiment} has one {@code Trial} for each contender, which is run
 * with many seeds. {@code Sample} decides whether a difference exceeds the noise, and {@code Verdict} ranks the
 * contenders. {@code Conclusions} collects the findings for one question, and {@code ComparisonWriter} writes them as
 * tables and pictures. Begin with {@link io.quorate.examples.compare.Comparison}.
 */
package io.quorate.examples.compare;

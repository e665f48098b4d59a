/** Medians, ratios and their confidence intervals. */
package io.quorate.benchmarks.stats;

package io.quorate.benchmarks.run;

import io.quorate.benchmarks.trial.Measurement;

/**
 * A measurement and its position in the run.
 *
 * @param number the round, from 1
 * @param cell the conditions
 * @param candidate the measured candidate
 * @param measurement the figures
 */
public record Round(int number, Cell cell, String candidate, Measurement measurement) {}

package io.quorate.benchmarks.stats;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.openjdk.jmh.util.ListStatistics;

/** Statistics for a small number of rounds. The same values always give the same results. */
public final class Statistics {
    private static final int RESAMPLES = 2000;
    private static final long SEED = 20261122;
    private static final double TAIL = 0.025;

    private Statistics() {}

    /**
     * A median with its 95 % confidence interval.
     *
     * @param median the median of the values
     * @param low the lower end of the interval
     * @param high the upper end of the interval
     */
    public record Interval(double median, double low, double high) {}

    /**
     * Returns the median.
     *
     * @param values any number of values in any order
     * @return the middle value, or the mean of the two middle values; NaN without values
     */
    public static double median(double... values) {
        return new ListStatistics(values).getPercentile(50);
    }

    /**
     * Returns the median with its bootstrap interval (percentile method). The interval comes from the medians of many
     * samples, drawn with replacement.
     *
     * @param values at least one value
     * @return the median, and the range of the middle 95 % of the samples' medians
     */
    public static Interval interval(double... values) {
        SplittableRandom random = new SplittableRandom(SEED);
        double[] medians = new double[RESAMPLES];
        double[] sample = new double[values.length];
        for (int i = 0; i < RESAMPLES; i++) {
            for (int j = 0; j < sample.length; j++) {
                sample[j] = values[random.nextInt(values.length)];
            }
            medians[i] = median(sample);
        }
        Arrays.sort(medians);
        int cut = (int) (RESAMPLES * TAIL);
        return new Interval(median(values), medians[cut], medians[RESAMPLES - 1 - cut]);
    }
}

package io.quorate.benchmarks.run;

import io.quorate.cli.UsageException;
import java.util.List;

/** Checks options before the first trial starts, so that a mistake is reported at once. */
final class Mistakes {
    private Mistakes() {}

    static void checkMeasurable(List<Integer> numbers) {
        for (int number : numbers) {
            UsageException.check(
                    number >= 1, number + " cannot be measured: windows, loads, sizes and replicas must be 1 or more");
        }
    }

    static void checkSeconds(double seconds) {
        UsageException.check(
                seconds >= 0.001 && Double.isFinite(seconds), "--seconds must be 0.001 or more, not " + seconds);
    }
}

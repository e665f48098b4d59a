package io.quorate.benchmarks.run;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Prints one line per trial to standard error: its name, its first results, and the estimated remaining time. */
final class Progress {
    private final int all;
    private final long start = System.nanoTime();
    private int begun;

    Progress(int all) {
        this.all = all;
    }

    void begin(String trial) {
        System.err.printf(Locale.ROOT, "[%d/%d] %s:", ++begun, all, trial);
    }

    void load(String words) {
        System.err.print("  " + words);
    }

    void end(List<String> wrong) {
        System.err.println("  (" + left(System.nanoTime() - start, begun, all) + ")");
        wrong.forEach(reason -> System.err.println("  VOID: " + reason));
    }

    /** Estimates the remaining time from the average duration of the finished trials. */
    static String left(long nanos, int done, int all) {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(nanos / done * (all - done));
        return done == all
                ? "the last"
                : String.format(Locale.ROOT, "%d:%02d:%02d left", seconds / 3600, seconds / 60 % 60, seconds % 60);
    }
}

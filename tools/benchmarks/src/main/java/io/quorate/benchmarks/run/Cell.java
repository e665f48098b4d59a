package io.quorate.benchmarks.run;

import java.time.Duration;

/**
 * The conditions under which candidates are compared.
 *
 * @param processes true if each replica and the client run in their own process, false if all share one
 * @param replicas the number of replicas
 * @param durable true if a majority has a command on disk before it is acknowledged
 * @param payload bytes per command
 * @param delay the one-way delay of every link
 */
public record Cell(boolean processes, int replicas, boolean durable, int payload, Duration delay) {
    /** The base case. With {@code --full}, every other cell differs from it in one property. */
    public static final Cell BASE = new Cell(false, 3, true, 128, Duration.ZERO);

    Cell withReplicas(int count) {
        return new Cell(processes, count, durable, payload, delay);
    }

    Cell withDelay(Duration oneWay) {
        return new Cell(processes, replicas, durable, payload, oneWay);
    }

    boolean isDelayed() {
        return !delay.isZero();
    }

    @Override
    public String toString() {
        return replicas + " replicas, " + (durable ? "durable" : "memory") + ", " + size() + ", "
                + (processes ? "a process each" : "one process")
                + (isDelayed() ? ", one-way delay " + DelayOption.millis(delay) + " ms" : "");
    }

    private String size() {
        return payload < 1024 ? payload + " B" : payload / 1024 + " KiB";
    }
}

package io.quorate.benchmarks.run;

/**
 * The conditions under which candidates are compared.
 *
 * @param processes true if each replica and the client run in their own process, false if all share one
 * @param replicas the number of replicas
 * @param durable true if a majority has a command on disk before it is acknowledged
 * @param payload bytes per command
 */
public record Cell(boolean processes, int replicas, boolean durable, int payload) {
    /** The base case. With {@code --full}, every other cell differs from it in one property. */
    public static final Cell BASE = new Cell(false, 3, true, 128);

    Cell withReplicas(int count) {
        return new Cell(processes, count, durable, payload);
    }

    @Override
    public String toString() {
        return replicas + " replicas, " + (durable ? "durable" : "memory") + ", " + size() + ", "
                + (processes ? "a process each" : "one process");
    }

    private String size() {
        return payload < 1024 ? payload + " B" : payload / 1024 + " KiB";
    }
}

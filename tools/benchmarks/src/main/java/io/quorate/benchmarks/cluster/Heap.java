package io.quorate.benchmarks.cluster;

import java.lang.management.ManagementFactory;

/** Measures the heap of this process. */
public final class Heap {
    private Heap() {}

    /** Returns the bytes that remain after a full garbage collection. */
    public static long liveBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}

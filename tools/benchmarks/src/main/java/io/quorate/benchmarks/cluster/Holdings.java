package io.quorate.benchmarks.cluster;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.OptionalLong;

/**
 * The resources that this process holds at one moment.
 *
 * @param threads the number of Java threads
 * @param descriptors the number of open file descriptors; empty if the system does not report it
 * @param heapBytes the bytes that remain after a full garbage collection
 */
public record Holdings(int threads, OptionalLong descriptors, long heapBytes) {
    /** Collects the garbage, and reads the present values. */
    public static Holdings now() {
        long heapBytes = Heap.liveBytes();
        return new Holdings(
                ManagementFactory.getThreadMXBean().getThreadCount(),
                ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                        ? OptionalLong.of(unix.getOpenFileDescriptorCount())
                        : OptionalLong.empty(),
                heapBytes);
    }
}

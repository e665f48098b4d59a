package io.quorate.system.compatibility.data.program.third;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The bugs that the application of a cluster has in this process. A new process has none, like a corrected release. So it can
 * skip a command or a migration that has failed elsewhere only because of the verdict.
 */
final class Bugs {
    private static final Map<String, Integer> BROKEN_VERSIONS = new ConcurrentHashMap<>();
    private static final Set<String> THROWING_ONCE = ConcurrentHashMap.newKeySet();
    private static final Map<String, AtomicInteger> STALLED = new ConcurrentHashMap<>();

    private Bugs() {}

    /** Lets a command that is named {@code corrected} throw on one replica, and never end on the others. */
    static int stall(String cluster) {
        return STALLED.computeIfAbsent(cluster, absent -> new AtomicInteger()).get();
    }

    /** Lets the migration of a version throw, and the commands that are named {@code corrected}. Corrects other migrations. */
    static int add(String cluster, int version) {
        BROKEN_VERSIONS.put(cluster, version);
        return version;
    }

    /** Lets the next command that is named {@code once} throw on one replica. */
    static boolean throwOnce(String cluster) {
        return THROWING_ONCE.add(cluster);
    }

    static boolean hasThrownOnce(String cluster) {
        return !THROWING_ONCE.contains(cluster);
    }

    static void inMigration(String cluster, int version) {
        if (BROKEN_VERSIONS.getOrDefault(cluster, 0) == version) {
            throw new IllegalArgumentException("a bug in version " + version);
        }
    }

    /** Throws or returns, by the end of the command's name. */
    static void inCommand(String cluster, String name) {
        if (name.endsWith(".corrected")
                && STALLED.containsKey(cluster)
                && STALLED.get(cluster).getAndIncrement() > 0) {
            new CompletableFuture<Void>().join();
        }
        if (name.endsWith(".always")
                || (name.endsWith(".corrected") && BROKEN_VERSIONS.containsKey(cluster))
                || (name.endsWith(".once") && THROWING_ONCE.remove(cluster))) {
            throw new IllegalArgumentException("a bug in " + name);
        }
    }
}

package io.quorate.system.compatibility.data.program.third;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The bugs that the application of a cluster has in this process. A new process has none, like a corrected release. So it can
 * skip a command or a migration that has failed elsewhere only because of the verdict.
 */
final class Bugs {
    private static final Map<String, Integer> BROKEN_VERSIONS = new ConcurrentHashMap<>();

    private Bugs() {}

    /** Lets the migration of a version throw, and the commands that are named {@code corrected}. Corrects other migrations. */
    static int add(String cluster, int version) {
        BROKEN_VERSIONS.put(cluster, version);
        return version;
    }

    static void inMigration(String cluster, int version) {
        if (BROKEN_VERSIONS.getOrDefault(cluster, 0) == version) {
            throw new IllegalArgumentException("a bug in version " + version);
        }
    }

    /** Throws or returns, by the end of the command's name. */
    static void inCommand(String cluster, String name) {
        if (name.endsWith(".always") || (name.endsWith(".corrected") && BROKEN_VERSIONS.containsKey(cluster))) {
            throw new IllegalArgumentException("a bug in " + name);
        }
    }
}

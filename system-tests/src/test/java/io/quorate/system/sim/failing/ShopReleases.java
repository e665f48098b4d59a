package io.quorate.system.sim.failing;

import io.quorate.api.StateMachine;
import io.quorate.spi.support.Randomness;
import io.quorate.system.sim.failing.Shop.Release;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The releases of a {@link Shop} in one run, and the release that is installed on each node. The first has a bug, and the last
 * corrects it. In some runs, a release between them adds a migration that fails. An upgrade is never taken back. In a third of
 * the runs, all releases call {@code failingAlone()}, and in a sixth, only those with the bug.
 */
final class ShopReleases {
    private final Randomness random;
    private final FlakyTrials flaky;
    private final boolean isStored;
    private final boolean hasReports;
    private final Set<Release> failingAlone;
    private final Set<Long> shown = new HashSet<>();
    private final List<Build> builds = new ArrayList<>();
    private final Map<String, Integer> installed = new TreeMap<>();
    private final Map<String, String> running = new TreeMap<>();

    /** The only node that may also have a fault of its own. */
    private final String quirky;

    private record Build(Release release, int version) {}

    ShopReleases(long seed, FlakyTrials flaky) {
        this.flaky = flaky;
        random = Randomness.of(seed, "shop releases");
        isStored = seed % 2 == 1;
        hasReports = hasReports(seed);
        failingAlone = failingAlone(seed);
        quirky = random.chance(0.3) ? "n3" : "";
        builds.add(new Build(Release.BUGGY, 1));
        if (random.chance(0.3)) {
            builds.add(new Build(Release.BUGGY, 2));
            builds.add(new Build(Release.FIXED, random.chance(0.8) ? 3 : 2));
        } else {
            builds.add(new Build(Release.FIXED, 1));
        }
    }

    /** True for half of the runs with a store, and for a few in memory. */
    static boolean hasReports(long seed) {
        return seed % 4 == 3 || seed % 16 == 0;
    }

    private static Set<Release> failingAlone(long seed) {
        if (seed % 3 == 2) {
            return Set.of(Release.values());
        }
        return seed % 12 == 1 || seed % 12 == 4 ? Set.of(Release.BUGGY, Release.QUIRKY) : Set.of();
    }

    /** True if the first release lets processes apply commands without a verdict. */
    boolean beginsWithTrust() {
        return failingAlone.isEmpty();
    }

    /** True if any process has applied the entry at an index outside a trial, so that a client may have seen it. */
    boolean wasShown(long index) {
        return shown.contains(index);
    }

    boolean hasMigration() {
        return builds.size() > 2;
    }

    StateMachine<Shop> first() {
        return machine(Release.BUGGY, 1);
    }

    /** Returns the release for the next start of a node. */
    StateMachine<Shop> of(String node) {
        Build build = builds.get(installed.getOrDefault(node, 0));
        boolean hasQuirk = node.equals(quirky) && build.release == Release.BUGGY && random.chance(0.5);
        Release release = hasQuirk ? Release.QUIRKY : build.release;
        running.put(node, release + "/" + build.version);
        return machine(release, build.version);
    }

    /** Names the release and the version that {@link #of} has last returned for a node. */
    String running(String node) {
        return running.get(node);
    }

    private StateMachine<Shop> machine(Release release, int version) {
        StateMachine<Shop> plain = Shop.plain(release, isStored, flaky::attempt, shown::add);
        plain = failingAlone.contains(release) ? plain.failingAlone() : plain;
        StateMachine<Shop> first = hasReports ? plain.query(5, Shop.Lines.class) : plain;
        return switch (version) {
            case 1 -> first;
            case 2 -> Shop.second(first);
            default -> Shop.second(first).version(version);
        };
    }

    void installNext(String node) {
        installed.put(node, Math.min(installed.getOrDefault(node, 0) + 1, builds.size() - 1));
    }

    void installCorrection(String node) {
        installed.put(node, builds.size() - 1);
    }

    /** Chooses the release of a new node. It must know every version that can be in force when it becomes a member. */
    void installOnNew(String node) {
        if (hasMigration() || random.chance(0.3)) {
            installCorrection(node);
        }
    }
}

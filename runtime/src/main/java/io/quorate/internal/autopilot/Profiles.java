package io.quorate.internal.autopilot;

import io.quorate.api.Member;
import io.quorate.internal.data.DirectoryId;
import io.quorate.internal.wire.RuntimeMessage.Profile;
import io.quorate.spi.Hello;
import io.quorate.spi.support.Ticks;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The newest profile of each node that runs with the autopilot. Owned by the loop. */
final class Profiles {
    /** Three reports may be lost. */
    private static final int FRESH_TICKS = Ticks.ofMillis(2_000);
    /** Any program that may connect can invent names. */
    private static final int MAX = 256;

    private record Told(Profile profile, long at) {}

    private final Map<DirectoryId, Told> told = new TreeMap<>();
    private long now;

    void tick() {
        now++;
    }

    void heard(Hello from, Profile profile) {
        if (told.size() >= MAX) {
            told.values().removeIf(old -> now - old.at > FRESH_TICKS);
        }
        if (told.size() < MAX || told.containsKey(DirectoryId.of(from))) {
            told.put(DirectoryId.of(from), new Told(profile, now));
        }
    }

    /** Returns the last profile of a node, however old. */
    Optional<Profile> lastOf(Member node) {
        return Optional.ofNullable(told.get(DirectoryId.of(node))).map(Told::profile);
    }

    /** Returns nothing if the node is silent, or runs without the autopilot. */
    Optional<Profile> of(Member node) {
        return Optional.ofNullable(told.get(DirectoryId.of(node)))
                .filter(last -> now - last.at <= FRESH_TICKS)
                .map(Told::profile);
    }
}

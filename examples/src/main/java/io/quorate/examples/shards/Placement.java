package io.quorate.examples.shards;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/**
 * Maps keys to groups, and groups to nodes. All processes compute the same results, so they need no coordinator. Once
 * there is data, neither the hash nor the number of groups may change.
 */
public final class Placement {
    /** The number of voters in each group. */
    public static final int VOTERS = 3;

    private Placement() {}

    /** Returns the group of a key, from 0 to {@code groups - 1}. */
    public static int group(String key, int groups) {
        return hash(key, groups);
    }

    /** Returns the {@code autopilot.priority} of a node in a group. It is never 0, which would forbid a vote. */
    public static int priority(String node, int group) {
        return 1 + hash(node + "/" + group, 1_000_000);
    }

    /** Returns the nodes that should have a replica of a group. The first one should lead. */
    public static List<String> owners(Collection<String> nodes, int group) {
        return nodes.stream()
                .sorted(Comparator.comparing((String node) -> -priority(node, group))
                        .thenComparing(node -> node))
                .limit(VOTERS)
                .toList();
    }

    /** Uses MD5, because {@code hashCode} would rank nodes with similar names alike in all groups. */
    private static int hash(String text, int bound) {
        return Math.floorMod(UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).getLeastSignificantBits(), bound);
    }
}

package io.quorate.benchmarks.scaling;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The machines of all replicas.
 *
 * @param machines the number of machines
 * @param groups the three machines of each group, by numbers from 0; the first one has the leader
 */
public record Placement(int machines, List<List<Integer>> groups) {
    /** Returns as many clusters as fit, each with three machines of its own. */
    public static Placement separate(int machines) {
        return new Placement(
                machines,
                IntStream.range(0, machines / 3)
                        .mapToObj(group -> List.of(3 * group, 3 * group + 1, 3 * group + 2))
                        .toList());
    }

    /** Gives each group the three machines with the highest hashes of machine and group. The seed selects the hash. */
    public static Placement hashed(int machines, int groups, int seed) {
        return new Placement(
                machines,
                IntStream.range(0, groups)
                        .mapToObj(group -> highest(machines, group, seed))
                        .toList());
    }

    private static List<Integer> highest(int machines, int group, int seed) {
        Comparator<Integer> byHash = Comparator.comparingLong(machine -> Hashing.murmur3_128(seed)
                .hashString(machine + "/" + group, UTF_8)
                .asLong());
        return IntStream.range(0, machines)
                .boxed()
                .sorted(byHash.reversed())
                .limit(3)
                .toList();
    }
}

package io.quorate.examples.shards;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PlacementTest {
    private static final List<String> FOUR = List.of("n1", "n2", "n3", "n4");
    private static final List<String> FIVE = List.of("n5", "n4", "n3", "n2", "n1");

    @Test
    void theHashesNeverChange() {
        assertThat(Stream.of("alice", "bob", "żółw").map(key -> Placement.group(key, 8)))
                .containsExactly(4, 0, 1);
        assertThat(Placement.priority("n1", 0)).isEqualTo(268396);
    }

    @Test
    void keysSpreadOverAllGroups() {
        assertThat(IntStream.range(0, 8_000)
                        .boxed()
                        .collect(groupingBy(i -> Placement.group("key-" + i, 8), counting())))
                .containsOnlyKeys(0, 1, 2, 3, 4, 5, 6, 7)
                .allSatisfy((group, keys) -> assertThat(keys).isBetween(850L, 1_150L));
    }

    @Test
    void leadersSpreadOverAllNodes() {
        assertThat(IntStream.range(0, 500)
                        .boxed()
                        .collect(groupingBy(
                                group -> Placement.owners(FIVE, group).get(0), counting())))
                .containsOnlyKeys(FIVE)
                .allSatisfy((node, led) -> assertThat(led).isBetween(70L, 130L));
    }

    @Test
    void theHighestPrioritiesOwnAGroupAndReplicasMoveOnlyToANewNode() {
        for (int group = 0; group < 64; group++) {
            int number = group;
            List<String> owners = Placement.owners(FIVE, group);
            assertThat(owners.stream().map(node -> -Placement.priority(node, number)))
                    .hasSize(3)
                    .isSorted();
            assertThat(Placement.owners(FOUR, group))
                    .containsAll(owners.stream().filter(FOUR::contains).toList());
        }
    }
}

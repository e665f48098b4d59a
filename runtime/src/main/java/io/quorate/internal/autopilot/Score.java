package io.quorate.internal.autopilot;

import io.quorate.internal.autopilot.Situation.Node;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Rates the living ones of some voters. The spread over zones counts first, and then the priorities. A higher score is better.
 *
 * @param crowding the sum of the squared numbers of voters in each zone
 */
record Score(long crowding, long priorities) implements Comparable<Score> {
    private static final Comparator<Score> ORDER =
            Comparator.comparingLong(Score::crowding).reversed().thenComparingLong(Score::priorities);

    static Score of(List<Node> voters) {
        List<Node> living = voters.stream().filter(node -> !node.isLost()).toList();
        long crowding =
                living.stream().collect(Collectors.groupingBy(Node::zone, Collectors.counting())).values().stream()
                        .mapToLong(count -> count * count)
                        .sum();
        return new Score(crowding, living.stream().mapToLong(Node::priority).sum());
    }

    @Override
    public int compareTo(Score other) {
        return ORDER.compare(this, other);
    }
}

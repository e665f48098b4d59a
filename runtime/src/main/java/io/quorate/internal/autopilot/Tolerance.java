package io.quorate.internal.autopilot;

import io.quorate.internal.autopilot.Situation.Condition;
import io.quorate.internal.autopilot.Situation.Node;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Counts what a majority of some voters survives. */
final class Tolerance {
    private Tolerance() {}

    /** Returns the number of zones that may fail, whichever they are. A stuck voter counts, because it still votes. */
    static int ofZones(List<Node> voters) {
        List<Long> sizes = voters.stream()
                .filter(voter -> !voter.isLost() || voter.is(Condition.STUCK))
                .collect(Collectors.groupingBy(Node::zone, Collectors.counting()))
                .values()
                .stream()
                .sorted(Comparator.reverseOrder())
                .toList();
        long spare = sizes.stream().mapToLong(size -> size).sum() - (voters.size() / 2 + 1);
        int zones = 0;
        while (zones < sizes.size() && sizes.get(zones) <= spare) {
            spare -= sizes.get(zones++);
        }
        return zones;
    }
}

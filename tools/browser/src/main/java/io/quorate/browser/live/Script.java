package io.quorate.browser.live;

import com.google.common.base.Splitter;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All inputs of a run. Its text is the query of an address, for instance {@code seed=1&nodes=5&do=2000:kill:n1}.
 *
 * @param seed the seed of the simulator
 * @param nodes the number of nodes with which each cluster begins
 * @param autopilot true if the autopilot keeps three voters, and the other nodes are standbys
 * @param actions the actions, in the order of their times
 */
record Script(long seed, int nodes, boolean autopilot, List<Timed> actions) {
    /** The longest run. The simulator keeps the whole history in memory. */
    static final long MAX_MILLIS = 600_000;
    /** The limit on actions, so that an address stays usable. */
    static final int MAX_ACTIONS = 200;

    private static final int AUTOPILOT_VOTERS = 3;

    /** An action, and its time since the start of the run. */
    record Timed(long millis, Action action) {
        static Timed parse(String text) {
            List<String> parts = Splitter.on(':').limit(2).splitToList(text);
            return new Timed(
                    Query.number("the time of '" + text + "'", parts.get(0), 0, MAX_MILLIS),
                    Action.parse(parts.get(parts.size() - 1)));
        }

        @Override
        public String toString() {
            return millis + ":" + action;
        }
    }

    Script {
        checkLength(actions.size());
        actions =
                actions.stream().sorted(Comparator.comparingLong(Timed::millis)).toList();
    }

    static void checkLength(int actions) {
        if (actions > MAX_ACTIONS) {
            throw new IllegalArgumentException("a run has at most " + MAX_ACTIONS + " actions; start over");
        }
    }

    static Script of(Query query) {
        return new Script(
                query.number("seed", 1, 0, Long.MAX_VALUE),
                (int) query.number("nodes", 5, 3, 5),
                query.number("autopilot", 0, 0, 1) == 1,
                Splitter.on(',')
                        .omitEmptyStrings()
                        .splitToStream(query.text("do"))
                        .map(Timed::parse)
                        .toList());
    }

    /** Returns the number of nodes that form each cluster. */
    int voters() {
        return autopilot ? AUTOPILOT_VOTERS : nodes;
    }

    /** Returns a copy with one more action. It follows the other actions of the same time. */
    Script with(long millis, Action action) {
        return new Script(
                seed,
                nodes,
                autopilot,
                Stream.concat(actions.stream(), Stream.of(new Timed(millis, action)))
                        .toList());
    }

    @Override
    public String toString() {
        return "seed=" + seed + "&nodes=" + nodes + (autopilot ? "&autopilot=1" : "")
                + (actions.isEmpty()
                        ? ""
                        : actions.stream().map(Timed::toString).collect(Collectors.joining(",", "&do=", "")));
    }
}

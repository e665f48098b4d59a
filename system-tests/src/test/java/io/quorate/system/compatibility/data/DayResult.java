package io.quorate.system.compatibility.data;

import io.quorate.system.compatibility.data.strain.LoadProgram;
import io.quorate.system.compatibility.data.strain.NodeProgram;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The figures of one {@link DayRun}, read from its logs. The thread in a log line identifies the replica. */
final class DayResult {
    /** Matches a thread such as {@code n1-loop} or {@code n1/7-loop}, and captures the node and the group. */
    private static final String REPLICA = "\\[(n\\d)/?(\\d*)-loop] .*";

    private static final String EARLY = "a quorum has no answer from the leader (n\\d), so the election begins early";
    private static final String MOVE = "the client looks for another node";
    private static final String END = LoadProgram.RESULT + " (\\d+) (\\d+) (\\d+) (\\d+) (\\d+)\\.";

    final long requests;
    final long failed;
    final long lostLeases;
    final long slowestMillis;
    final long moves;

    /** The most moves of one client, including knocks that no move has followed. */
    final long maxSearches;

    final Counts leaderChanges = new Counts();
    final Counts earlyElections = new Counts();
    final Counts stalls = new Counts();

    /** A number for each group or voter. */
    static final class Counts {
        private final Map<String, Integer> counts = new TreeMap<>();

        private void add(String key, int count) {
            counts.merge(key, count, Integer::sum);
        }

        Collection<String> keys() {
            return counts.keySet();
        }

        int of(String key) {
            return counts.getOrDefault(key, 0);
        }

        int max() {
            return counts.values().stream().reduce(0, Math::max);
        }

        int sum() {
            return counts.values().stream().reduce(0, Integer::sum);
        }

        @Override
        public String toString() {
            return sum() + " (most " + max() + ")";
        }
    }

    DayResult(String nodeLogs, String loadLog) {
        MatchResult end = find(END, loadLog).findFirst().orElseThrow();
        requests = Long.parseLong(end.group(1));
        failed = Long.parseLong(end.group(2));
        lostLeases = Long.parseLong(end.group(3));
        slowestMillis = Long.parseLong(end.group(4));
        maxSearches = Long.parseLong(end.group(5));
        moves = find(MOVE, loadLog).count();
        find(REPLICA + NodeProgram.STALLED, nodeLogs).forEach(line -> stalls.add(line.group(2), 1));
        find(REPLICA + NodeProgram.LEADS, nodeLogs).forEach(line -> leaderChanges.add(line.group(2), 1));
        leaderChanges.counts.replaceAll((group, leaders) -> leaders - 1);
        countEarlyElections(nodeLogs);
    }

    /** Each voter that hurries logs a line. So for each group and suspect, only the voter with the most lines counts. */
    private void countEarlyElections(String nodeLogs) {
        Map<List<String>, Counts> voters = new HashMap<>();
        find(REPLICA + EARLY, nodeLogs)
                .forEach(line -> voters.computeIfAbsent(List.of(line.group(2), line.group(3)), key -> new Counts())
                        .add(line.group(1), 1));
        voters.forEach((groupAndSuspect, lines) -> earlyElections.add(groupAndSuspect.get(0), lines.max()));
    }

    static boolean hasEnded(String loadLog) {
        return find(END, loadLog).findAny().isPresent();
    }

    /** Returns the number of replicas that have led or followed. */
    static long joinedReplicas(String nodeLogs) {
        return find(REPLICA + "(" + NodeProgram.FOLLOWS + "|" + NodeProgram.LEADS + ")", nodeLogs)
                .map(line -> line.group(1) + "/" + line.group(2))
                .distinct()
                .count();
    }

    /** Returns a node that has never led. */
    static Optional<String> follower(List<String> nodes, String nodeLogs) {
        List<String> leaders = find(REPLICA + NodeProgram.LEADS, nodeLogs)
                .map(line -> line.group(1))
                .toList();
        return nodes.stream().filter(node -> !leaders.contains(node)).findFirst();
    }

    private static Stream<MatchResult> find(String pattern, String log) {
        return Pattern.compile(pattern).matcher(log).results();
    }

    /** True if a stall or an election after the ordinary timeout shows that the machine itself was in trouble. */
    boolean hasOrdinaryTrouble() {
        return stalls.sum() > 0
                || leaderChanges.keys().stream().anyMatch(group -> leaderChanges.of(group) > earlyElections.of(group));
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "requests %d, failed %d, slowest %d ms, lost leases %d, leader changes %s, early elections %s,"
                        + " client moves %d (most %d), stalls %s",
                requests,
                failed,
                slowestMillis,
                lostLeases,
                leaderChanges,
                earlyElections,
                moves,
                maxSearches,
                stalls);
    }
}

package io.quorate.examples.compare;

import io.quorate.cli.TextTable;
import io.quorate.examples.compare.ChangeTrial.PlannedChange;
import io.quorate.examples.compare.ChangeTrial.Result;
import io.quorate.spi.support.BuiltInPolicy.Voters;
import io.quorate.testkit.sim.Timeline;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;

/**
 * Compares joint consensus and stop-signs: makes the same configuration change with each, and prints the costs.
 *
 * @param out receives the results
 * @param seed the first seed
 */
public record ChangeComparison(ComparisonWriter out, long seed) {
    /** The number of seeds for a median. */
    private static final int SEEDS = 3;

    private static final ComparisonWriter.Window WINDOW =
            new ComparisonWriter.Window("the change begins", -500, 2_000, 20);

    /**
     * Runs all changes. Blocks for some seconds.
     *
     * @throws io.quorate.testkit.sim.SimFailure if the simulator found a violation
     */
    public void run() {
        run(changes(), SEEDS);
    }

    /** Runs only one change, with one seed. */
    void run(String change) {
        run(Map.of(change, changes().get(change)), 1);
    }

    private static Map<String, List<PlannedChange>> changes() {
        Map<String, List<PlannedChange>> changes = new LinkedHashMap<>();
        changes.put("1,2,3 -> 1,2,4", members(List.of("n1", "n2", "n4")));
        changes.put("1,2,3 -> 3,4,5", members(List.of("n3", "n4", "n5")));
        changes.put(
                "another protocol",
                List.of(
                        new PlannedChange("raft", "omnipaxos", Voters.AUTOMATIC, ChangeTrial.FIRST),
                        new PlannedChange("omnipaxos", "raft", Voters.AUTOMATIC, ChangeTrial.FIRST)));
        return changes;
    }

    private static List<PlannedChange> members(List<String> voters) {
        return List.of(
                new PlannedChange("raft", "raft", Voters.JOINT, voters),
                new PlannedChange("raft", "raft", Voters.STOP_SIGN, voters),
                new PlannedChange("omnipaxos", "omnipaxos", Voters.STOP_SIGN, voters));
    }

    private void run(Map<String, List<PlannedChange>> changes, int seeds) {
        out.begin(
                "Changes",
                String.format(
                        Locale.ROOT,
                        "The same changes by joint consensus and by a stop-sign. Simulated, median of %d seeds from %d. n1"
                                + " leads,%na client writes every %d ms, and new nodes start with empty directories.",
                        seeds,
                        seed,
                        ChangeTrial.ASK_MILLIS));
        TextTable table = new TextTable(
                "change", "by", "entries", "messages", "KB of the leader", "gap, ms", "without, ms", "switch off, ms");
        Map<String, Map<String, Timeline>> timelines = new LinkedHashMap<>();
        changes.forEach((change, ways) -> {
            out.progress(change);
            for (PlannedChange planned : ways) {
                List<Result> results = LongStream.range(seed, seed + seeds)
                        .mapToObj(one -> ChangeTrial.play(planned, one))
                        .toList();
                row(table, planned.equals(ways.get(0)) ? change : "", planned.how(), results);
                timelines
                        .computeIfAbsent(change, none -> new LinkedHashMap<>())
                        .put(planned.how(), results.get(0).timeline());
            }
            table.rule();
        });
        out.table(
                table,
                String.format(
                        Locale.ROOT,
                        "entries: log entries that are not commands. messages, KB: the additional traffic of the"
                                + " change.%ngap: the longest time between two decided commands during the change. without: the same"
                                + " without a change.%nswitch off: from the call until removed nodes may be stopped."));
        timelines.forEach((change, lines) -> out.pictures("Change: " + change + " (seed " + seed + ")", WINDOW, lines));
    }

    private static void row(TextTable table, String change, String how, List<Result> results) {
        table.row(
                change,
                how,
                String.format(Locale.ROOT, "%,.0f", median(results, Result::entries)),
                String.format(Locale.ROOT, "%,.0f", median(results, Result::frames)),
                String.format(Locale.ROOT, "%,.0f", median(results, result -> result.leaderBytes() / 1e3)),
                String.format(Locale.ROOT, "%.0f", median(results, Result::gapMillis)),
                String.format(Locale.ROOT, "%.0f", median(results, Result::usualGapMillis)),
                String.format(Locale.ROOT, "%,.0f", median(results, Result::doneMillis)));
    }

    private static double median(List<Result> results, ToDoubleFunction<Result> of) {
        return results.stream()
                .mapToDouble(of)
                .sorted()
                .skip(results.size() / 2)
                .findFirst()
                .orElseThrow();
    }
}

package io.quorate.examples.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.browser.report.RangeChart.Group;
import io.quorate.browser.report.RangeChart.Range;
import io.quorate.browser.report.RangeChart.Row;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntToDoubleFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the rule for noise, the verdicts and their tables, with invented figures. */
class ConclusionsTest {
    private static final Measure TIME = Measure.cost("time", "s", 0);
    private static final Measure FINE = Measure.cost("time", "s", 2);

    private static List<Run> runs(Measure measure, IntToDoubleFunction value) {
        return IntStream.range(0, 20)
                .mapToObj(i -> new Run(Map.of(measure, value.applyAsDouble(i)), List.of()))
                .toList();
    }

    private static Results results(String title, Map<String, List<Run>> runs) {
        return new Results(title, new TreeMap<>(runs));
    }

    /** Returns the figure and the verdict of each contender. */
    private static List<String> concluded(Measure measure, IntToDoubleFunction... contenders) {
        Map<String, List<Run>> runs = new TreeMap<>();
        for (IntToDoubleFunction contender : contenders) {
            runs.put("c" + runs.size(), runs(measure, contender));
        }
        Finding finding = new Finding(results("Test", runs), measure, List.of());
        return finding.contenders().stream()
                .map(name -> (finding.figure(name) + " " + finding.verdict(name)).strip())
                .toList();
    }

    @Test
    void aClearDifferenceSurvivesAnOutlier() {
        assertThat(concluded(TIME, i -> 50, i -> i == 0 ? 99 : 2 * i))
                .containsExactly("50 s (50-50) worse", "21 s (2-99) best");
    }

    @Test
    void distantMediansOfOverlappingRunsAreNoDifference() {
        assertThat(concluded(TIME, i -> 10 * i, i -> 10 * i + 50)).containsExactly("95 s (0-190)", "145 s (50-240)");
    }

    @Test
    void aSmallButExactDifferenceIsNoDifference() {
        assertThat(concluded(TIME, i -> 100, i -> 105)).containsExactly("100 s (100-100)", "105 s (105-105)");
    }

    @Test
    void aDifferenceBelowTheIntervalBetweenWritesIsNoDifference() {
        assertThat(concluded(MechanismTrial.WAIT, i -> 3, i -> 22)).containsExactly("3 ms (3-3)", "22 ms (22-22)");
        assertThat(concluded(MechanismTrial.WAIT, i -> 3, i -> 5, i -> 23))
                .containsExactly("3 ms (3-3) best", "5 ms (5-5) best", "23 ms (23-23) worse");
        assertThat(concluded(FaultTrial.PAUSE, i -> 0.1, i -> 0.19)).allMatch(cell -> cell.endsWith(")"));
        assertThat(concluded(FaultTrial.PAUSE, i -> 0.2, i -> 0.3)).last().isEqualTo("0.30 s (0.30-0.30) worse");
    }

    @Test
    void equalContendersAreNotRankedByChance() {
        Random random = new Random(1);
        for (int i = 0; i < 1_000; i++) {
            assertThat(concluded(FINE, run -> random.nextExponential(), run -> random.nextExponential()))
                    .allMatch(cell -> cell.endsWith(")"));
        }
    }

    @Test
    void runsThatVaryTooMuchToLoseDoNotMakeAContenderTheBest() {
        assertThat(concluded(FINE, i -> 0.2, i -> i < 6 ? 0.05 : 0.25, i -> 0.27, i -> i < 6 ? 0.05 : 0.32))
                .containsExactly(
                        "0.20 s (0.20-0.20) best",
                        "0.25 s (0.05-0.25) unclear",
                        "0.27 s (0.27-0.27) worse",
                        "0.32 s (0.05-0.32) worse");
    }

    @Test
    void aDifferenceMustShowInBothThePrintedAndTheExactMedians() {
        assertThat(concluded(TIME, i -> 2.6, i -> 3.4)).containsExactly("3 s (3-3)", "3 s (3-3)");
        assertThat(concluded(TIME, i -> 2.49, i -> 2.51)).containsExactly("2 s (2-2)", "3 s (3-3)");
    }

    @Test
    void aTimeWithoutAnEndIsTheWorst() {
        assertThat(concluded(TIME, i -> Measure.NEVER, i -> 2)).containsExactly("no end worse", "2 s (2-2) best");
        assertThat(concluded(TIME, i -> Measure.NEVER, i -> Measure.NEVER)).containsExactly("no end", "no end");
        assertThat(concluded(TIME, i -> i < 8 ? 1 : Measure.NEVER, i -> 2))
                .containsExactly("no end (from 1; no end in 12 of 20 runs) worse", "2 s (2-2) best");
    }

    @Test
    void moreThroughputIsBetter() {
        assertThat(concluded(new Measure("rate", "", 0, true), i -> 10, i -> 30, i -> 31))
                .containsExactly("10 (10-10) worse", "30 (30-30) best", "31 (31-31) best");
    }

    /** Reads the medians from the printed figures, because these are what a reader compares with the verdicts. */
    @Test
    void noVerdictContradictsThePrintedMedians() {
        Set<String> seen = new TreeSet<>();
        for (int seed = 0; seed < 1_000; seed++) {
            Random random = new Random(seed);
            Measure measure = new Measure("value", "", random.nextInt(3), random.nextBoolean());
            List<String> cells = concluded(
                    measure,
                    Stream.generate(() -> randomContender(random, measure))
                            .limit(2 + random.nextInt(6))
                            .toArray(IntToDoubleFunction[]::new));
            cells.forEach(cell -> seen.add(verdict(cell)));
            DoubleSummaryStatistics best = costs(cells, measure, "best"::equals);
            DoubleSummaryStatistics others = costs(cells, measure, verdict -> !verdict.equals("best"));
            assertThat(best.getMax()).as("seed %d: %s", seed, cells).isLessThan(others.getMin());
            DoubleSummaryStatistics worse = costs(cells, measure, "worse"::equals);
            assertThat(costs(cells, measure, "unclear"::equals).getMax())
                    .as("seed %d: %s", seed, cells)
                    .isLessThan(worse.getMin());
            assertThat(best.getCount() > 0)
                    .as("seed %d has a best and a worse contender, or neither: %s", seed, cells)
                    .isEqualTo(worse.getCount() > 0);
        }
        assertThat(seen).containsExactly("", "best", "unclear", "worse");
    }

    private static IntToDoubleFunction randomContender(Random random, Measure measure) {
        double centre = 1 + 4 * random.nextDouble();
        double spread = random.nextBoolean() ? 0.02 : random.nextDouble();
        double endless = !measure.moreIsBetter() && random.nextInt(5) == 0 ? random.nextDouble() : 0;
        return run -> random.nextDouble() < endless ? Measure.NEVER : centre * (1 + spread * random.nextDouble(-1, 1));
    }

    private static String verdict(String cell) {
        return Stream.of("best", "unclear", "worse")
                .filter(cell::endsWith)
                .findAny()
                .orElse("");
    }

    /** Returns the printed medians that have certain verdicts, with a sign that makes the lower one better. */
    private static DoubleSummaryStatistics costs(List<String> cells, Measure measure, Predicate<String> verdicts) {
        return cells.stream()
                .filter(cell -> verdicts.test(verdict(cell)))
                .mapToDouble(cell -> cell.startsWith("no end")
                        ? Measure.NEVER
                        : Double.parseDouble(cell.substring(0, cell.indexOf(' '))))
                .map(median -> measure.moreIsBetter() ? -median : median)
                .summaryStatistics();
    }

    /** Has a contender that supports one of two experiments, and one that supports none. */
    private static Conclusions twoExperiments() {
        List<Run> fast = runs(TIME, i -> 1);
        List<Run> slow = runs(TIME, i -> i == 0 ? Measure.NEVER : 5);
        return Conclusions.of(
                "?",
                List.of(
                        results("One", Map.of("a", fast, "b|c", runs(TIME, i -> 2), "d", List.of())),
                        results("Two", Map.of("a", slow, "b|c", List.of(), "d", List.of()))),
                TIME);
    }

    @Test
    void aTableHasAColumnForEachContenderThatTakesPart() {
        assertThat(new ConclusionTables(twoExperiments(), 120).tables()).containsExactly("""
                | time | a                                    | b\\|c             |
                |------|--------------------------------------|------------------|
                | One  | 1 s (1-1), best                      | 2 s (2-2), worse |
                | Two  | 5 s (from 5; no end in 1 of 20 runs) | not supported    |""");
        assertThat(twoExperiments().notes()).containsExactly("Not supported: d.");
    }

    @Test
    void contendersThatDoNotFitSideBySideBecomeRows() {
        assertThat(new ConclusionTables(twoExperiments(), 60).tables()).containsExactly("""
                | time | contender | median (range)                       | verdict |
                |------|-----------|--------------------------------------|---------|
                | One  | a         | 1 s (1-1)                            | best    |
                |      | b\\|c      | 2 s (2-2)                            | worse   |
                | Two  | a         | 5 s (from 5; no end in 1 of 20 runs) |         |
                |      | b\\|c      | not supported                        |         |""");
    }

    @Test
    void aPictureSaysWhyItHasNoVerdicts() {
        Conclusions conclusions = Conclusions.of(
                "?",
                List.of(
                        results("Close", Map.of("a", runs(TIME, i -> 100), "b", runs(TIME, i -> 105))),
                        results("Noisy", Map.of("a", runs(TIME, i -> 10 * i), "b", runs(TIME, i -> 10 * i + 50))),
                        results(
                                "Endless",
                                Map.of("a", runs(TIME, i -> Measure.NEVER), "b", runs(TIME, i -> Measure.NEVER))),
                        results("Clear", Map.of("a", runs(TIME, i -> 1), "b", runs(TIME, i -> 2)))),
                TIME);
        assertThat(ConclusionCharts.of(conclusions).get(0).groups())
                .map(Group::remark)
                .containsExactly("less than 10 % apart", "no clear difference", "no clear difference", "");
    }

    @Test
    void aPictureHasTheFiguresAndVerdictsOfTheTable() {
        assertThat(ConclusionCharts.of(twoExperiments())).singleElement().satisfies(chart -> {
            assertThat(chart.title()).isEqualTo("time, s (lower is better)");
            assertThat(chart.groups().stream().flatMap(group -> group.rows().stream()))
                    .containsExactly(
                            new Row("a", Optional.of(new Range(1, 1, 1, false)), "1 s (1-1)", "best"),
                            new Row("b|c", Optional.of(new Range(2, 2, 2, false)), "2 s (2-2)", "worse"),
                            new Row(
                                    "a",
                                    Optional.of(new Range(5, 5, 5, true)),
                                    "5 s (from 5; no end in 1 of 20 runs)",
                                    ""),
                            new Row("b|c", Optional.empty(), "not supported", ""));
        });
    }

    @Test
    void aThroughputThatOnlyJittersGetsNoChart() {
        assertThat(throughput(i -> 60 + 4 * i).throughputChanges()).isFalse();
        assertThat(throughput(i -> 40 + i).throughputChanges()).isTrue();
    }

    private static Results throughput(IntToDoubleFunction later) {
        List<Run> runs = IntStream.range(0, 20)
                .mapToObj(i -> new Run(Map.of(), List.of(100.0, later.applyAsDouble(i))))
                .toList();
        return new Results("Test", Map.of("a", runs));
    }
}

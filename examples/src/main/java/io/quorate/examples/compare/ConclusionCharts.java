package io.quorate.examples.compare;

import io.quorate.browser.report.RangeChart;
import java.util.List;
import java.util.Optional;

/** Turns the answers to one question into pictures. */
final class ConclusionCharts {
    private ConclusionCharts() {}

    /** Returns one chart for each measure, with all experiments on the same axis. */
    static List<RangeChart> of(Conclusions conclusions) {
        return conclusions.measures().stream()
                .map(measure -> new RangeChart(
                        measure.heading() + (measure.moreIsBetter() ? " (higher is better)" : " (lower is better)"),
                        conclusions.findings().stream()
                                .filter(finding -> finding.measure().equals(measure))
                                .map(ConclusionCharts::group)
                                .toList()))
                .toList();
    }

    private static RangeChart.Group group(Finding finding) {
        return new RangeChart.Group(
                finding.experiment(),
                finding.remark(),
                finding.contenders().stream().map(name -> row(finding, name)).toList());
    }

    private static RangeChart.Row row(Finding finding, String contender) {
        Optional<RangeChart.Range> range = Optional.ofNullable(finding.samples().get(contender))
                .map(sample -> new RangeChart.Range(
                        sample.lowest(), sample.median(), sample.highestWithEnd(), sample.highest() == Measure.NEVER));
        return new RangeChart.Row(contender, range, finding.figure(contender), finding.verdict(contender));
    }
}

package io.quorate.examples.compare;

import io.quorate.browser.report.Chart;
import io.quorate.browser.report.Report;
import io.quorate.cli.TextTable;
import io.quorate.testkit.sim.Timeline;
import java.io.PrintStream;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes a comparison as text and as a report. Only the report has pictures.
 *
 * @param text the stream for the text and the progress
 * @param report the page
 */
public record ComparisonWriter(PrintStream text, Report report) {
    /** The times that a picture shows, in milliseconds after an event. Each point sums up one step. */
    record Window(String event, long from, long to, long step) {
        /** Returns the end of each step. */
        Stream<Long> ends() {
            return Stream.iterate(from + step, end -> end <= to, end -> end + step);
        }
    }

    void begin(String heading, String introduction) {
        text.printf(Locale.ROOT, "%s%n%n", introduction);
        report.heading(heading).paragraph(introduction);
    }

    void progress(String trial) {
        text.printf(Locale.ROOT, "  %s%n", trial);
        text.flush();
    }

    void table(TextTable table, String legend) {
        text.printf(Locale.ROOT, "%n%s%n%s%n", table, legend);
        List<List<String>> cells = table.cells();
        report.table(cells.get(0), cells.subList(1, cells.size())).paragraph(legend);
    }

    /** Draws throughput and latency over time, with one line for each name. */
    void pictures(String heading, Window window, Map<String, Timeline> timelines) {
        List<Double> seconds = window.ends().map(end -> end / 1e3).toList();
        List<Chart.Mark> marks = List.of(new Chart.Mark(0, window.event));
        Map<String, List<Double>> throughput = new LinkedHashMap<>();
        Map<String, List<Double>> latency = new LinkedHashMap<>();
        // The order of the names gives OmniPaxos the same colour in all pictures.
        new TreeMap<>(timelines).forEach((name, timeline) -> {
            List<DoubleSummaryStatistics> steps = window.ends()
                    .map(end -> timeline.latencies(end - window.step, end))
                    .toList();
            throughput.put(
                    name,
                    steps.stream()
                            .map(step -> step.getCount() * 1e3 / window.step)
                            .toList());
            latency.put(
                    name, steps.stream().map(DoubleSummaryStatistics::getMax).toList());
        });
        report.heading(heading)
                .charts(List.of(
                        new Chart("Throughput: writes per second", false, seconds, throughput, marks),
                        new Chart("Latency: longest wait, in ms", true, seconds, latency, marks)));
    }
}

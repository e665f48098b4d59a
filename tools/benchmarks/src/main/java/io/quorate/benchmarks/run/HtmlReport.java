package io.quorate.benchmarks.run;

import io.quorate.benchmarks.trial.Load;
import io.quorate.benchmarks.trial.Measurement;
import io.quorate.browser.report.Chart;
import io.quorate.browser.report.Report;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes one HTML page with tables and plots, without external resources. */
final class HtmlReport {
    private static final String INTRODUCTION = """
            Medians over interleaved rounds. "ideal" only sends over TCP, writes, syncs and waits for a majority, on the same
            disk, without a consensus protocol. "/ ideal" is the median of the ratios within a round, with its 95 % bootstrap
            interval. Compare these ratios, not absolute figures. In open loops, a command's time starts when it should have
            been sent. W is the number of outstanding commands. All charts have a logarithmic scale.""";

    private HtmlReport() {}

    static String of(Summary summary, List<String> voids) {
        Report page = new Report("Quorate benchmarks").paragraph(INTRODUCTION);
        for (Cell cell : summary.cells()) {
            page.heading(cell.toString())
                    .charts(List.of(
                            chart(summary, cell, "Commands per second", Measurement.OPS),
                            chart(summary, cell, "Latency: median, in microseconds", Measurement.P50),
                            chart(summary, cell, "Latency: 99.9th percentile, in microseconds", Measurement.P999),
                            chart(summary, cell, "Bytes allocated per command", Measurement.ALLOCATED)))
                    .table(Table.head(cell), Table.rows(summary, cell));
            Table.comparisons(summary, cell).forEach(page::paragraph);
        }
        voids.forEach(reason -> page.paragraph("Void: " + reason));
        return page.html();
    }

    private static Chart chart(Summary summary, Cell cell, String title, String figure) {
        List<Load> loads =
                summary.keys(cell).stream().map(Summary.Key::load).distinct().toList();
        Map<String, List<Double>> lines = new LinkedHashMap<>();
        for (String candidate : summary.candidates(cell)) {
            lines.put(
                    candidate,
                    loads.stream()
                            .map(load -> summary.median(cell, new Summary.Key(candidate, load), figure)
                                    .orElse(Double.NaN))
                            .toList());
        }
        return new Chart(title, true, loads.stream().map(Load::label).toList(), lines, List.of());
    }
}

package io.quorate.benchmarks.run;

import io.quorate.benchmarks.trial.Load;
import io.quorate.benchmarks.trial.Measurement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes one HTML page with tables and plots, without external resources. */
final class HtmlReport {
    private static final String HEAD = """
            <!DOCTYPE html>
            <html lang="en"><head><meta charset="utf-8"><title>Quorate benchmarks</title>
            <style>
            body { font: 14px/1.45 system-ui, sans-serif; margin: 2em auto; max-width: 1150px; padding: 0 1em; color: #222 }
            table { border-collapse: collapse; font-variant-numeric: tabular-nums; font-size: 12px }
            th, td { border-bottom: 1px solid #ddd; padding: 3px 8px; text-align: right }
            td:nth-child(1), td:nth-child(2), th:nth-child(1), th:nth-child(2) { text-align: left }
            .void { color: #b00 }
            </style></head><body>
            <h1>Quorate benchmarks</h1>
            <p>Medians over interleaved rounds. <i>ideal</i> only sends over TCP, writes, syncs and waits for a majority, on
            the same disk, without a consensus protocol. <i>/ ideal</i> is the median of the ratios within a round, with its
            95 % bootstrap interval. Compare these ratios, not absolute figures. In open loops, a command's time starts when
            it should have been sent.</p>
            """;

    private HtmlReport() {}

    static String of(Summary summary, List<String> voids) {
        StringBuilder page = new StringBuilder(HEAD);
        for (Cell cell : summary.cells()) {
            page.append("<h2>").append(escaped(cell.toString())).append("</h2>\n");
            chart(page, summary, cell, "commands per second", Measurement.OPS);
            chart(page, summary, cell, "median, microseconds", Measurement.P50);
            chart(page, summary, cell, "99.9 %, microseconds", Measurement.P999);
            chart(page, summary, cell, "bytes allocated per command", Measurement.ALLOCATED);
            page.append("<table>").append(row("th", Table.HEAD));
            Table.rows(summary, cell).forEach(row -> page.append(row("td", row)));
            page.append("</table>\n");
            Table.comparisons(summary, cell)
                    .forEach(line -> page.append("<p>").append(escaped(line)).append("</p>\n"));
        }
        voids.forEach(reason ->
                page.append("<p class=\"void\">Void: ").append(escaped(reason)).append("</p>\n"));
        return page.append("</body></html>\n").toString();
    }

    private static void chart(StringBuilder page, Summary summary, Cell cell, String title, String figure) {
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
        page.append(new Chart(title, loads.stream().map(Load::label).toList(), lines).svg());
    }

    private static String row(String tag, List<String> cells) {
        return cells.stream()
                .map(cell -> "<" + tag + ">" + escaped(cell) + "</" + tag + ">")
                .collect(Collectors.joining("", "<tr>", "</tr>\n"));
    }

    static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}

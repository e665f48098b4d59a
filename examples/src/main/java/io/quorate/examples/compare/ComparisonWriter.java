package io.quorate.examples.compare;

import io.quorate.browser.report.Chart;
import io.quorate.browser.report.Report;
import io.quorate.cli.TextTable;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Writes a comparison as text and as a page. The text is Markdown with plain tables. Only the page has charts.
 *
 * @param text the stream for the text
 * @param report the page
 */
record ComparisonWriter(PrintStream text, Report report) {
    private static final int WIDTH = 120;

    private void heading(String heading) {
        print("## " + heading);
        report.heading(heading);
    }

    private void paragraph(String paragraph) {
        print(wrapped(paragraph, ""));
        report.paragraph(paragraph);
    }

    /** Writes the answers to all questions: as tables in the text, and as pictures on the page. */
    void conclusions(List<Conclusions> all, int runs, long seed) {
        heading("Conclusions");
        String median = "the median of " + runs + " simulated runs (--seed " + seed + ")";
        print(wrapped(
                "Each figure is " + median + ", followed by the lowest and the highest value. Medians without a verdict"
                        + " are less than " + Sample.MARGIN_PERCENT
                        + " % apart, or too close for the workload to tell, or the runs do not confirm their difference.",
                ""));
        report.paragraph("Each dot is " + median + ". Its line goes from the lowest to the highest value.");
        for (Conclusions conclusions : all) {
            print("### " + conclusions.question());
            new ConclusionTables(conclusions, WIDTH).tables().forEach(this::print);
            report.subheading(conclusions.question());
            ConclusionCharts.of(conclusions).forEach(report::ranges);
            conclusions.notes().forEach(this::paragraph);
        }
        verdicts();
    }

    private void verdicts() {
        String heading = "What the verdicts mean";
        print("### " + heading);
        report.subheading(heading);
        paragraph("The contenders of an experiment get verdicts only if one of them is worse.");
        print(String.join(
                "\n",
                Verdict.RULES.stream().map(rule -> wrapped("- " + rule, "  ")).toList()));
        report.list(Verdict.RULES);
    }

    /** Writes the method, the tables and the charts of a study. */
    void study(Study study, List<Results> results) {
        heading(study.heading());
        study.method().forEach(this::paragraph);
        study.tables().forEach(columns -> table(columns, results));
        List<Chart> charts = new ArrayList<>();
        List<String> flat = new ArrayList<>();
        for (Results one : study.charted(results)) {
            if (one.throughputChanges()) {
                charts.add(chart(one, study.window()));
            } else if (!one.pooled().isEmpty()) {
                flat.add(one.title());
            }
        }
        if (!charts.isEmpty()) {
            report.paragraph(
                            "Each line is the median throughput of the clients, and its band is the range of all runs. It ends"
                                    + " with the shortest run."
                                    + " Drag in a chart to zoom in; a double click zooms out.")
                    .charts(charts);
        }
        if (!flat.isEmpty()) {
            report.paragraph(
                    "No chart, because the throughput stays within the noise: " + String.join("; ", flat) + ".");
        }
    }

    private void table(List<Measure> columns, List<Results> experiments) {
        TextTable table = new TextTable(Stream.concat(
                        Stream.of("experiment", "contender"), columns.stream().map(Measure::heading))
                .toArray(String[]::new));
        for (Results results : experiments) {
            String title = results.title();
            for (String contender : results.runs().keySet()) {
                List<String> cells = new ArrayList<>(List.of(title, contender));
                for (Measure measure : columns) {
                    Sample sample = results.samples(measure).get(contender);
                    cells.add(sample == null ? "-" : sample.cell());
                }
                if (results.unsupported().contains(contender)) {
                    cells.set(2, "not supported");
                }
                table.row(cells.toArray(String[]::new));
                title = "";
            }
        }
        print(table.toString().stripTrailing());
        List<List<String>> cells = table.cells();
        report.table(cells.get(0), cells.subList(1, cells.size()));
    }

    private static Chart chart(Results results, Window window) {
        Map<String, List<Double>> medians = new LinkedHashMap<>();
        List<Chart.Band> bands = new ArrayList<>();
        Map<String, List<Sample>> lines = results.throughput();
        int longest = lines.values().stream().mapToInt(List::size).max().orElseThrow();
        lines.forEach((contender, steps) -> {
            medians.put(
                    contender,
                    Stream.concat(steps.stream().map(Sample::median), Stream.generate(() -> Double.NaN))
                            .limit(longest)
                            .toList());
            bands.add(new Chart.Band(
                    steps.stream().map(Sample::lowest).toList(),
                    steps.stream().map(Sample::highest).toList()));
        });
        return new Chart(
                results.title() + ": writes per second",
                false,
                window.ends(window.from() + longest * window.step()).stream()
                        .map(end -> end / 1e3)
                        .toList(),
                medians,
                List.of(new Chart.Mark(0, window.event())),
                bands);
    }

    private void print(String block) {
        block.lines().forEach(text::println);
        text.println();
    }

    /** Breaks a long line between words. */
    private static String wrapped(String line, String indent) {
        int end = line.lastIndexOf(' ', WIDTH);
        return line.length() <= WIDTH || end <= indent.length()
                ? line
                : line.substring(0, end) + "\n" + wrapped(indent + line.substring(end + 1), indent);
    }
}

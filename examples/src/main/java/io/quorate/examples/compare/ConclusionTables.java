package io.quorate.examples.compare;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lays out the answers to one question as Markdown tables that also read well in a terminal.
 *
 * @param conclusions the answers
 * @param width the longest line that a table with a column for each contender may have
 */
record ConclusionTables(Conclusions conclusions, int width) {
    /** Returns one table for each set of contenders. They are its columns if they fit, and otherwise its rows. */
    List<String> tables() {
        List<String> tables = new ArrayList<>();
        conclusions.findings().stream()
                .collect(groupingBy(Finding::contenders, LinkedHashMap::new, toList()))
                .forEach((contenders, findings) -> {
                    String wide = markdown(columns(contenders, findings));
                    tables.add(wide.indexOf('\n') <= width ? wide : markdown(rows(findings)));
                });
        return tables;
    }

    private List<List<String>> columns(List<String> contenders, List<Finding> findings) {
        List<List<String>> table = new ArrayList<>();
        table.add(Stream.concat(Stream.of(corner()), contenders.stream()).toList());
        for (Finding finding : findings) {
            Stream<String> cells = contenders.stream().map(name -> cell(finding, name));
            table.add(Stream.concat(Stream.of(label(finding)), cells).toList());
        }
        return table;
    }

    private static String cell(Finding finding, String contender) {
        String verdict = finding.verdict(contender);
        return finding.figure(contender) + (verdict.isEmpty() ? "" : ", " + verdict);
    }

    private List<List<String>> rows(List<Finding> findings) {
        List<List<String>> table = new ArrayList<>();
        table.add(List.of(corner(), "contender", "median (range)", "verdict"));
        for (Finding finding : findings) {
            String label = label(finding);
            for (String name : finding.contenders()) {
                table.add(List.of(label, name, finding.figure(name), finding.verdict(name)));
                label = "";
            }
        }
        return table;
    }

    private String corner() {
        List<Measure> measures = conclusions.measures();
        return measures.size() == 1 ? measures.get(0).name() : "experiment";
    }

    private String label(Finding finding) {
        return finding.experiment()
                + (conclusions.measures().size() == 1
                        ? ""
                        : ": " + finding.measure().name());
    }

    private static String markdown(List<List<String>> cells) {
        List<List<String>> table = cells.stream()
                .map(row -> row.stream().map(cell -> cell.replace("|", "\\|")).toList())
                .toList();
        List<Integer> widths = IntStream.range(0, table.get(0).size())
                .mapToObj(i -> table.stream()
                        .mapToInt(row -> row.get(i).length())
                        .max()
                        .orElseThrow())
                .toList();
        List<String> lines = new ArrayList<>();
        table.forEach(row -> lines.add(IntStream.range(0, row.size())
                .mapToObj(
                        i -> row.get(i) + " ".repeat(widths.get(i) - row.get(i).length()))
                .collect(joining(" | ", "| ", " |"))));
        lines.add(1, widths.stream().map(length -> "-".repeat(length + 2)).collect(joining("|", "|", "|")));
        return String.join("\n", lines);
    }
}

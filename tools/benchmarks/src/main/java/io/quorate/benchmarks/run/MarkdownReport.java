package io.quorate.benchmarks.run;

import java.util.List;

/** Writes the results as Markdown tables. */
final class MarkdownReport {
    private MarkdownReport() {}

    static String of(Summary summary, List<String> voids) {
        StringBuilder text = new StringBuilder();
        for (Cell cell : summary.cells()) {
            text.append("### ").append(cell).append("\n\n");
            line(text, Table.head(cell));
            line(text, Table.head(cell).stream().map(name -> "---").toList());
            Table.rows(summary, cell).forEach(row -> line(text, row));
            text.append('\n');
            Table.comparisons(summary, cell).forEach(line -> text.append(line).append("\n\n"));
        }
        voids.forEach(reason -> text.append("Void: ").append(reason).append("\n\n"));
        return text.toString();
    }

    private static void line(StringBuilder text, List<String> cells) {
        text.append("| ").append(String.join(" | ", cells)).append(" |\n");
    }
}

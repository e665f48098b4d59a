package io.quorate.examples.compare;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Writes each figure of each run as a row of CSV. A time without an end is {@code Inf}, which R and pandas read as a number. */
final class CsvRows {
    private final Writer out;

    CsvRows(Writer out) {
        this.out = out;
        write("experiment,contender,seed,measure,value,unit\n");
    }

    /** Writes all rows of an experiment at once, so that an interrupted run leaves no half of one. */
    void add(Results results, List<Long> seeds) {
        StringBuilder rows = new StringBuilder();
        results.runs().forEach((contender, runs) -> {
            for (int i = 0; i < runs.size(); i++) {
                String run = text(results.title()) + "," + text(contender) + "," + seeds.get(i);
                runs.get(i).figures().entrySet().stream()
                        .sorted(Map.Entry.comparingByKey(Comparator.comparing(Measure::name)))
                        .forEach(figure -> rows.append(row(run, figure.getKey(), figure.getValue())));
            }
        });
        write(rows.toString());
    }

    private static String row(String run, Measure measure, double value) {
        String number = value == Measure.NEVER
                ? "Inf"
                : BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
        return String.join(",", run, text(measure.name()), number, text(measure.unit())) + "\n";
    }

    /** Quotes do not keep a spreadsheet from evaluating a formula, but an apostrophe does. */
    private static String text(String cell) {
        String guard = cell.stripLeading().matches("(?s)[-+=@].*") ? "'" : "";
        return '"' + guard + cell.replace("\"", "\"\"") + '"';
    }

    private void write(String rows) {
        try {
            out.append(rows).flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

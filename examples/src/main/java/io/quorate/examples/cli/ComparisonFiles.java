package io.quorate.examples.cli;

import io.quorate.cli.UsageException;
import io.quorate.examples.compare.Comparison;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The files that {@code ./quorate compare} writes beside its text. */
final class ComparisonFiles {
    @Option(
            names = "--report",
            paramLabel = "FILE",
            description = "Also writes the report, with pictures and charts, as one HTML file.")
    private Path report;

    @Option(
            names = "--csv",
            paramLabel = "FILE",
            description = "Also writes one row for each experiment, contender, seed and measure.")
    private Path csv;

    /** Opens the files before it runs the comparison, so that a wrong path does not waste the whole run. */
    void write(Comparison comparison) throws IOException {
        try (Writer page = open(report);
                Writer rows = open(csv)) {
            UsageException.check(
                    report == null || csv == null || !Files.isSameFile(report, csv),
                    "--report and --csv name the same file; give each its own");
            page.write(comparison.run(System.out, System.err, rows).html());
        }
        System.out.println(report == null ? "--report FILE also draws charts." : "The report: " + report.toUri());
    }

    private static Writer open(Path file) throws IOException {
        return file == null ? Writer.nullWriter() : Files.newBufferedWriter(file);
    }
}

package io.quorate.examples.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Metric;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares {@code docs/reference/metrics.md} with the metrics in the code. The page has its own order. */
class MetricsDocumentTest {
    private static String row(Metric metric) {
        String label = metric.label().isEmpty() ? "" : "{" + metric.label() + "}";
        return String.format(
                Locale.ROOT,
                "| `%s%s` | %s | %s |",
                metric.fullName(),
                label,
                metric.kind().name().toLowerCase(Locale.ROOT),
                metric.help());
    }

    @Test
    void theDocumentListsAllMetricsWithTheirMeaning() throws IOException {
        List<String> rows;
        try (Stream<String> lines = Files.lines(Path.of("../docs/reference/metrics.md"))) {
            rows = lines.filter(line -> line.startsWith("| `quorate_")).toList();
        }
        assertThat(rows).hasSameSizeAs(Metric.values());
        for (Metric metric : Metric.values()) {
            String row = row(metric);
            assertThat(rows)
                    .as("the row of %s, which also tells when to worry", metric.fullName())
                    .anyMatch(line ->
                            line.startsWith(row) && line.substring(row.length()).matches(" \\S.+ \\|"));
        }
    }
}

package io.quorate.examples.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the form of the files for Prometheus in {@code examples/conf}. */
class AlertRulesTest {
    @Test
    void eachAlertHasASeverity() throws IOException {
        List<String> parts = List.of(Files.readString(Promtool.RULES).split("- alert: "));
        assertThat(parts.subList(1, parts.size()))
                .hasSize(14)
                .allSatisfy(alert -> assertThat(alert).containsPattern("labels: \\{ severity: (critical|warning) }"));
    }

    @Test
    void theTestsScrapeAsOftenAsPrometheus() {
        assertThat(Promtool.RULES.resolveSibling("prometheus.yml"))
                .content(StandardCharsets.UTF_8)
                .contains(
                        "scrape_interval: " + Samples.SECONDS + "s",
                        "evaluation_interval: " + Samples.SECONDS + "s",
                        "job_name: quorate");
    }

    @Test
    @Tag("slow")
    void promtoolAcceptsTheRules() throws IOException {
        Promtool.assumeInstalled();
        Child.Result result = Promtool.run("check", "rules", Promtool.RULES.toString());
        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(result.output()).contains("14 rules found");
    }
}

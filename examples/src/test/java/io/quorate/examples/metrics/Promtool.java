package io.quorate.examples.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.testkit.internal.platform.Child;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Evaluates {@code alerts.yml} with Prometheus's own engine, which needs neither a server nor the network. */
final class Promtool {
    static final Path RULES = Path.of("conf/alerts.yml").toAbsolutePath();

    private static final Pattern ALERT = Pattern.compile("alertname=\"(\\w+)\"");
    /** Expects that no alert has ever fired, so that promtool prints those that have. */
    private static final String TEST = """
            rule_files: ['%s']
            evaluation_interval: %ds
            tests:
              - interval: %dms
                promql_expr_test:
                  - eval_time: %ds
                    expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1d]))
                    exp_samples: []
                input_series:
            %s""";

    private Promtool() {}

    /** Skips the test if promtool is missing, unless {@code -Dpromtool.required} is set. */
    static void assumeInstalled() {
        boolean isInstalled = Pattern.compile(File.pathSeparator)
                .splitAsStream(System.getenv("PATH"))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "promtool")));
        assumeTrue(
                isInstalled || Boolean.getBoolean("promtool.required"),
                "promtool is missing; install the package prometheus");
    }

    static Child.Result run(String... arguments) throws IOException {
        return Child.command("promtool")
                .add(arguments)
                .within(Duration.ofMinutes(2))
                .run();
    }

    /** Returns the sorted names of the alerts that have fired at any time, on any node. */
    static List<String> alerts(Samples samples) throws IOException {
        Path file = Files.createTempFile("alerts", ".yml");
        try {
            Files.writeString(file, test(samples));
            Child.Result result = run("test", "rules", file.toString());
            List<String> alerts = ALERT.matcher(result.output())
                    .results()
                    .map(alert -> alert.group(1))
                    .sorted()
                    .toList();
            assertThat(result.exitCode()).as(result.output()).isEqualTo(alerts.isEmpty() ? 0 : 1);
            return alerts;
        } finally {
            Files.delete(file);
        }
    }

    /**
     * Puts each scrape halfway between two evaluations. In production they never coincide either, so that
     * {@code increase} extrapolates. Leaves out the metrics that no rule uses, which would only cost time.
     */
    private static String test(Samples samples) throws IOException {
        String rules = Files.readString(RULES);
        String gap = Samples.ABSENT + " ";
        String series = samples.series().entrySet().stream()
                .filter(one -> rules.contains(one.getKey().split("\\{")[0]))
                .map(one -> String.format(
                        Locale.ROOT,
                        "      - { series: '%s', values: '%s' }\n",
                        one.getKey(),
                        gap + String.join(" " + gap, one.getValue())))
                .collect(Collectors.joining());
        assertThat(series).as("the samples").contains("quorate_has_leader");
        return String.format(
                Locale.ROOT, TEST, RULES, Samples.SECONDS, Samples.SECONDS * 1_000 / 2, samples.seconds(), series);
    }
}

package io.quorate.examples.metrics;

import io.quorate.PrometheusText;
import io.quorate.api.Metrics;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The time series that Prometheus stores when it scrapes a cluster, in the notation of {@code promtool test rules}. */
final class Samples {
    /** The scrape interval and evaluation interval of {@code prometheus.yml}. */
    static final int SECONDS = 5;

    static final String ABSENT = "_";
    private static final String STALE = "stale";

    private final Map<String, List<String>> series = new TreeMap<>();
    private int scrapes;

    /** Scrapes all targets once. A target without metrics is down. A series that has disappeared becomes stale. */
    void scrape(Map<String, Optional<Metrics>> targets) {
        targets.forEach((node, metrics) -> {
            add("up", node, metrics.isPresent() ? "1" : "0");
            metrics.map(PrometheusText::of).stream()
                    .flatMap(String::lines)
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" "))
                    .forEach(line -> add(line[0], node, new BigDecimal(line[1]).toPlainString()));
        });
        scrapes++;
        for (List<String> values : series.values()) {
            if (values.size() < scrapes) {
                values.add(List.of(STALE, ABSENT).contains(values.get(values.size() - 1)) ? ABSENT : STALE);
            }
        }
    }

    private void add(String metric, String node, String value) {
        series.computeIfAbsent(name(metric, node), any -> new ArrayList<>(Collections.nCopies(scrapes, ABSENT)))
                .add(value);
    }

    private static String name(String metric, String node) {
        String labels = "job=\"quorate\",instance=\"" + node + "\"}";
        return metric.endsWith("}") ? metric.replace("}", "," + labels) : metric + "{" + labels;
    }

    /** Returns a value for each scrape, by the name and labels of the series. */
    Map<String, List<String>> series() {
        return series;
    }

    /** Returns the numbers of one series, without its gaps. */
    List<Double> of(String metric, String node) {
        return series.get(name(metric, node)).stream()
                .filter(value -> !List.of(STALE, ABSENT).contains(value))
                .map(Double::valueOf)
                .toList();
    }

    int seconds() {
        return scrapes * SECONDS;
    }
}

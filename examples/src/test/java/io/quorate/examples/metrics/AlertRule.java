package io.quorate.examples.metrics;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An alert for Prometheus. Evaluates the small part of its language that our alerts use: one comparison with a number, on
 * the left side a value, {@code rate}, {@code increase}, or the quotient of two. It may be followed by
 * {@code and} with a lower limit for the number of series of a metric.
 *
 * @param name the name of the alert
 * @param expression the condition
 * @param samples the number of samples for which the condition must be true without a break
 */
record AlertRule(String name, String expression, int samples) {
    /** The time between two samples. */
    static final int SECONDS = 5;

    private static final int PER_MINUTE = 60 / SECONDS;
    private static final Pattern RULE = Pattern.compile("- alert: (\\w+)\\s+expr: (.+)(?:\\s+for: (\\d+)m)?");
    private static final Pattern COMPARISON = Pattern.compile("(\\S+)(?: / (\\S+))? (==|>|<) ([0-9.]+)");
    private static final Pattern AND_COUNT = Pattern.compile("(.+) and count without \\(peer\\) \\((\\w+)\\) > (\\d+)");
    private static final Pattern TERM =
            Pattern.compile("(?:(rate|increase)\\()?(\\w+)(?:\\{(.+)})?(?:\\[(\\d+)m]\\))?");

    static List<AlertRule> read(Path file) throws IOException {
        List<AlertRule> rules = new ArrayList<>();
        Matcher rule = RULE.matcher(Files.readString(file));
        while (rule.find()) {
            int minutes = rule.group(3) == null ? 0 : Integer.parseInt(rule.group(3));
            rules.add(new AlertRule(rule.group(1), rule.group(2), 1 + minutes * PER_MINUTE));
        }
        return rules;
    }

    private static MatchResult match(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("this test cannot evaluate " + text);
        }
        return matcher;
    }

    /** True if the alert would have been sent at any time. Each sample contains the values of one node by their series. */
    boolean fires(List<Map<String, Double>> history) {
        Map<String, Integer> since = new TreeMap<>();
        for (int now = 1; now <= history.size(); now++) {
            List<String> alarming = alarming(history.subList(0, now));
            since.keySet().retainAll(alarming);
            alarming.forEach(series -> since.merge(series, 1, Integer::sum));
            if (since.containsValue(samples)) {
                return true;
            }
        }
        return false;
    }

    private List<String> alarming(List<Map<String, Double>> history) {
        Matcher both = AND_COUNT.matcher(expression);
        if (!both.matches()) {
            List<List<String>> parts = Stream.of(expression.split(" and "))
                    .map(part -> compare(part, history))
                    .toList();
            return parts.get(0).stream()
                    .filter(labels -> parts.stream().allMatch(part -> part.contains(labels)))
                    .toList();
        }
        boolean hasEnoughSeries = term(both.group(2), history).size() > Integer.parseInt(both.group(3));
        return hasEnoughSeries ? compare(both.group(1), history) : List.of();
    }

    private static List<String> compare(String text, List<Map<String, Double>> history) {
        MatchResult comparison = match(COMPARISON, text);
        Map<String, Double> left = term(comparison.group(1), history);
        if (comparison.group(2) != null) {
            Map<String, Double> right = term(comparison.group(2), history);
            left.replaceAll((labels, value) -> value / right.get(labels));
        }
        double limit = Double.parseDouble(comparison.group(4));
        left.values()
                .removeIf(value -> !switch (comparison.group(3)) {
                    case ">" -> value > limit;
                    case "<" -> value < limit;
                    default -> value == limit;
                });
        return List.copyOf(left.keySet());
    }

    /** Returns the present values of a term by their labels. */
    private static Map<String, Double> term(String text, List<Map<String, Double>> history) {
        MatchResult term = match(TERM, text);
        Map<String, Double> present = history.get(history.size() - 1);
        int window = term.group(4) == null ? 0 : Integer.parseInt(term.group(4)) * PER_MINUTE;
        Map<String, Double> before = history.get(Math.max(0, history.size() - 1 - window));
        Map<String, Double> values = new TreeMap<>();
        present.forEach((series, value) -> {
            String labels = series.substring(
                    term.group(2).length() <= series.length() ? term.group(2).length() : 0);
            boolean isNamed = series.startsWith(term.group(2)) && (labels.isEmpty() || labels.startsWith("{"));
            if (isNamed && labels.contains(Objects.requireNonNullElse(term.group(3), ""))) {
                values.put(labels, window == 0 ? value : value - before.getOrDefault(series, 0.0));
            }
        });
        return values;
    }
}

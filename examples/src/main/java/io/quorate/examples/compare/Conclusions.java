package io.quorate.examples.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The answers to one question.
 *
 * @param question the heading
 * @param findings one for each measure of each experiment that some contender supports
 * @param notes sentences about what the findings lack, and what they depend on
 */
record Conclusions(String question, List<Finding> findings, List<String> notes) {
    /** Compares the contenders of each experiment in each measure. */
    static Conclusions of(String question, List<Results> experiments, Measure... measures) {
        List<String> absent = experiments.stream()
                .flatMap(results -> results.unsupported().stream())
                .distinct()
                .filter(name -> experiments.stream()
                        .allMatch(results ->
                                results.runs().getOrDefault(name, List.of()).isEmpty()))
                .toList();
        List<Finding> findings = new ArrayList<>();
        for (Measure measure : measures) {
            experiments.stream()
                    .map(results -> new Finding(results, measure, absent))
                    .filter(finding -> !finding.contenders().isEmpty())
                    .forEach(findings::add);
        }
        List<String> notes = new ArrayList<>();
        if (findings.stream().allMatch(finding -> finding.samples().size() < 2)) {
            notes.add("Nothing to compare: fewer than two contenders support these experiments.");
        }
        if (!absent.isEmpty()) {
            notes.add("Not supported: " + listed(absent) + ".");
        }
        Stream.of(measures)
                .filter(measure -> measure.resolution() > 0)
                .forEach(measure -> notes.add("Writes come every " + measure.floor()
                        + ", so a smaller difference in the " + measure.name() + " gets no verdict."));
        return new Conclusions(question, findings, notes);
    }

    Conclusions withNote(String note) {
        return new Conclusions(
                question,
                findings,
                Stream.concat(notes.stream(), Stream.of(note)).toList());
    }

    List<Measure> measures() {
        return findings.stream().map(Finding::measure).distinct().toList();
    }

    private static String listed(List<String> words) {
        int last = words.size() - 1;
        return last == 0 ? words.get(0) : String.join(", ", words.subList(0, last)) + " and " + words.get(last);
    }
}

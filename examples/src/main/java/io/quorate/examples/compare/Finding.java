package io.quorate.examples.compare;

import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The figures and verdicts of the contenders in one measure of one experiment. */
final class Finding {
    private final Results results;
    private final Measure measure;
    private final List<String> contenders;
    private final Map<String, Sample> samples;
    private final Map<String, Verdict> verdicts = new LinkedHashMap<>();

    /** Judges the results, and leaves out the named contenders, which have no runs. */
    Finding(Results results, Measure measure, List<String> leftOut) {
        this.results = results;
        this.measure = measure;
        contenders = results.runs().keySet().stream()
                .filter(name -> !leftOut.contains(name))
                .toList();
        samples = results.samples(measure);
        samples.forEach((name, sample) -> verdicts.put(name, Verdict.of(sample, samples.values())));
    }

    String experiment() {
        return results.title();
    }

    Measure measure() {
        return measure;
    }

    List<String> contenders() {
        return contenders;
    }

    /** Returns the samples of the contenders that have values. */
    Map<String, Sample> samples() {
        return samples;
    }

    private boolean hasDifference() {
        return verdicts.containsValue(Verdict.WORSE);
    }

    /** Returns the reason why the contenders have no verdicts. It is empty if they have some, or if one is alone. */
    String remark() {
        if (hasDifference() || samples.size() < 2) {
            return "";
        }
        DoubleSummaryStatistics medians =
                samples.values().stream().mapToDouble(Sample::median).summaryStatistics();
        if (medians.getMax() == Measure.NEVER || verdicts.containsValue(Verdict.UNCLEAR)) {
            return "no clear difference";
        }
        return measure.blurs(medians.getMin(), medians.getMax())
                ? "less than " + measure.floor() + " apart"
                : "less than " + Sample.MARGIN_PERCENT + " % apart";
    }

    /** Returns the median and the range of a contender, or the reason why it has none. */
    String figure(String contender) {
        if (samples.containsKey(contender)) {
            return samples.get(contender).phrase();
        }
        return results.unsupported().contains(contender) ? "not supported" : "no value";
    }

    /** Returns the verdict as a word. It is empty if the contender has no figure, or if nobody is worse. */
    String verdict(String contender) {
        return hasDifference() && verdicts.containsKey(contender)
                ? verdicts.get(contender).word()
                : "";
    }
}

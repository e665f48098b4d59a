package io.quorate.browser.report;

import java.util.List;
import java.util.Map;

/**
 * Lines over a common horizontal axis. {@code charts.js} draws them.
 *
 * @param title the quantity and its unit
 * @param logarithmic true if the values differ by orders of magnitude
 * @param x ascending seconds as numbers, or labels as texts
 * @param lines the values of each line, one for each x. A value that is not finite leaves a gap
 * @param marks the events that the chart points out
 */
public record Chart(String title, boolean logarithmic, List<?> x, Map<String, List<Double>> lines, List<Mark> marks) {
    /** A vertical line with a short text. */
    public record Mark(double seconds, String text) {}
}

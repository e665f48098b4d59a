package io.quorate.browser.report;

import com.google.common.html.HtmlEscapers;
import io.quorate.browser.report.RangeChart.Group;
import io.quorate.browser.report.RangeChart.Range;
import io.quorate.browser.report.RangeChart.Row;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws a {@link RangeChart} without a script. Each row has an SVG whose positions are percentages, so the picture
 * follows the width of the window while its texts keep their size. {@code ranges.css} has the layout.
 */
final class RangeDrawing {
    private static final int MAX_STEPS = 5;
    /** A chart with more rows also has an axis at the top, because its lower end may be out of sight. */
    private static final int MAX_ROWS_WITH_ONE_AXIS = 8;

    private final RangeChart chart;
    private final boolean endless;
    private final BigDecimal step;
    private final int steps;

    RangeDrawing(RangeChart chart) {
        this.chart = chart;
        List<Range> ranges = chart.groups().stream()
                .flatMap(group -> group.rows().stream())
                .flatMap(row -> row.range().stream())
                .toList();
        endless = ranges.stream().anyMatch(Range::endless);
        double highest = ranges.stream()
                .mapToDouble(Range::highestFinite)
                .filter(value -> value > 0)
                .max()
                .orElse(1);
        step = roundStep(highest / MAX_STEPS);
        steps = (int) Math.ceil(highest / step.doubleValue());
    }

    /** Returns the first of 1, 2, 5, 10, 20 and so on, or of their tenths, that is large enough. */
    private static BigDecimal roundStep(double min) {
        int exponent = (int) Math.floor(Math.log10(min));
        return Stream.of(1, 2, 5, 10, 20)
                .map(factor -> BigDecimal.valueOf(factor).scaleByPowerOfTen(exponent))
                .filter(candidate -> candidate.doubleValue() >= min)
                .findFirst()
                .orElseThrow();
    }

    String html() {
        String axis = "<div class=\"group axis\"><div class=\"row\">" + svg(labels()) + "</div></div>";
        int rows =
                chart.groups().stream().mapToInt(group -> group.rows().size()).sum();
        return "<figure class=\"ranges\"><figcaption>" + escaped(chart.title()) + "</figcaption>\n"
                + (rows > MAX_ROWS_WITH_ONE_AXIS ? axis : "")
                + chart.groups().stream().map(this::group).collect(Collectors.joining())
                + axis + "</figure>";
    }

    private String group(Group group) {
        return "<div class=\"group\"><div class=\"title\">" + escaped(group.title()) + " <small>"
                + escaped(group.remark()) + "</small></div><div class=\"rows\">\n"
                + group.rows().stream().map(this::row).collect(Collectors.joining()) + "</div></div>\n";
    }

    private String row(Row row) {
        String verdict = escaped(row.verdict());
        return "<div class=\"row\" data-verdict=\"" + verdict + "\"><span class=\"name\">" + escaped(row.name())
                + "</span>" + svg(grid() + row.range().map(this::marks).orElse(""))
                + "<span class=\"figure\">" + escaped(row.figure()) + " <b>" + verdict + "</b></span></div>\n";
    }

    private String marks(Range range) {
        StringBuilder marks = new StringBuilder();
        if (Double.isFinite(range.lowest())) {
            marks.append(line("range", range.lowest(), range.highestFinite()));
        }
        if (range.endless()) {
            // Without any finite value, the line begins at the end of the axis, where it suggests no measurement.
            double from = Double.isFinite(range.lowest())
                    ? range.highestFinite()
                    : tick(steps).doubleValue();
            marks.append(line("endless", from, Double.POSITIVE_INFINITY));
            marks.append("<svg x=\"100%\" y=\"50%\"><path d=\"M8 -5L15 0L8 5z\"/></svg>");
        }
        return marks + "<circle cx=\"" + x(range.median()) + "\" cy=\"50%\" r=\"5\"/>";
    }

    private String line(String style, double from, double to) {
        return "<line class=\"" + style + "\" x1=\"" + x(from) + "\" x2=\"" + x(to) + "\" y1=\"50%\" y2=\"50%\"/>";
    }

    private String grid() {
        return IntStream.rangeClosed(0, steps)
                .mapToObj(i -> x(tick(i).doubleValue()))
                .map(x -> "<line class=\"grid\" x1=\"" + x + "\" x2=\"" + x + "\" y2=\"100%\"/>")
                .collect(Collectors.joining());
    }

    private String labels() {
        return IntStream.rangeClosed(0, steps)
                        .mapToObj(i -> label(
                                tick(i).doubleValue(),
                                tick(i).stripTrailingZeros().toPlainString()))
                        .collect(Collectors.joining())
                + (endless ? label(Double.POSITIVE_INFINITY, "no end") : "");
    }

    private String label(double value, String text) {
        return "<text x=\"" + x(value) + "\" y=\"70%\">" + text + "</text>";
    }

    private BigDecimal tick(int number) {
        return step.multiply(BigDecimal.valueOf(number));
    }

    /** Returns the position of a value. If some value is infinite, the axis leaves room for it on the right. */
    private String x(double value) {
        double axis = endless ? 85 : 100;
        double percent = Double.isFinite(value) ? axis * value / tick(steps).doubleValue() : 100;
        return String.format(Locale.ROOT, "%.1f%%", percent);
    }

    /** Hides the drawing from screen readers, because the texts of its row say the same. */
    private static String svg(String content) {
        return "<svg aria-hidden=\"true\">" + content + "</svg>";
    }

    private static String escaped(String text) {
        return HtmlEscapers.htmlEscaper().escape(text);
    }
}

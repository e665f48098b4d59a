package io.quorate.browser.report;

import java.util.List;
import java.util.Optional;

/**
 * Medians and ranges, one below the other on a common axis that begins at zero.
 *
 * @param title the quantity and its unit
 * @param groups the rows, in groups that a reader compares
 */
public record RangeChart(String title, List<Group> groups) {
    /** Rows with a common title, and a remark below it that may be empty. */
    public record Group(String title, String remark, List<Row> rows) {}

    /**
     * One line of the chart.
     *
     * @param name the text before the drawing
     * @param range what is drawn; empty if nothing was measured
     * @param figure the text after the drawing
     * @param verdict a last word, or empty. The words "best" and "worse" also give the row a colour
     */
    public record Row(String name, Optional<Range> range, String figure, String verdict) {}

    /**
     * The values of a row, none of them negative. Infinite values are drawn beyond the axis, as "no end".
     *
     * @param lowest infinite if all values are
     * @param median may be infinite
     * @param highestFinite the highest value that is not infinite, or 0 if there is none
     * @param endless true if some value is infinite
     */
    public record Range(double lowest, double median, double highestFinite, boolean endless) {}
}

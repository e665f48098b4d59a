package io.quorate.cli;

import java.util.ArrayList;
import java.util.List;

/**
 * A table with a heading. Each column is as wide as its longest cell. The first column is aligned to the left, numbers
 * to the right.
 */
public final class TextTable {
    /** The rows. An empty one is a line. */
    private final List<List<String>> rows = new ArrayList<>();

    private boolean alignsNumbers = true;

    /**
     * Creates a table without rows.
     *
     * @param heading the titles of the columns
     */
    public TextTable(String... heading) {
        rows.add(List.of(heading));
        rule();
    }

    /**
     * Adds a row.
     *
     * @param cells one cell for each column
     */
    public void row(String... cells) {
        if (cells.length != rows.get(0).size()) {
            throw new IllegalArgumentException(cells.length + " cells under " + rows.get(0));
        }
        rows.add(List.of(cells));
    }

    /** Aligns all columns to the left, for cells that only look like numbers. */
    void alignLeft() {
        alignsNumbers = false;
    }

    /** Draws a line below the last row. */
    public void rule() {
        rows.add(List.of());
    }

    /**
     * Returns the cells, without the horizontal lines.
     *
     * @return the heading, and then all rows
     */
    public List<List<String>> cells() {
        return rows.stream().filter(row -> !row.isEmpty()).toList();
    }

    @Override
    public String toString() {
        int columns = rows.get(0).size();
        int[] widths = new int[columns];
        boolean[] numbers = new boolean[columns];
        for (int at = 0; at < rows.size(); at++) {
            List<String> row = rows.get(at);
            for (int i = 0; i < row.size(); i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
                numbers[i] |= alignsNumbers && at > 0 && i > 0 && row.get(i).matches("[0-9].*");
            }
        }
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            List<String> parts = new ArrayList<>();
            for (int i = 0; i < columns; i++) {
                String cell = row.isEmpty() ? "-".repeat(widths[i]) : row.get(i);
                String padding = " ".repeat(widths[i] - cell.length());
                parts.add(numbers[i] ? padding + cell : cell + padding);
            }
            text.append(String.join("  ", parts).stripTrailing()).append('\n');
        }
        return text.toString();
    }
}

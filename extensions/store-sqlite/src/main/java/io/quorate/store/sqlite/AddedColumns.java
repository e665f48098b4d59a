package io.quorate.store.sqlite;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds the columns that a statement with {@code *} returned before {@code ADD COLUMN} gave it more. */
final class AddedColumns {
    /** Unlike a multiplication or {@code count(*)}, a star for all columns follows one of these. */
    private static final Set<String> BEFORE_STAR = Set.of("select", "distinct", "all", "returning", ",", ".");

    private final List<String> names;
    private final boolean hasStar;

    /** True if a new column can only appear at the end of a row. In a join, it can also move those of another table. */
    private final boolean growsAtEnd;

    /**
     * A column of a result.
     *
     * @param table null for an expression
     */
    record Column(String table, String name) {}

    AddedColumns(String sql, List<Column> columns) {
        List<Token> tokens = Token.split(sql);
        int[] stars = IntStream.range(1, tokens.size())
                .filter(i -> tokens.get(i).is("*")
                        && BEFORE_STAR.contains(tokens.get(i - 1).text()))
                .toArray();
        names = columns.stream().map(column -> comparable(column.name)).toList();
        hasStar = stars.length > 0;
        growsAtEnd = IntStream.of(stars)
                        .noneMatch(
                                i -> i + 1 < tokens.size() && tokens.get(i + 1).is(","))
                && columns.stream()
                        .allMatch(column -> column.table != null && Objects.equals(column.table, columns.get(0).table))
                && Set.copyOf(names).size() == names.size();
    }

    /** Returns the column of each component of a row that has too many columns; empty if that is not certain. */
    Optional<int[]> select(List<String> components) {
        if (!hasStar) {
            return Optional.empty();
        }
        if (growsAtEnd) {
            return Optional.of(IntStream.range(0, components.size()).toArray());
        }
        int[] columns = new int[components.size()];
        for (int i = 0; i < columns.length; i++) {
            String name = comparable(components.get(i));
            columns[i] = names.indexOf(name);
            if (columns[i] <= (i == 0 ? -1 : columns[i - 1]) || columns[i] != names.lastIndexOf(name)) {
                return Optional.empty();
            }
        }
        return Optional.of(columns);
    }

    /** Makes {@code first_name} equal to {@code firstName}. */
    private static String comparable(String name) {
        return Token.fold(name).replace("_", "");
    }
}

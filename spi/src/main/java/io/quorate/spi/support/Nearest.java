package io.quorate.spi.support;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the known word that a misspelt word probably stands for. */
public final class Nearest {
    private static final int LONG_WORD = 5;
    /**
     * The length of the shortest word that is compared with the beginnings and ends of known words. Shorter ones match
     * too many.
     */
    private static final int MIN_PART = 3;

    private Nearest() {}

    /**
     * Returns the most similar known word.
     *
     * @param word the user's word
     * @param known the known words
     * @return a word with at most two wrong letters, or one in a short word. Otherwise a word that begins or ends with
     *     the user's word
     */
    public static Optional<String> to(String word, Collection<String> known) {
        int slips = word.length() < LONG_WORD ? 1 : 2;
        return nearest(
                        word,
                        known,
                        candidate -> candidate.length() + slips >= word.length() && distance(word, candidate) <= slips)
                .or(() -> nearest(word, known, candidate -> isPart(word, candidate)));
    }

    /**
     * Returns the most similar known word as a question, which can follow a message about the word.
     *
     * @param word the user's word
     * @param known the known words
     * @return a question; empty if no word is similar
     */
    public static Optional<String> question(String word, Collection<String> known) {
        return to(word, known).map(near -> "; did you mean '" + near + "'?");
    }

    private static Optional<String> nearest(String word, Collection<String> known, Predicate<String> near) {
        return known.stream()
                .filter(near)
                .min(Comparator.<String>comparingInt(candidate -> distance(word, candidate))
                        .thenComparing(Comparator.naturalOrder()));
    }

    private static boolean isPart(String word, String whole) {
        return word.length() >= MIN_PART && (whole.startsWith(word) || whole.endsWith(word));
    }

    /** Returns the number of letters to insert, remove, replace, or swap with their neighbour. */
    private static int distance(String a, String b) {
        int[][] cost = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                cost[i][j] = i == 0 || j == 0 ? i + j : step(cost, a, b, i, j);
            }
        }
        return cost[a.length()][b.length()];
    }

    private static int step(int[][] cost, String a, String b, int i, int j) {
        boolean same = a.charAt(i - 1) == b.charAt(j - 1);
        int min = Math.min(cost[i - 1][j - 1] + (same ? 0 : 1), 1 + Math.min(cost[i - 1][j], cost[i][j - 1]));
        boolean swapped = i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
        return swapped ? Math.min(min, cost[i - 2][j - 2] + 1) : min;
    }
}

package io.quorate.store.sqlite;

/**
 * Refuses the values that SQLite would silently replace with others. No command may catch the refusal, because it would then
 * have a different effect on the replicas that do not check.
 */
final class ExactValues {
    private static final String HALF_PAIR = " contains half of a surrogate pair, which SQLite would turn into '?':"
            + " cut text only between code points, and refuse such text in the command's constructor";

    private ExactValues() {}

    /** Checks a statement, and its values from {@link Forms#bindable}. */
    static void require(SqlText statement, Object[] bound) {
        if (statement.hasHalfPair()) {
            throw new IllegalArgumentException("the statement" + HALF_PAIR);
        }
        for (int i = 0; i < bound.length; i++) {
            if (bound[i] instanceof Double number && number.isNaN()) {
                throw new IllegalArgumentException("value " + (i + 1) + " is NaN, which SQLite would turn into NULL:"
                        + " pass null instead, or refuse NaN in the command's constructor");
            } else if (bound[i] instanceof String text && hasHalfPair(text)) {
                throw new IllegalArgumentException("value " + (i + 1) + HALF_PAIR);
            }
        }
    }

    /** Runs for each text value, so it allocates nothing. */
    static boolean hasHalfPair(String text) {
        for (int i = 0; i < text.length(); ) {
            int point = text.codePointAt(i);
            if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
                return true;
            }
            i += Character.charCount(point);
        }
        return false;
    }
}

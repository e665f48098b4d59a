package io.quorate.store.sqlite;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps decimal numbers exact. They are text, but a column with a numeric type turns text that looks like a number into a
 * {@code REAL}. That can be reversed for up to 15 digits. A longer number gets a suffix, so that it stays text.
 *
 * <p>A collation in Java cannot sort them, because the driver keeps both strings of each comparison until a step ends.
 */
final class Decimals {
    private static final String SUFFIX = " exact";
    private static final MathContext OF_REAL = new MathContext(15);
    private static final int MAX_DIGITS_OF_REAL = 17;
    private static final BigDecimal SMALLEST = new BigDecimal("1E-300");
    private static final BigDecimal TOO_LARGE = new BigDecimal("1E+15");

    /** Beyond this, the text that {@link BigDecimal} accepts depends on the JDK. */
    private static final Pattern TEXT =
            Pattern.compile("([-+]?\\d++(?:\\.\\d++)?(?:[eE][-+]?\\d{1,9})?)(" + SUFFIX + ")?");

    private static final int LARGEST_SCALE = 100_000;

    private Decimals() {}

    static String toText(BigDecimal number) {
        if (Math.abs((long) number.scale()) > LARGEST_SCALE) {
            throw new ArithmeticException("its scale is beyond " + LARGEST_SCALE);
        }
        return survivesAsReal(number) ? number.toString() : number + SUFFIX;
    }

    private static boolean survivesAsReal(BigDecimal number) {
        BigDecimal size = number.abs();
        return number.signum() == 0
                || (size.compareTo(SMALLEST) >= 0 && size.compareTo(TOO_LARGE) < 0 && hasFewDigits(number));
    }

    private static boolean hasFewDigits(BigDecimal number) {
        return number.round(OF_REAL).compareTo(number) == 0;
    }

    /** Returns null if a column is no number, or shows the rounding of floating-point arithmetic. */
    static BigDecimal fromColumn(Object column) {
        if (column instanceof Long whole) {
            return BigDecimal.valueOf(whole);
        }
        if (column instanceof Double real) {
            return fromReal(real);
        }
        if (column instanceof String text) {
            BigDecimal number = parse(text);
            return number == null || (!text.endsWith(SUFFIX) && isPrintedReal(number, text)) ? null : number;
        }
        return null;
    }

    /** A column of the type {@code TEXT} turns the result of such arithmetic into text. */
    private static boolean isPrintedReal(BigDecimal number, String text) {
        return text.contains(".") && number.precision() <= MAX_DIGITS_OF_REAL && !hasFewDigits(number);
    }

    private static BigDecimal fromReal(double real) {
        if (!Double.isFinite(real)) {
            return null;
        }
        BigDecimal number = new BigDecimal(real).round(OF_REAL).stripTrailingZeros();
        boolean isReversible = survivesAsReal(number) && Double.parseDouble(number.toString()) == real;
        return isReversible ? number.setScale(Math.max(0, number.scale())) : null;
    }

    private static BigDecimal parse(String text) {
        Matcher matcher = TEXT.matcher(text);
        return matcher.matches() ? new BigDecimal(matcher.group(1)) : null;
    }
}

package io.quorate.benchmarks.run;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a one-way delay. It needs a unit, because a plain number means seconds in other options. */
final class DelayOption implements ITypeConverter<Duration> {
    private static final Pattern FORM = Pattern.compile("(-?[0-9]*\\.?[0-9]+) ?(us|ms|s)");
    private static final Map<String, Integer> DIGITS_TO_NANOS = Map.of("us", 3, "ms", 6, "s", 9);

    /** The timer of the system is late by about this much. */
    private static final BigDecimal MIN_NANOS = BigDecimal.valueOf(100_000);

    private static final BigDecimal MAX_NANOS = BigDecimal.valueOf(1_000_000_000);

    @Override
    public Duration convert(String text) {
        if (text.strip().equals("0")) {
            return Duration.ZERO;
        }
        Matcher form = FORM.matcher(text.strip());
        if (!form.matches()) {
            throw new TypeConversionException(
                    "'" + text + "' is not a delay; write a number with the unit us, ms or s, such as 20ms or 0.5ms");
        }
        BigDecimal nanos = new BigDecimal(form.group(1)).movePointRight(DIGITS_TO_NANOS.get(form.group(2)));
        if (nanos.signum() != 0 && (nanos.compareTo(MIN_NANOS) < 0 || nanos.compareTo(MAX_NANOS) > 0)) {
            throw new TypeConversionException(
                    "'" + text + "' is out of range; choose a one-way delay from 0.1ms to 1s, or 0 for none");
        }
        return Duration.ofNanos(nanos.longValue());
    }

    /** Returns the milliseconds of a delay, with all necessary decimals. */
    static String millis(Duration delay) {
        return BigDecimal.valueOf(delay.toNanos(), 6).stripTrailingZeros().toPlainString();
    }
}

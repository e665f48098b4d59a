package io.quorate.spi.plugin;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueFactory;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads whole numbers, durations and sizes. HOCON's own spellings come first and keep their meaning. Other spellings are accepted if they
 * have only one meaning: {@code 1M} may be a minute or a month, and {@code 100Mb} may be bits or bytes.
 */
final class Units {
    private static final int LONGEST_TEXT = 100;
    private static final Duration LONGEST_TIME = Duration.ofNanos(Long.MAX_VALUE);
    private static final Pattern AMOUNT = Pattern.compile("\\G([0-9]+(?:\\.[0-9]+)?)\\h*(\\p{L}+)\\h*");
    private static final Pattern HUGE_EXPONENT = Pattern.compile("[eE][-+]?\\p{Nd}{3}");
    private static final Pattern BITS = Pattern.compile("[KMGTP]i?b");
    private static final Pattern SIZE = Pattern.compile("([kmgtp])(i?)(b?)");
    private static final Map<String, String> TIMES = Map.of(
            "msec", "ms", "msecs", "ms", "sec", "s", "secs", "s", "min", "m", "mins", "m", "hr", "h", "hrs", "h");
    /** In much of the world, such a point separates thousands. */
    private static final String GROUPED = "[-+]?[1-9][0-9]{0,2}\\.[0-9]{3}";

    private static final Pattern GROUPED_MILLIS =
            Pattern.compile(GROUPED + "\\h*(?i:ms|msecs?|millis?|milliseconds?)?");
    /** A number of single bytes. HOCON reads it like {@link Double#parseDouble}, which also accepts {@code 5d} and NaN. */
    private static final Pattern PLAIN_BYTES =
            Pattern.compile("([-+]?[.0-9]++(?:[eE][-+]?[0-9]++)?[dDfF]?|NaN)\\h*(?i:b|bytes?)?");

    private static final String KEY = "value";

    private Units() {}

    /** Reads a whole number, where HOCON would cut off a fraction; throws a {@link ConfigException} if the value is no number. */
    static BigDecimal whole(Config config, String key) {
        var unused = config.getDouble(key); // Refuses a value of another type.
        return whole(config.getString(key).strip(), config.getAnyRef(key)).orElseThrow(() -> notWhole(key));
    }

    private static Optional<BigDecimal> whole(String text, Object value) {
        // A YAML parser turns 20.000 into a Double, which does not keep the zeros.
        if (value instanceof Double number && number != 0 && Math.abs(number) < 1000) {
            return Optional.empty();
        }
        try {
            return Optional.of(text)
                    .filter(typed -> typed.length() <= LONGEST_TEXT && !typed.matches(GROUPED))
                    .map(BigDecimal::new)
                    .filter(number -> number.stripTrailingZeros().scale() <= 0);
        } catch (NumberFormatException | ArithmeticException e) {
            return Optional.empty();
        }
    }

    private static SettingException notWhole(String key) {
        return new SettingException(
                key, "this is not a whole number; write only its digits, because a point may also separate thousands");
    }

    /** Reads a duration; throws a {@link ConfigException} if the value is none. */
    static Duration time(Config config, String key) {
        if (GROUPED_MILLIS.matcher(TypedText.bare(config.getString(key))).matches()) {
            throw notWhole(key);
        }
        try {
            return config.getDuration(key);
        } catch (ConfigException.BadValue e) {
            return time(TypedText.bare(config.getString(key)))
                    .filter(time -> !time.isNegative() && time.compareTo(LONGEST_TIME) <= 0)
                    .orElseThrow(() -> e);
        }
    }

    private static Optional<Duration> time(String text) {
        if (text.length() > LONGEST_TEXT) {
            return Optional.empty();
        }
        try {
            return text.regionMatches(true, 0, "P", 0, 1) ? Optional.of(Duration.parse(text)) : sum(text);
        } catch (ConfigException | DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Adds the parts of a text such as {@code 1m 30s}. */
    private static Optional<Duration> sum(String text) {
        Duration sum = Duration.ZERO;
        int end = 0;
        Matcher amount = AMOUNT.matcher(text);
        while (amount.find() && !amount.group(2).equals("M")) {
            String unit = amount.group(2).toLowerCase(Locale.ROOT);
            sum = sum.plus(
                    setting(amount.group(1) + TIMES.getOrDefault(unit, unit)).getDuration(KEY));
            end = amount.end();
        }
        return end > 0 && end == text.length() ? Optional.of(sum) : Optional.empty();
    }

    /** Reads a size; throws a {@link ConfigException} if the value is none. */
    static long bytes(Config config, String key) {
        // HOCON would compute all digits of such a number before it checks the range.
        if (config.getValue(key).unwrapped() instanceof String text
                && (text.strip().length() > LONGEST_TEXT
                        || HUGE_EXPONENT.matcher(text).find())) {
            throw new ConfigException.BadValue(config.getValue(key).origin(), key, "this is not a size in bytes");
        }
        Matcher plain = PLAIN_BYTES.matcher(TypedText.bare(config.getString(key)));
        if (plain.matches() && whole(plain.group(1), config.getAnyRef(key)).isEmpty()) {
            throw notWhole(key);
        }
        try {
            return config.getBytes(key);
        } catch (ConfigException.BadValue e) {
            return bytes(TypedText.bare(config.getString(key))).orElseThrow(() -> e);
        }
    }

    private static Optional<Long> bytes(String text) {
        Matcher amount = AMOUNT.matcher(text);
        boolean hasUnit = amount.matches();
        if (hasUnit && BITS.matcher(amount.group(2)).matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(setting(hasUnit ? amount.group(1) + sizeUnit(amount.group(2)) : text)
                    .getBytes(KEY));
        } catch (ConfigException e) {
            return Optional.empty();
        }
    }

    /** Returns the unit in the letter case of HOCON. */
    private static String sizeUnit(String typed) {
        String unit = typed.toLowerCase(Locale.ROOT);
        Matcher parts = SIZE.matcher(unit);
        if (!parts.matches()) {
            return unit;
        }
        return unit.equals("kb")
                ? "kB"
                : parts.group(1).toUpperCase(Locale.ROOT)
                        + parts.group(2)
                        + parts.group(3).toUpperCase(Locale.ROOT);
    }

    private static Config setting(String text) {
        return ConfigValueFactory.fromAnyRef(text).atKey(KEY);
    }
}

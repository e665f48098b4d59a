package io.quorate.cli;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueFactory;
import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.plugin.SettingException;
import io.quorate.spi.plugin.Settings;
import java.time.Duration;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a duration on the command line. It has the units of a configuration file, but a plain number has that of its option. */
final class TypedDuration {
    private static final Pattern PLAIN = Pattern.compile("[-+]?([0-9]+\\.?[0-9]*|\\.[0-9]+)");
    private static final Duration LONGEST = Duration.ofNanos(Long.MAX_VALUE);
    private static final String KEY = "value";

    private TypedDuration() {}

    /** A plain number means seconds. */
    static final class Seconds implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            return parse(text, "s", "write seconds, or a number with a unit, such as 500ms, 30s, 5m or 1h30m");
        }
    }

    /** A plain number means days. */
    static final class Days implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            return parse(text, "d", "write days, or a number with a unit, such as 90d or 12h");
        }
    }

    private static Duration parse(String typed, String unit, String advice) {
        String text = typed.strip();
        try {
            return new Settings(
                            ConfigValueFactory.fromAnyRef(PLAIN.matcher(text).matches() ? text + unit : text)
                                    .atKey(KEY))
                    .time(KEY, LONGEST.negated(), LONGEST);
        } catch (ConfigException | SettingException | ArithmeticException e) {
            throw new TypeConversionException("'" + ForeignText.cut(typed) + "' is not a duration; " + advice);
        }
    }

    /** Returns a duration for a message, as one can type it. */
    static String text(Duration duration) {
        long millis = duration.toMillis();
        if (millis % 1000 != 0) {
            return millis + "ms";
        }
        return duration.toDays() > 0 && duration.equals(Duration.ofDays(duration.toDays()))
                ? duration.toDays() + "d"
                : duration.toSeconds() + "s";
    }
}

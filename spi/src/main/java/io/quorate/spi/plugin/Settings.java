package io.quorate.spi.plugin;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigOrigin;
import io.quorate.spi.support.HostPort;
import io.quorate.spi.support.Ticks;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * The settings in one section of a configuration file. Each method reads one value and checks it. It throws a
 * {@link SettingException} if the value is not valid, and a {@link com.typesafe.config.ConfigException} if the value is
 * missing or has the wrong type.
 *
 * @param config the section, merged with its {@code reference.conf}, for settings of other types
 */
public record Settings(Config config) {
    private static final List<String> SIZES = List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB");

    /**
     * Reads a size. Accepts the units of HOCON in any letter case, except those that look like bits, such as {@code Mb}.
     *
     * @param key the key within the section
     * @param min the smallest valid size
     * @param max the largest valid size
     * @return the number of bytes
     */
    public long bytes(String key, long min, long max) {
        return inRange(key, Units.bytes(config, key), min, max, Settings::size);
    }

    /**
     * Reads a whole number. Refuses a fraction, and {@code 20.000}, whose point may separate thousands.
     *
     * @param key the key within the section
     * @param min the smallest valid number
     * @param max the largest valid number
     * @return the number
     */
    public int count(String key, int min, int max) {
        return (int) number(key, min, max);
    }

    /**
     * Reads a whole number like {@link #count}, but one that can exceed the range of int.
     *
     * @param key the key within the section
     * @param min the smallest valid number
     * @param max the largest valid number
     * @return the number
     */
    public long number(String key, long min, long max) {
        return inRange(key, Units.whole(config, key), BigDecimal.valueOf(min), BigDecimal.valueOf(max), String::valueOf)
                .longValueExact();
    }

    /**
     * Reads a duration: as in HOCON, or such as {@code 10 sec}, {@code 1min}, {@code 1m30s} and {@code PT10S}.
     *
     * @param key the key within the section
     * @param min the shortest valid duration
     * @param max the longest valid duration
     * @return the duration
     */
    public Duration time(String key, Duration min, Duration max) {
        return inRange(key, Units.time(config, key), min, max, Settings::length);
    }

    /**
     * Reads a duration for a core.
     *
     * @param key the key within the section
     * @param min the shortest valid duration
     * @param max the longest valid duration
     * @return the number of {@linkplain Ticks ticks}, rounded up
     */
    public int ticks(String key, Duration min, Duration max) {
        return Ticks.ofMillis(time(key, min, max).toMillis());
    }

    /**
     * Tells if a value comes from a {@code reference.conf}. A value that the user has set does not, even if it equals the default.
     *
     * @param key the key within the section
     * @return false if the user has set the key
     */
    public boolean isDefault(String key) {
        ConfigOrigin origin = config.getValue(key).origin();
        // The values of a concatenated file have its URL only as their description.
        String source = origin.url() == null
                ? origin.withLineNumber(-1).description()
                : origin.url().getPath();
        return source.endsWith("/reference.conf");
    }

    /**
     * Reads the address of a node.
     *
     * @param key the key within the section
     * @return {@code host:port}, without spaces and quotes around it; the name is not looked up
     */
    public String address(String key) {
        return checked(key, HostPort::parse);
    }

    /**
     * Reads the address of a node, which may end with the number of a group, as in {@code host:port/7}.
     *
     * @param key the key within the section
     * @return the address; see {@link HostPort#ofNode}
     */
    public String nodeAddress(String key) {
        return checked(key, HostPort::ofNode);
    }

    private String checked(String key, Function<String, HostPort> parser) {
        String text = TypedText.bare(config.getString(key));
        try {
            var unused = parser.apply(text);
            return text;
        } catch (IllegalArgumentException e) {
            throw new SettingException(key, e.getMessage());
        }
    }

    /**
     * Reads the directory of a node's log. It has no default, because each node needs its own.
     *
     * <p>Spaces and quotes around the name are removed, and {@code ~/} is the home directory. A name with other signs of a
     * mistake is not valid, for instance with a control character or a variable that was not replaced. But if such a
     * directory exists under its literal name, it is returned, and a warning is logged. An absolute path that is not
     * from a file or a parsed text is always taken literally.
     *
     * @param key the key within the section
     * @return the directory, which may not exist yet
     */
    public Path directory(String key) {
        return DirectoryName.of(config, key);
    }

    private static <T extends Comparable<T>> T inRange(String key, T value, T min, T max, Function<T, String> text) {
        if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
            throw new SettingException(
                    key,
                    "this is " + text.apply(value) + ", but must be " + text.apply(min) + " to " + text.apply(max));
        }
        return value;
    }

    /** Returns a size in its largest whole unit, as in a configuration file. */
    private static String size(long bytes) {
        int unit = bytes == 0 ? 0 : Math.min(Long.numberOfTrailingZeros(bytes) / 10, SIZES.size() - 1);
        return (bytes >> (10 * unit)) + SIZES.get(unit);
    }

    /** Returns a duration as in a configuration file, for instance {@code 20ms}, {@code 1.5s} or {@code 2h}. */
    private static String length(Duration time) {
        long millis = time.toMillis();
        return millis < 1000 ? millis + "ms" : time.toString().substring(2).toLowerCase(Locale.ROOT);
    }
}

package io.quorate.internal.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import io.quorate.spi.plugin.SettingException;
import io.quorate.spi.plugin.Settings;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;

/** The type of a setting, derived from its default. */
enum ValueKind {
    /** No default: only the reader of the setting knows the type. */
    ANY(""),
    /** A section. */
    SECTION("is a value, but this is a section"),
    /** A list. */
    LIST("is not a list"),
    /** True or false. */
    FLAG("is neither true nor false"),
    /** A number; an integer if the default is one. The reader of the setting may also accept a duration or a size. */
    NUMBER("is not a whole number"),
    /** A time with its unit. */
    DURATION("is not a duration"),
    /** A size with its unit. */
    BYTES("is not a size in bytes"),
    /** A text. Any simple value is accepted. */
    TEXT("is not a text");

    private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

    private final String complaint;

    ValueKind(String complaint) {
        this.complaint = complaint;
    }

    /**
     * Returns the type of a default.
     *
     * @param standard the default
     * @return its type
     */
    static ValueKind of(ConfigValue standard) {
        return switch (standard.valueType()) {
            case NULL -> ANY;
            case OBJECT -> SECTION;
            case LIST -> LIST;
            case BOOLEAN -> FLAG;
            case NUMBER -> NUMBER;
            case STRING -> DURATION.fits(standard) ? DURATION : BYTES.fits(standard) ? BYTES : TEXT;
        };
    }

    private boolean fits(ConfigValue value) {
        return switch (this) {
            case SECTION -> value.valueType() == ConfigValueType.OBJECT;
            case LIST -> value.valueType() == ConfigValueType.LIST;
            case FLAG -> reads(value, Config::getBoolean);
            case NUMBER -> reads(value, Config::getDouble) || DURATION.fits(value) || BYTES.fits(value);
            case DURATION -> reads(value, Config::getDuration);
            case BYTES -> reads(value, ValueKind::size) && reads(value, Config::getBytes);
            default -> reads(value, Config::getString);
        };
    }

    private boolean fits(ConfigValue value, ConfigValue standard) {
        return value.valueType() != ConfigValueType.NULL
                && fits(value)
                && (this != NUMBER || !isWhole(standard) || reads(value, ValueKind::whole) || hasUnit(value));
    }

    /**
     * Returns a text in a spelling that HOCON reads as this type.
     *
     * @param text the user's text
     * @return the same text if HOCON reads it already, or if it is no value of this type
     */
    String usualSpelling(String text) {
        ConfigValue value = ConfigValueFactory.fromAnyRef(text);
        if (fits(value)) {
            return text;
        }
        try {
            String usual = switch (this) {
                case FLAG -> Spellings.word(text);
                case DURATION ->
                    new Settings(value.atKey("v"))
                                    .time("v", Duration.ZERO, FOREVER)
                                    .toNanos() + "ns";
                case BYTES -> size(value.atKey("v"), "v") + "B";
                default -> Spellings.bare(text);
            };
            return fits(ConfigValueFactory.fromAnyRef(usual)) ? usual : text;
        } catch (ConfigException | SettingException e) {
            return text;
        }
    }

    /** Reads a size in any spelling. Unlike HOCON, it refuses a number with millions of digits without computing it. */
    private static long size(Config config, String key) {
        return new Settings(config).bytes(key, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    private static long whole(Config config, String key) {
        return new Settings(config).number(key, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    /** True if a default is written as an integer. With a default of {@code 1.0}, a setting may have a fraction. */
    private static boolean isWhole(ConfigValue standard) {
        return !HoconMessages.typed(standard).contains(".");
    }

    private static boolean hasUnit(ConfigValue value) {
        return HoconMessages.typed(value).matches("(?s).*\\p{L}\\s*") && (DURATION.fits(value) || BYTES.fits(value));
    }

    /**
     * Describes the problem of a value.
     *
     * @param key the key of the value
     * @param value the user's value
     * @param standard the default
     * @return the problem and its solution; empty if the value is valid
     */
    Optional<String> complaint(String key, ConfigValue value, ConfigValue standard) {
        if (this == ANY || fits(value, standard)) {
            return Optional.empty();
        }
        boolean isHuge = this == NUMBER
                && reads(value, Config::getDouble)
                && Math.abs(value.atKey("v").getDouble("v")) >= 0x1p63;
        return Optional.of(
                value.valueType() == ConfigValueType.NULL
                        ? "this is null; leave it out to have the default" + example(standard, ", ")
                        : HoconMessages.shown(key, value) + " " + (isHuge ? "is out of range" : complaint)
                                + example(standard, "; write for instance "));
    }

    private static String example(ConfigValue standard, String before) {
        if (standard instanceof ConfigObject section) {
            return section.keySet().stream()
                    .sorted()
                    .findFirst()
                    .map(name -> before + "{ " + name + " = ... }")
                    .orElse("");
        }
        return before + (standard.unwrapped().equals("") ? "\"\"" : standard.unwrapped());
    }

    private static boolean reads(ConfigValue value, BiFunction<Config, String, Object> getter) {
        try {
            return getter.apply(value.atKey("v"), "v") != null;
        } catch (ConfigException | SettingException | IllegalArgumentException e) {
            return false;
        }
    }
}

package io.quorate.internal.config;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates the messages of the HOCON library into plain sentences. */
final class HoconMessages {
    private static final Pattern KEY =
            Pattern.compile("(?:Invalid value at|found for key|Configuration key) '([^']+)'|^(\\S+) has type");
    private static final Pattern WRONG_TYPE = Pattern.compile("has type .+ rather than (.+)");
    private static final Pattern BAD_VALUE = Pattern.compile("Invalid value at '[^']+': (.*)", Pattern.DOTALL);

    private static final Pattern UNRESOLVED =
            Pattern.compile("Could not resolve substitution to a value: (\\$\\{([^}]+)})");

    /** The library continues this message with both values, which may be whole sections with their secrets. */
    private static final String CONCATENATION = "Cannot concatenate object or list with a non-object-or-list";

    private static final Pattern NAMES_SECRET = Pattern.compile("(?i)" + Problems.SECRET_WORD);

    private HoconMessages() {}

    /**
     * Returns the message without the place, and without advice that does not apply here.
     *
     * @param e the exception
     * @return a sentence
     */
    static String of(ConfigException e) {
        String place = e.origin() == null ? "" : e.origin().description() + ": ";
        String text = e.getMessage().startsWith(place) ? e.getMessage().substring(place.length()) : e.getMessage();
        if (text.startsWith(CONCATENATION)) {
            return "a section or list is joined with a text here; look for a missing comma, line break or quote";
        }
        Matcher unresolved = UNRESOLVED.matcher(text);
        return unresolved.find()
                ? unresolved.group(1) + " has no value: set " + unresolved.group(2)
                        + " in this file, or as an environment variable"
                : text;
    }

    /** Describes why a configuration cannot be parsed or resolved, without quoting a secret. */
    static String ofFile(ConfigException e) {
        if (e instanceof ConfigException.IO || e instanceof ConfigException.WrongType) {
            return of(e);
        }
        if (e instanceof ConfigException.UnresolvedSubstitution) {
            return ConfigurationText.of(e.origin())
                            .map(text -> text.line(e.origin().lineNumber()))
                            .filter(NAMES_SECRET.asPredicate())
                            .isPresent()
                    ? "a reference in this line has no value; it is not shown, because the line looks like a secret"
                    : of(e);
        }
        // The parser's own message quotes the file, and no rule can tell which text is a password.
        String file = Optional.ofNullable(e.origin())
                .flatMap(ConfigurationText::fileOf)
                .orElse("application.conf");
        if (FileParser.syntax(file) == ConfigSyntax.JSON) {
            return "this is not valid JSON: look for a missing or extra colon, comma, quote or bracket in this line or above";
        }
        return "this is not valid HOCON"
                + (file.endsWith(".conf")
                        ? ""
                        : " (only the suffixes .json and .properties, in lower case, select another syntax)")
                + ": look for a missing or extra '=', comma, quote or bracket in this line or above. An address, and other"
                + " text with special characters, needs double quotes";
    }

    /**
     * Describes the problem of a value.
     *
     * @param key the key of the value
     * @param value the value
     * @param e the exception that reading the value threw
     * @return a sentence; contains the value unless it is secret
     */
    static String of(String key, ConfigValue value, ConfigException e) {
        String sentence = of(e);
        Matcher type = WRONG_TYPE.matcher(sentence);
        if (type.find()) {
            return shown(key, value) + " is not a " + noun(type.group(1));
        }
        Matcher bad = BAD_VALUE.matcher(sentence);
        return shown(key, value) + " cannot be used here"
                + (bad.find() && !Problems.isSecret(key) ? ": " + bad.group(1) : "");
    }

    /**
     * Returns the key that an exception is about.
     *
     * @param e the exception
     * @return the key as the caller passed it; empty if unknown
     */
    static String key(ConfigException e) {
        Matcher key = KEY.matcher(of(e));
        if (!key.find()) {
            return "";
        }
        return key.group(1) == null ? key.group(2) : key.group(1);
    }

    /**
     * Returns a value in quotes, unless it is secret.
     *
     * @param key the key of the value
     * @param value the value
     * @return the subject of a sentence
     */
    static String shown(String key, ConfigValue value) {
        boolean section = value.valueType() == ConfigValueType.OBJECT;
        if (section || value.valueType() == ConfigValueType.LIST) {
            return section ? "a section" : "a list";
        }
        return Problems.isSecret(key) ? "the value (not shown)" : "'" + typed(value) + "'";
    }

    /** Returns a value as its author wrote it, for instance {@code 20.000} instead of 20. */
    static String typed(ConfigValue value) {
        return value.valueType() == ConfigValueType.NUMBER
                ? value.atKey("v").getString("v")
                : String.valueOf(value.unwrapped());
    }

    private static String noun(String type) {
        return switch (type) {
            case "STRING" -> "text";
            case "NUMBER" -> "number";
            case "BOOLEAN" -> "truth value";
            case "OBJECT" -> "section";
            case "LIST" -> "list";
            default -> type;
        };
    }
}

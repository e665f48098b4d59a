package io.quorate.internal.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** Parses one configuration file and the files that it includes, within one limit for their size. */
final class FileParser {
    /** The size that a file counts at least, which limits the number of included files. */
    private static final int MIN_BYTES = 1024;

    /** Stays below the limit of the HOCON library, whose message would quote whole files. */
    private static final int MAX_DEPTH = 49;

    /** A properties file would silently take these characters as part of a key or a value. */
    private static final Pattern NOT_TEXT = Pattern.compile("[\\x00\\x1a]");

    /** Finds the line of a malformed escape, which {@link java.util.Properties} does not report. */
    private static final Pattern BAD_ESCAPE =
            Pattern.compile("^(?!\\s*+[#!])(?:[^\\\\]|\\\\[^u]|\\\\u\\p{XDigit}{4})*+\\\\u");

    private final Deque<Path> open = new ArrayDeque<>();
    private int bytesLeft = ConfigurationText.MAX_BYTES;

    /** Returns the unresolved content; throws a {@link ConfigException} that names the file. */
    Config parse(Path file) {
        try {
            ConfigurationText text = ConfigurationText.read(file);
            bytesLeft -= Math.max(text.bytes(), MIN_BYTES);
            if (bytesLeft < 0) {
                throw refusal(
                        file,
                        "the configuration is larger than 1 MiB, with all included files; is this the right file?");
            }
            Path place = file.toAbsolutePath().normalize();
            if (open.contains(place) || open.size() > MAX_DEPTH) {
                throw refusal(file, "this file includes itself, directly or through others; remove one include");
            }
            open.push(place);
            Config config = parse(file, text);
            open.pop();
            return config;
        } catch (AccessDeniedException e) {
            throw refusal(file, "this user has no permission to read the file");
        } catch (IOException e) {
            throw refusal(file, "the file cannot be read: " + e.getMessage());
        }
    }

    private Config parse(Path file, ConfigurationText text) {
        OptionalInt binary = text.linesWith(NOT_TEXT).findFirst();
        if (binary.isPresent()) {
            throw refusal(
                    file,
                    binary.getAsInt(),
                    "this line contains a zero byte or Ctrl-Z; save the file as plain text in UTF-8. UTF-16 and UTF-32"
                            + " need a byte order mark");
        }
        ConfigParseOptions options = ConfigParseOptions.defaults()
                .setSyntax(syntax(file.toString()))
                .setOriginDescription(file.toString())
                .setIncluder(new FileIncluder(file, this::parse));
        try {
            return ConfigFactory.parseString(text.text(), options);
        } catch (IllegalArgumentException e) {
            throw refusal(
                    file,
                    text.linesWith(BAD_ESCAPE).findFirst().orElse(-1),
                    "a \\u is not followed by four hexadecimal digits; write / or \\\\ in a path");
        }
    }

    /** Returns the syntax that the suffix of a file selects. */
    static ConfigSyntax syntax(String file) {
        if (file.endsWith(".json")) {
            return ConfigSyntax.JSON;
        }
        return file.endsWith(".properties") ? ConfigSyntax.PROPERTIES : ConfigSyntax.CONF;
    }

    private static ConfigException refusal(Path file, String text) {
        return refusal(file, -1, text);
    }

    private static ConfigException refusal(Path file, int line, String text) {
        return new ConfigException.IO(
                ConfigOriginFactory.newFile(file.toString()).withLineNumber(line), text);
    }
}

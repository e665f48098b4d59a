package io.quorate.spi.plugin;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigOrigin;
import io.quorate.spi.logging.GuardedLogger;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the directory that a setting means. Almost any text is a valid file name, so a typing mistake would otherwise start
 * a node with an empty log in a new directory. A directory that exists under the literal name is always used, because it
 * may contain a log. So is an absolute path from a program, which has computed it instead of typing it.
 */
final class DirectoryName {
    private static final GuardedLogger LOG = new GuardedLogger(Settings.class);

    /** A part of a name that was probably not meant literally. */
    private enum Oddity {
        CONTROL(
                "\\p{Cntrl}",
                "it contains a control character. A backslash begins an escape such as \\t or \\n; write / or \\\\"
                        + " between the parts of a path"),
        SPACE("^\\h|\\h$", "it begins or ends with a space; remove the space"),
        QUOTE(
                "^[" + TypedText.QUOTES + "]",
                "a quote is part of the name. Write straight double quotes in HOCON and JSON, and none in a properties"
                        + " file"),
        HOME("^~", "the ~ in it is not replaced by a home directory; write the full path"),
        VARIABLE(
                "\\$[{(]|(?:^|/)\\$[A-Za-z_]|%[A-Za-z_]{3,}+%",
                "a variable in it is not replaced. Only HOCON has variables, outside quotes: ${HOME}\"/data\""),
        WINDOWS(
                "^[A-Za-z]:|^\\.{1,2}\\\\",
                "it looks like a path of Windows, but is no full path on this machine. Write / between the parts of a"
                        + " path, because a properties file drops single backslashes"),
        URL("^file:", "it is a URL; write the path without file:"),
        LINE_END("\\h#|[;,]$", "a comment or a separator at the end of the line is part of the name; remove it"),
        ENCODING("\ufffd", "it contains bytes that are not UTF-8; save the file as UTF-8");

        private final String regex;
        private final String cause;

        Oddity(String regex, String cause) {
            this.regex = regex;
            this.cause = cause;
        }

        boolean isIn(String name) {
            return Pattern.compile(regex).matcher(name).find();
        }
    }

    private DirectoryName() {}

    /** Returns the directory; throws a {@link SettingException} if it is unclear which one is meant. */
    static Path of(Config config, String key) {
        if (!config.hasPath(key)) {
            return typed(key, "");
        }
        String text = config.getString(key);
        Optional<Path> computed = literal(text)
                .filter(path ->
                        path.isAbsolute() && !isInText(config.getValue(key).origin()));
        if (computed.isEmpty()) {
            return typed(key, text);
        }
        if (!exists(computed.get(), text)) {
            LOG.warn(
                    "{}: the new directory {} has its literal name, but {}",
                    key,
                    text,
                    oddities(text).get(0).cause);
        }
        return computed.get();
    }

    /** False for a value from a program or its environment. A value from a properties file has only a description. */
    private static boolean isInText(ConfigOrigin origin) {
        return origin.filename() != null || origin.lineNumber() > 0 || new File(origin.description()).isFile();
    }

    private static Path typed(String key, String text) {
        Optional<Path> literal = literal(text);
        if (literal.isPresent() && exists(literal.get(), text)) {
            oddities(text).stream()
                    .findFirst()
                    .ifPresent(oddity -> LOG.warn(
                            "{}: the directory {} is used under its literal name, because that exists, but {}. Stop the"
                                    + " node and move the directory before you correct the setting",
                            key,
                            literal.get().toAbsolutePath(),
                            oddity.cause));
            return literal.get();
        }
        String bare = TypedText.bare(text);
        if (bare.isEmpty()) {
            throw new SettingException(key, "there is no directory for the log; set one that no other node uses");
        }
        // A line break at the end is no space: it comes from a path such as "data\n".
        List<Oddity> oddities = Oddity.CONTROL.isIn(text.replaceFirst("\\t$", ""))
                ? List.of(Oddity.CONTROL)
                : oddities(isBelowHome(bare) ? "." + bare.substring(1) : bare);
        if (!oddities.isEmpty()) {
            throw new SettingException(
                    key,
                    "this is not the name of a directory: " + oddities.get(0).cause
                            + ". If the name is meant literally, create the directory first");
        }
        try {
            return isBelowHome(bare) ? Path.of(home(key), bare.substring(1)) : Path.of(bare);
        } catch (InvalidPathException e) {
            throw new SettingException(key, "this is not the name of a directory: " + e.getMessage());
        }
    }

    private static Optional<Path> literal(String text) {
        try {
            return text.isBlank() ? Optional.empty() : Optional.of(Path.of(text));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** True if the directory exists, or a directory above it that has all oddities of the name. */
    private static boolean exists(Path literal, String text) {
        List<Oddity> oddities = oddities(text);
        if (oddities.isEmpty() || Files.isDirectory(literal)) {
            return true;
        }
        Path parent = literal.getParent();
        while (parent != null && !Files.isDirectory(parent)) {
            parent = parent.getParent();
        }
        return parent != null && oddities(parent.toString()).containsAll(oddities);
    }

    private static List<Oddity> oddities(String name) {
        boolean windows = File.separatorChar == '\\'
                && (name.startsWith(".")
                        || literal(name).filter(Path::isAbsolute).isPresent());
        return Arrays.stream(Oddity.values())
                .filter(oddity -> oddity.isIn(name) && !(windows && oddity == Oddity.WINDOWS))
                .toList();
    }

    private static boolean isBelowHome(String name) {
        return name.equals("~") || name.startsWith("~/") || name.startsWith("~" + File.separator);
    }

    private static String home(String key) {
        String home = System.getProperty("user.home", "");
        if (literal(home).filter(Path::isAbsolute).isEmpty()) {
            throw new SettingException(key, "this user has no home directory for the ~; write the full path");
        }
        return home;
    }
}

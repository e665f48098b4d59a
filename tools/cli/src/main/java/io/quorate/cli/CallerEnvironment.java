package io.quorate.cli;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/**
 * Undoes what a launcher has done to the environment. Any shell sets variables such as {@code PWD} and {@code SHLVL}, and some
 * drop exported functions and names such as {@code a.b}. On Linux, a launcher therefore passes the environment with which it
 * was started: the bytes of {@code /proc/PID/environ} in hexadecimal, through an open file.
 */
final class CallerEnvironment {
    /** Names the open file. Private to the launchers. */
    private static final String PROPERTY = "callerEnvironment";

    private CallerEnvironment() {}

    /** Changes only the variables that differ, because Java keeps the bytes of the others in any locale. */
    static void restore(Map<String, String> environment) {
        Map<String, String> original = read();
        if (!original.isEmpty()) {
            environment.keySet().removeIf(name -> !original.containsKey(name));
            environment.forEach(original::remove);
            environment.putAll(original);
        }
    }

    /** Returns nothing if no launcher has passed the environment. */
    private static Map<String, String> read() {
        Map<String, String> variables = new HashMap<>();
        for (String entry : text().split("\0", -1)) {
            int end = entry.indexOf('=');
            if (end > 0) {
                variables.putIfAbsent(entry.substring(0, end), entry.substring(end + 1));
            }
        }
        return variables;
    }

    private static String text() {
        String file = System.getProperty(PROPERTY);
        try {
            String digits = file == null ? "" : Files.readString(Path.of(file), StandardCharsets.US_ASCII);
            return new String(HexFormat.of().parseHex(digits.replaceAll("\\s", "")), charset());
        } catch (IOException | IllegalArgumentException e) {
            return "";
        }
    }

    /** Returns the charset in which this version of Java reads the environment. */
    private static Charset charset() {
        String property = Runtime.version().feature() < 18 ? "file.encoding" : "sun.jnu.encoding";
        return Charset.forName(System.getProperty(property, "UTF-8"));
    }
}

package io.quorate.spi.logging;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes text from the network or from a file safe for a log line, an error message, a terminal or a shell. */
public final class ForeignText {
    private static final int MAX_LENGTH = 200;

    /** Matches line breaks, escape codes, and characters that change the direction of writing. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    private static final Pattern PLAIN_WORD = Pattern.compile("[A-Za-z0-9_.,:/@+-]+");

    private ForeignText() {}

    /**
     * Shortens a text and replaces characters that could forge a log line.
     *
     * @param foreign text from another machine
     * @return at most 200 printable characters and an ellipsis, on one line
     */
    public static String cut(String foreign) {
        return foreign.length() > MAX_LENGTH ? line(foreign.substring(0, MAX_LENGTH)) + "..." : line(foreign);
    }

    /**
     * Replaces characters that could forge a log line. The length does not change.
     *
     * @param foreign text from another machine, of bounded length
     * @return one line of printable characters; a question mark replaces every other character
     */
    public static String line(String foreign) {
        return UNPRINTABLE.matcher(foreign).replaceAll("?");
    }

    /**
     * Quotes a text as one argument of a suggested shell command.
     *
     * @param foreign a path, an address or a name
     * @return one line of printable characters from which a POSIX shell reads exactly this text; the text itself if it
     *     needs no quotes. Unprintable characters take the form {@code $'\012'}, which bash and zsh understand
     */
    public static String shellWord(String foreign) {
        if (PLAIN_WORD.matcher(foreign).matches()) {
            return foreign;
        }
        String quoted = "'" + foreign.replace("'", "'\\''") + "'";
        return UNPRINTABLE.matcher(quoted).replaceAll(found -> Matcher.quoteReplacement(escaped(found.group())));
    }

    private static String escaped(String unprintable) {
        StringBuilder escapes = new StringBuilder("'$'");
        for (byte one : unprintable.getBytes(StandardCharsets.UTF_8)) {
            escapes.append(String.format(Locale.ROOT, "\\%03o", one));
        }
        return escapes + "''";
    }
}

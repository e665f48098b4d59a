package io.quorate.examples.kv.redis;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a typed line into words. Words may be {@code 'quoted'} or {@code "quoted with \n and \x41"}. */
final class InlineWords {
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:x([0-9a-fA-F]{2})|(.))");

    private InlineWords() {}

    /**
     * Splits a line into words.
     *
     * @param line the line without its line break, with one character for each byte
     * @return the words; may be empty
     * @throws ProtocolException if a quote is not closed or is not followed by a space
     */
    static List<byte[]> split(String line) {
        String text = line + " ";
        List<byte[]> words = new ArrayList<>();
        for (int at = 0; at < text.length(); at++) {
            int end = end(text, at);
            if (end >= text.length() || text.charAt(end) > ' ') {
                throw new ProtocolException("unbalanced quotes in request");
            }
            if (end > at) {
                words.add(word(text.substring(at, end)).getBytes(StandardCharsets.ISO_8859_1));
            }
            at = end;
        }
        return words;
    }

    /** Returns the position after the word that begins at the given position. */
    private static int end(String text, int start) {
        char quote = text.charAt(start);
        int at = start;
        if (quote == '"' || quote == '\'') {
            for (at++; at < text.length() && text.charAt(at) != quote; at++) {
                at += text.charAt(at) == '\\' ? 1 : 0;
            }
            return at + 1;
        }
        while (text.charAt(at) > ' ') {
            at++;
        }
        return at;
    }

    private static String word(String text) {
        return switch (text.charAt(0)) {
            case '\'' -> text.substring(1, text.length() - 1);
            case '"' -> ESCAPE.matcher(text.substring(1, text.length() - 1)).replaceAll(InlineWords::meant);
            default -> text;
        };
    }

    private static String meant(MatchResult escape) {
        if (escape.group(1) != null) {
            return Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16)));
        }
        int known = "nrtb".indexOf(escape.group(2));
        return Matcher.quoteReplacement(known < 0 ? escape.group(2) : "\n\r\t\b".substring(known, known + 1));
    }
}

package io.quorate.internal.shape;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Compares the types of elements, such as {@code TreeMap#sorted-map<String, Account#20>}. */
final class TypeText {
    /** The numbers in each list have the same encoding, so each one reads those before it. */
    private static final List<List<String>> WIDER =
            List.of(List.of("byte", "short", "int", "long"), List.of("Byte", "Short", "Integer", "Long"));

    private static final Pattern WORDS = Pattern.compile("(?<=[<>, \\]])|(?=[<>, \\[])");
    private static final Pattern MEANING = Pattern.compile("#[^<>, \\[]*+");

    private TypeText() {}

    /** True if one type reads all values of another one as the same values. No value of {@code Void} is ever stored. */
    static boolean reads(String reader, String writer) {
        if (reader.equals(writer) || writer.equals("Void")) {
            return true;
        }
        String[] own = WORDS.split(reader, -1);
        String[] other = WORDS.split(writer, -1);
        return own.length == other.length
                && IntStream.range(0, own.length).allMatch(i -> readsWord(meaning(own[i]), meaning(other[i])));
    }

    /** True for a list, a queue or a stack. */
    static boolean isSequence(String type) {
        return List.of("#list", "#stack").contains(meaning(WORDS.split(type, 2)[0]));
    }

    private static String meaning(String word) {
        return word.substring(Math.max(0, word.indexOf('#')));
    }

    private static boolean readsWord(String reader, String writer) {
        return reader.equals(writer)
                || WIDER.stream().anyMatch(all -> all.contains(writer) && all.indexOf(reader) > all.indexOf(writer));
    }

    /** Describes a change in the words of the source code, and with the numbers if these words are equal. */
    static String change(String before, String now) {
        boolean isPlain = !label(before).equals(label(now));
        return "from " + (isPlain ? label(before) : before) + " to " + (isPlain ? label(now) : now);
    }

    private static String label(String type) {
        return MEANING.matcher(type).replaceAll("");
    }
}

package io.quorate.cli;

import java.util.List;
import java.util.regex.Pattern;

/** Reads a list of names or addresses on the command line. */
final class TypedList {
    private static final Pattern SEPARATOR = Pattern.compile("[,\\s\\h]");

    private TypedList() {}

    /** Splits at commas and blanks, and leaves out empty items, such as that after a final comma. */
    static List<String> items(List<String> typed) {
        return typed.stream()
                .flatMap(SEPARATOR::splitAsStream)
                .filter(item -> !item.isEmpty())
                .toList();
    }
}

package io.quorate.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The words that directly follow the value of an option. The shell ends a value at a space, so they may be meant as items of its list. */
record LooseWords(OptionSpec option, String value, List<String> words) {
    /**
     * Finds such words after the options of one command.
     *
     * @param candidates the arguments that could belong to a list; any other one ends the words
     */
    static List<LooseWords> in(List<String> args, CommandSpec command, List<String> candidates) {
        List<String> own = Main.own(args);
        List<LooseWords> found = new ArrayList<>();
        for (int i = 0; i < own.size(); i++) {
            String[] parts = own.get(i).split("=", 2);
            OptionSpec option = command.optionsMap().get(parts[0]);
            List<String> words = own.stream()
                    .skip(parts.length == 2 ? i + 1L : i + 2L)
                    .takeWhile(word -> candidates.contains(word) && !word.startsWith("-"))
                    .toList();
            if (option != null && option.arity().max() > 0 && !words.isEmpty()) {
                found.add(new LooseWords(option, parts.length == 2 ? parts[1] : own.get(i + 1), words));
            }
        }
        return found;
    }

    boolean followList() {
        return !option.splitRegex().isEmpty();
    }

    boolean areJoinedByComma() {
        return value.stripTrailing().endsWith(",") || words.get(0).startsWith(",");
    }

    /** Returns the option with the words as further items. */
    String asList() {
        return option.longestName() + " "
                + String.join(
                        ",",
                        TypedList.items(
                                Stream.concat(Stream.of(value), words.stream()).toList()));
    }
}

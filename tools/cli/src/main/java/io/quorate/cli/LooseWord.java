package io.quorate.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * A word that directly follows the value of an option. The shell ends a value at a space, so the word may be meant as the next item of a
 * list.
 *
 * @param index the position of the word among the arguments
 */
record LooseWord(OptionSpec option, String value, String word, int index) {
    /** Finds such words after the options of one command. */
    static List<LooseWord> in(List<String> args, CommandSpec command) {
        List<String> own = Main.own(args);
        List<LooseWord> found = new ArrayList<>();
        for (int i = 0; i < own.size(); i++) {
            String[] parts = own.get(i).split("=", 2);
            OptionSpec option = command.optionsMap().get(parts[0]);
            int next = parts.length == 2 ? i + 1 : i + 2;
            if (option != null
                    && option.arity().max() > 0
                    && next < own.size()
                    && !own.get(next).startsWith("-")) {
                found.add(new LooseWord(option, parts.length == 2 ? parts[1] : own.get(i + 1), own.get(next), next));
            }
        }
        return found;
    }

    /** Returns the end of a refusal, if an argument that the command does not expect may belong to a list. */
    static Optional<String> advice(String unexpected, List<String> args, CommandSpec command) {
        return in(args, command).stream()
                .filter(loose -> loose.word.equals(unexpected) && (loose.isJoinedByComma() || loose.followsList()))
                .map(loose -> "; write a list with commas and without spaces: " + loose.asList())
                .findFirst();
    }

    boolean followsList() {
        return !option.splitRegex().isEmpty();
    }

    boolean isJoinedByComma() {
        return value.stripTrailing().endsWith(",") || word.startsWith(",");
    }

    /** Takes this word as an item of the list, and returns the one after it. */
    LooseWord continuedWith(String next) {
        return new LooseWord(option, value + "," + word + ",", next, index + 1);
    }

    /** Returns the option with this word as a further item. */
    String asList() {
        return option.longestName() + " " + String.join(",", TypedList.items(List.of(value, word)));
    }
}

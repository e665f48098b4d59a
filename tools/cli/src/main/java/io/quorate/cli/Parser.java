package io.quorate.cli;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/** A parser for which a repeated flag stays on. Picocli would refuse it, or switch an inherited one off again. */
final class Parser extends CommandLine {
    Parser(Object command) {
        super(command);
    }

    @Override
    public ParseResult parseArgs(String... args) {
        List<String> all = List.of(args);
        List<String> own = Main.own(all);
        List<String> kept = new ArrayList<>();
        Set<ArgSpec> flags = new HashSet<>();
        CommandLine command = this;
        for (String word : own) {
            command = command.getSubcommands().getOrDefault(word, command);
            OptionSpec option = command.getCommandSpec().optionsMap().get(word.replaceFirst("(?i)=true$", ""));
            if (!isFlag(option) || flags.add(option.inherited() ? option.root() : option)) {
                kept.add(word);
            }
        }
        kept.addAll(all.subList(own.size(), all.size()));
        return super.parseArgs(kept.toArray(String[]::new));
    }

    /** The command of another module may count its flags, as in {@code -v -v}. */
    private static boolean isFlag(OptionSpec option) {
        return option != null && option.arity().max() == 0 && !option.isMultiValue();
    }
}

package io.quorate.system.compatibility.programs;

import io.quorate.api.Change;
import io.quorate.api.EntryKind;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.Role;
import io.quorate.benchmarks.run.BenchCommand;
import io.quorate.cli.Main;
import io.quorate.examples.cli.AllCommands;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ScopeType;

/** Lists the commands of {@code ./quorate} with their arguments, and the fixed words of their JSON. */
final class CommandItems {
    private final Set<String> items = new TreeSet<>();

    private CommandItems() {}

    static Set<String> collect() throws ReflectiveOperationException {
        CommandItems commands = new CommandItems();
        commands.add("quorate", AllCommands.commandLine());
        commands.add("quorate bench", new CommandLine(BenchCommand.class));
        Main.commandLine().getSubcommands().keySet().forEach(name -> commands.items.add("cli has " + name));
        commands.addWords();
        return commands.items;
    }

    private void add(String name, CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        if (spec.usageMessage().hidden()) {
            return;
        }
        // Shows the name of an environment variable in a default, instead of its value.
        spec.interpolateVariables(false);
        // One item for all that is required, so that a new required argument does not pass as an addition.
        List<String> required = spec.args().stream()
                .filter(ArgSpec::required)
                .map(CommandItems::name)
                .sorted()
                .toList();
        items.add("command " + name + (required.isEmpty() ? "" : " requires " + String.join(", ", required)));
        for (OptionSpec option : spec.options()) {
            String scope = option.scopeType() == ScopeType.INHERIT ? " (also in subcommands)" : "";
            for (String flag : option.inherited() ? new String[0] : option.names()) {
                items.add("argument " + name + " " + flag + values(option) + scope);
            }
        }
        spec.positionalParameters()
                .forEach(parameter -> items.add("argument " + name + " " + name(parameter) + values(parameter)));
        command.getSubcommands().forEach((word, subcommand) -> add(name + " " + word, subcommand));
    }

    private static String name(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? option.longestName()
                : "#" + ((PositionalParamSpec) argument).index();
    }

    private static String values(ArgSpec argument) {
        if (argument.arity().max() == 0) {
            return "";
        }
        String usual = argument.defaultValue();
        // The list names no paths in a build directory.
        boolean fixed = usual != null && !usual.contains("/target/");
        return (argument.isMultiValue() ? " takes values" : " takes a value")
                + (argument.splitRegex().isEmpty() ? "" : " split at '" + argument.splitRegex() + "'")
                + (fixed ? ", default " + usual : "");
    }

    /** Asks the tables of the command line itself, because no short run produces every state and every result. */
    private void addWords() throws ReflectiveOperationException {
        Method word = Class.forName("io.quorate.cli.Answer").getDeclaredMethod("word", Enum.class);
        word.setAccessible(true);
        for (Class<?> type :
                List.of(ReplicaStatus.Health.State.class, Role.class, Change.Progress.Step.class, EntryKind.class)) {
            for (Object constant : type.getEnumConstants()) {
                items.add("word " + type.getSimpleName() + " " + word.invoke(null, constant));
            }
        }
        Class<?> outcomes = Class.forName("io.quorate.cli.Answer$Outcome");
        Field exitCode = outcomes.getDeclaredField("exitCode");
        exitCode.setAccessible(true);
        for (Object outcome : outcomes.getEnumConstants()) {
            items.add("result " + word.invoke(null, outcome) + " exits with " + exitCode.get(outcome));
        }
    }
}

package io.quorate.system.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.run.BenchCommand;
import io.quorate.cli.ExitCode;
import io.quorate.cli.Main;
import io.quorate.examples.cli.AllCommands;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Walks through every command and option of {@code ./quorate}, and makes the slips that operators make. */
@Tag("slow")
class EveryOptionTest {
    @TempDir
    private Path directory;

    /** A parser remembers the value that a flag had at its first use, so options of different names do not share one. */
    private final Map<List<Object>, CommandLine> parsers = new HashMap<>();

    /** An option of a command. The path has the names of the command and its parents, without the program. */
    private record Place(Supplier<CommandLine> program, List<String> path, OptionSpec option) {
        String name() {
            return option.longestName();
        }

        @Override
        public String toString() {
            return String.join(" ", path) + " " + name();
        }
    }

    private static List<Place> places(Predicate<OptionSpec> isWanted) {
        Supplier<CommandLine> examples = AllCommands::commandLine;
        Supplier<CommandLine> benchmarks = () -> Main.commandLine(BenchCommand.class);
        return Stream.concat(
                        below(examples, List.of(), examples.get()),
                        below(
                                benchmarks,
                                List.of("bench"),
                                benchmarks.get().getSubcommands().get("bench")))
                .filter(place -> isWanted.test(place.option))
                .toList();
    }

    private static Stream<Place> below(Supplier<CommandLine> program, List<String> path, CommandLine command) {
        return Stream.concat(
                command.getCommandSpec().options().stream().map(option -> new Place(program, path, option)),
                command.getSubcommands().entrySet().stream()
                        .flatMap(sub -> below(program, join(path, List.of(sub.getKey())), sub.getValue())));
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** Returns a value that the argument's converter accepts. */
    private String sample(ArgSpec argument, int number) {
        Class<?> type = argument.auxiliaryTypes()[0];
        if (type.isEnum()) {
            return ((Enum<?>) type.getEnumConstants()[number - 1]).name();
        } else if (type == Path.class) {
            return directory.resolve("file" + number).toString();
        } else if (type == Duration.class) {
            return number + "ms";
        }
        return type == String.class ? "name" + number : Integer.toString(number);
    }

    /** Returns a complete command line, except for the option. */
    private List<String> complete(Place place) {
        CommandSpec command = place.option.command();
        List<String> words = new ArrayList<>(place.path);
        command.options().stream()
                .filter(other -> other.required() && !other.equals(place.option))
                .forEach(other -> words.addAll(List.of(other.longestName(), sample(other, 1))));
        command.positionalParameters().forEach(parameter -> words.add(sample(parameter, 7)));
        return words;
    }

    private CommandLine parser(Place place) {
        return parsers.computeIfAbsent(List.of(place.program, place.name()), any -> place.program.get());
    }

    private ParseResult parse(Place place, List<String> words) {
        ParseResult result = parser(place).parseArgs(words.toArray(String[]::new));
        while (result.hasSubcommand()) {
            result = result.subcommand();
        }
        return result;
    }

    @TestFactory
    Stream<DynamicTest> aRepeatedFlagStaysOn() {
        List<Place> flags = places(option -> option.arity().max() == 0);
        assertThat(flags)
                .map(Place::toString)
                .contains("admin reconfigure --dry-run", "recover --yes", "bench --quick");
        return flags.stream().map(flag -> DynamicTest.dynamicTest(flag.toString(), () -> repeat(flag)));
    }

    private void repeat(Place flag) {
        int depth = flag.path.size();
        int highest = flag.option.inherited() ? depth(flag.option.root().command()) : depth;
        for (int first = highest; first <= depth; first++) {
            List<String> words = new ArrayList<>(join(complete(flag), List.of(flag.name())));
            words.add(first, flag.option.shortestName());
            Boolean value =
                    parse(flag, words).commandSpec().findOption(flag.name()).getValue();
            assertThat(value).as("%s", words).isTrue();
        }
    }

    private static int depth(CommandSpec command) {
        return command.parent() == null ? 0 : 1 + depth(command.parent());
    }

    @TestFactory
    Stream<DynamicTest> aListWithStraySeparatorsIsReadWholeOrRefused() {
        List<Place> lists = places(option -> !option.splitRegex().isEmpty());
        assertThat(lists).map(Place::toString).contains("certs --client", "admin reconfigure --add", "lock --connect");
        return lists.stream().map(list -> DynamicTest.dynamicTest(list.toString(), () -> mistype(list)));
    }

    private void mistype(Place list) {
        String one = sample(list.option, 1);
        String two = sample(list.option, 2);
        List<Object> clean =
                meaning(list, List.of(list.name(), one + "," + two)).orElseThrow();
        assertThat(meaning(list, List.of(list.name(), one + "," + two + ","))).contains(clean);
        for (String typed : List.of(" %s, %s", " %s %s", " %s ,%s", " %s , %s", " %s, %s,", "=%s, %s", "=%s %s")) {
            List<String> words = List.of((list.name() + String.format(Locale.ROOT, typed, one, two)).split(" "));
            if (!meaning(list, words).equals(Optional.of(clean))) {
                assertIsRefused(list, words);
            }
        }
    }

    /** Returns the items of the list and the positional arguments; empty if the parser refuses them. */
    private Optional<List<Object>> meaning(Place list, List<String> typed) {
        try {
            ParseResult result = parse(list, join(complete(list), typed));
            return Optional.of(List.of(
                    result.matchedOption(list.name()).stringValues(),
                    result.matchedPositionals().stream()
                            .map(ArgSpec::stringValues)
                            .toList()));
        } catch (ParameterException e) {
            return Optional.empty();
        }
    }

    private void assertIsRefused(Place list, List<String> typed) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int exitCode = parser(list)
                .setOut(writer)
                .setErr(writer)
                .execute(join(complete(list), typed).toArray(String[]::new));

        assertThat(exitCode).as("%s: %s", typed, output).isEqualTo(ExitCode.UNUSABLE);
        assertThat(output.toString()).contains("with commas and without spaces", list.name());
        assertThat(directory).isEmptyDirectory();
    }
}

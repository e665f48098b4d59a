package io.quorate.cli;

import io.quorate.Quorate;
import io.quorate.api.ConfigurationException;
import io.quorate.api.Problem;
import io.quorate.cli.Answer.Outcome;
import io.quorate.internal.config.EmptyVariables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "config", description = "Checks the configuration file of a node.", synopsisSubcommandLabel = "COMMAND")
final class ConfigCommand extends CommandGroup {
    @Command(
            name = "check",
            description = {
                "Shows all problems of a file at once, and settings that are dangerous in production.",
                "",
                "Reads only the section quorate. References such as $${HOSTNAME} need the same environment variables as"
                        + " the node.",
                ""
            },
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {"0:a node can use the file; there may be warnings", "2:a node would refuse the file"})
    int check(
            @Parameters(paramLabel = "FILE", description = "The configuration file of one node.") Path file,
            @Option(names = "--json", description = "Prints one JSON object.") boolean json) {
        return new AnswerPrinter(line(), json).print(answer(file));
    }

    private Answer answer(Path file) {
        try {
            List<Problem> risks = new ArrayList<>(Main.builder(line()).risks(Quorate.read(file)));
            risks.addAll(EmptyVariables.in(file));
            String text = risks.stream()
                    .map(risk -> "warning: " + risk + "\n")
                    .collect(Collectors.joining("", "", "good: " + file + "\n"));
            return new Answer(Outcome.DONE, false, text, Map.of("warnings", values(risks)));
        } catch (ConfigurationException e) {
            return new Answer(
                    Outcome.UNUSABLE,
                    true,
                    "quorate: " + e.getMessage() + "\n",
                    Map.of("reason", e.getMessage(), "problems", values(e.problems())));
        }
    }

    private static List<?> values(List<Problem> problems) {
        return problems.stream()
                .map(problem -> {
                    Map<String, String> values = new LinkedHashMap<>();
                    values.put("key", problem.key());
                    values.put("text", problem.text());
                    problem.where().ifPresent(place -> values.put("where", place));
                    return values;
                })
                .toList();
    }
}

package io.quorate.cli;

import io.quorate.cli.Answer.Outcome;
import io.quorate.internal.config.NodeModules;
import io.quorate.internal.config.Plugins;
import io.quorate.spi.plugin.Plugin;
import java.security.CodeSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(name = "modules", description = "Lists the modules that a configuration file can name.")
final class ModulesCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--json", description = "Prints one JSON object.")
    private boolean json;

    @Override
    public Integer call() {
        Plugins found = new NodeModules(Main.builder(spec.commandLine())).plugins();
        List<Plugin> plugins = Stream.of(Plugin.Role.values())
                .flatMap(role -> found.of(role).stream())
                .toList();
        TextTable table = new TextTable("role", "name", "version", "settings", "from");
        plugins.forEach(plugin ->
                table.row(plugin.role().key(), plugin.name(), version(plugin), settings(plugin), source(plugin)));
        List<?> values = plugins.stream()
                .map(plugin -> Map.of(
                        "role",
                        plugin.role().key(),
                        "name",
                        plugin.name(),
                        "version",
                        version(plugin),
                        "settings",
                        settings(plugin),
                        "from",
                        source(plugin)))
                .toList();
        String text = table
                + found.unusable().stream()
                        .map(reason -> "cannot be used: " + reason + "\n")
                        .collect(Collectors.joining());
        return new AnswerPrinter(spec.commandLine(), json)
                .print(new Answer(Outcome.DONE, false, text, Map.of("modules", values, "unusable", found.unusable())));
    }

    /** Only the manifest of a jar has a version. */
    private static String version(Plugin plugin) {
        return Objects.requireNonNullElse(plugin.getClass().getPackage().getImplementationVersion(), "unknown");
    }

    private static String settings(Plugin plugin) {
        return "quorate." + plugin.section();
    }

    /** The class loader of an application need not tell where it has found a class. */
    private static String source(Plugin plugin) {
        return Optional.ofNullable(plugin.getClass().getProtectionDomain().getCodeSource())
                .map(CodeSource::getLocation)
                .map(location -> Stream.of(location.getPath().split("/", -1))
                        .filter(name -> !name.isEmpty())
                        .toList())
                .filter(names -> !names.isEmpty())
                .map(ModulesCommand::shortName)
                .orElse("unknown");
    }

    /** Takes the parts of a URL, because its path is no valid {@code Path} on Windows. */
    private static String shortName(List<String> names) {
        int count = names.size();
        boolean isModule = count > 2 && names.subList(count - 2, count).equals(List.of("target", "classes"));
        return names.get(isModule ? count - 3 : count - 1);
    }
}

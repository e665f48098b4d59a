package io.quorate.system.compatibility.programs;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import io.quorate.api.ConfigurationException;
import io.quorate.api.Problem;
import io.quorate.examples.kv.KvNode;
import io.quorate.examples.kv.KvStore;
import io.quorate.system.Pom;
import io.quorate.system.Repository;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the settings with their defaults, the system properties and the environment variables. */
final class SettingItems {
    /** Properties without a dot only pass arguments to a child process. */
    private static final Pattern PROPERTY = Pattern.compile(
            "(?:(?:(?:System|environment)\\.getProperty|Integer\\.getInteger|Long\\.getLong|Boolean\\.getBoolean)\\(\\s*\"|\\$\\{)"
                    + "(?!java\\.|os\\.|user\\.|project\\.)([a-z]+\\.[a-z.-]+)");

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([A-Z_]+):[-+]");
    private static final Pattern VARIABLE_IN_JAVA = Pattern.compile("\"(QUORATE_[A-Z_]+)\"");

    private final Set<String> items = new TreeSet<>();

    private SettingItems() {}

    static Set<String> collect(Path directory) throws IOException {
        SettingItems settings = new SettingItems();
        settings.addDefaults();
        settings.addKv(directory);
        settings.addMatches("variable", VARIABLE, Repository.ROOT.resolve("quorate"));
        for (Pom module : Build.publishedModules()) {
            settings.addMatches("property", PROPERTY, module.directory().resolve("src/main"));
            settings.addMatches("variable", VARIABLE, module.directory().resolve("src/main/archive"));
            settings.addMatches("variable", VARIABLE_IN_JAVA, module.directory().resolve("src/main/java"));
        }
        return settings.items;
    }

    private void addDefaults() throws IOException {
        for (URL file : Collections.list(getClass().getClassLoader().getResources("reference.conf"))) {
            Config defaults = ConfigFactory.parseURL(file);
            if (!file.getPath().contains("/test-classes/") && defaults.hasPath("quorate")) {
                add("quorate", defaults.resolve().getObject("quorate"));
            }
        }
    }

    private void add(String key, ConfigValue value) {
        if (value instanceof ConfigObject section && !section.isEmpty()) {
            section.forEach((name, inner) -> add(key + "." + name, inner));
        } else {
            // "450 ms" and "450ms" are the same default.
            items.add("setting " + key + " = "
                    + value.render(ConfigRenderOptions.concise()).replaceAll("(?<=\\d) ", ""));
        }
    }

    /** The store has no defaults. It reads a setting of its example file if it refuses a wrong value for it. */
    private void addKv(Path directory) throws IOException {
        Config example = ConfigFactory.parseFile(
                Repository.ROOT.resolve("examples/conf/n1.conf").toFile());
        String wrong = example.withOnlyPath("kv").entrySet().stream()
                .map(setting -> setting.getKey() + " = wrong\n")
                .collect(Collectors.joining());
        try {
            KvNode.start(Files.writeString(directory.resolve("kv.conf"), wrong), System.out, KvStore.MACHINE)
                    .close();
        } catch (ConfigurationException e) {
            e.problems().stream()
                    .map(Problem::key)
                    .filter(key -> key.startsWith("kv."))
                    .forEach(key -> items.add("setting " + key));
        }
    }

    private void addMatches(String kind, Pattern name, Path root) throws IOException {
        for (Path file : files(root)) {
            name.matcher(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
                    .results()
                    .forEach(match -> items.add(kind + " " + match.group(1)));
        }
    }

    private static List<Path> files(Path root) throws IOException {
        if (!Files.exists(root)) {
            return List.of();
        }
        try (Stream<Path> paths = Files.walk(root)) {
            return paths.filter(Files::isRegularFile).toList();
        }
    }
}

package io.quorate.system.compatibility.behaviour;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.Pom;
import io.quorate.system.Repository;
import io.quorate.system.compatibility.Baseline;
import io.quorate.system.compatibility.Tool;
import io.quorate.system.compatibility.programs.PublishedTypes;
import io.quorate.testkit.internal.platform.Child;
import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A module of a release, unpacked from the git history, whose tests can run on the present build. */
final class ReleasedModule {
    /** As in a build of the release, with few seeds: the present tests do the searching. */
    private static final List<String> OPTIONS = List.of(
            "-ea",
            "-Xmx1g",
            "--enable-native-access=ALL-UNNAMED",
            "-Djava.awt.headless=true",
            "-Dquorate.log=WARN",
            "-Dscenario.max-seeds=1",
            "-Dcontract.seeds=3",
            "-Djunit.jupiter.execution.timeout.default=4m",
            "-Djunit.jupiter.execution.timeout.thread.mode.default=SEPARATE_THREAD",
            "-Djunit.jupiter.execution.parallel.enabled=true",
            "-Djunit.jupiter.execution.parallel.mode.classes.default=concurrent",
            "-Djunit.jupiter.execution.parallel.config.executor-service=WORKER_THREAD_POOL");

    private static final String STATE_WARNING = "#a-state-that-snapshots-do-not-restore";

    private final Baseline release;
    private final Path root;
    private final Path directory;

    /** Unpacks the release into an empty directory, and finds a module by its short name, such as {@code api}. */
    ReleasedModule(Baseline release, String name, Path root) throws IOException {
        this.release = release;
        this.root = root;
        release.unpack(root);
        this.directory = Pom.read(root.resolve("pom.xml")).modules().stream()
                .map(Pom::directory)
                .filter(module -> module.endsWith(name))
                .findFirst()
                .orElseThrow(() -> new IOException("Release " + release + " has no module " + name));
    }

    /** Returns the names of all test classes. */
    List<String> tests() {
        return Repository.javaFilesIn(sources()).stream()
                .map(file -> sources().relativize(file).toString().replace(File.separatorChar, '.'))
                .filter(file -> file.endsWith("Test.java"))
                .map(file -> file.substring(0, file.length() - ".java".length()))
                .sorted()
                .toList();
    }

    /** Compiles test classes against the release, and returns those that use only published names. */
    List<String> compileAndSelect(List<String> tests) throws IOException {
        CompiledTests compiled = new CompiledTests(sources(), PublishedTypes.namesIn(release));
        compiled.compile(tests, ClassPaths.toCompile(release), classes());
        return tests.stream()
                .filter(test -> compiled.unpublishedNames(test).isEmpty())
                .toList();
    }

    /** Runs compiled test classes on the present build, and returns the results of {@link TestRunner}. */
    SortedMap<String, String> run(List<String> tests, List<String> leftOutMethods) throws IOException {
        List<Path> classPath = new ArrayList<>(List.of(classes(), directory.resolve("src/test/resources")));
        classPath.addAll(ClassPaths.toRun(release));
        Path report = root.resolve("results.properties");
        List<String> command = new ArrayList<>(Child.JAVA);
        command.addAll(OPTIONS);
        command.add("-Dtests.root=" + root);
        command.add("-Djava.io.tmpdir=" + Files.createDirectory(root.resolve("tmp")));
        command.add("-cp");
        command.add(classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        command.addAll(List.of(TestRunner.class.getName(), report.toString()));
        command.addAll(List.of(String.join(",", tests), String.join(",", leftOutMethods)));
        assertThat(Tool.run(directory, command).lines().filter(line -> line.contains(STATE_WARNING)))
                .as("false alarms about the states in the tests of release %s", release)
                .isEmpty();
        return read(report);
    }

    private static SortedMap<String, String> read(Path report) throws IOException {
        Properties properties = new Properties();
        try (Reader file = Files.newBufferedReader(report)) {
            properties.load(file);
        }
        SortedMap<String, String> results = new TreeMap<>();
        properties.stringPropertyNames().forEach(test -> results.put(test, properties.getProperty(test)));
        return results;
    }

    private Path sources() {
        return directory.resolve("src/test/java");
    }

    private Path classes() {
        return directory.resolve("target/test-classes");
    }
}

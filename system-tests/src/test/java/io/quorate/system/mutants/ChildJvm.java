package io.quorate.system.mutants;

import io.quorate.system.Repository;
import io.quorate.testkit.internal.platform.Child;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.platform.launcher.Launcher;

/** Runs tests of one module in a new JVM, with the class path and the working directory that Maven gives them. */
final class ChildJvm {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final int SHOWN_CHARACTERS = 8_000;
    private static final List<String> OPTIONS = List.of(
            "-ea",
            "-Xmx1g",
            "-Djava.awt.headless=true",
            "-Djunit.jupiter.execution.timeout.thread.mode.default=SEPARATE_THREAD",
            "-Dtests.root=" + Repository.ROOT);

    private final String module;
    private final Path scratch;

    /** The end of a run. The selector and the name are those of the test that failed, or empty. */
    record Report(Outcome outcome, String selector, String name, String output) {}

    ChildJvm(String module, Path scratch) {
        this.module = module;
        this.scratch = scratch;
    }

    /**
     * Runs tests until the first one fails.
     *
     * @param overrides directories whose classes replace those of the build
     * @param selection the arguments of {@link FailFastRunner}
     */
    Report run(List<Path> overrides, List<String> selection) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory(scratch, "run");
        Path report = directory.resolve("report");
        Path output = directory.resolve("output");
        Child.Command command = Child.java()
                .add(OPTIONS)
                // The child halts at the first failure, so it cannot remove its temporary files.
                .add("-Djava.io.tmpdir=" + directory, "-D" + FailFastRunner.REPORT + "=" + report)
                .add("-cp", classPath(overrides, directory), FailFastRunner.class.getName())
                .add(selection);
        try (Child child = command.in(Repository.module(module)).within(LIMIT).start(output)) {
            if (!child.ends()) {
                return broken("The tests did not end within " + LIMIT.toMinutes() + " minutes.", output);
            }
            if (!Files.exists(report)) {
                return broken("The JVM ended with status " + child.exitCode() + " and without a report.", output);
            }
        }
        List<String> lines = Files.readAllLines(report);
        return new Report(Outcome.valueOf(lines.get(0)), lines.get(1), lines.get(2), tail(output));
    }

    private String classPath(List<Path> overrides, Path directory) throws IOException {
        List<String> entries = new ArrayList<>();
        overrides.forEach(override -> entries.add(override.toString()));
        entries.add(ClassPaths.ofTests(module));
        entries.add(ClassPaths.locationOf(Launcher.class).toString());
        entries.add(copyRunner(directory.resolve("runner")).toString());
        return String.join(File.pathSeparator, entries);
    }

    /** The resources of this module, such as its logging configuration, must not reach the tests of another one. */
    private static Path copyRunner(Path directory) throws IOException {
        for (Class<?> type : List.of(FailFastRunner.class, Outcome.class)) {
            String file = type.getName().replace('.', '/') + ".class";
            Files.createDirectories(directory.resolve(file).getParent());
            Files.copy(ClassPaths.locationOf(type).resolve(file), directory.resolve(file));
        }
        return directory;
    }

    private static Report broken(String reason, Path output) throws IOException {
        return new Report(Outcome.BROKEN, "", "", reason + "\n" + tail(output));
    }

    private static String tail(Path output) throws IOException {
        String text = new String(Files.readAllBytes(output), Charset.defaultCharset());
        return text.substring(Math.max(0, text.length() - SHOWN_CHARACTERS));
    }
}

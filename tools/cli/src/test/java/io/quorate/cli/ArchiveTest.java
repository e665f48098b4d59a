package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testkit.FreePorts;
import io.quorate.testkit.internal.platform.Child;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs the archive of the build as an operator does, and runs it without the source tree. */
@Tag("process")
class ArchiveTest {
    @TempDir
    private Path directory;

    private Path program;

    private record Answer(int exitCode, String output) {}

    @BeforeEach
    void install() throws IOException, InterruptedException {
        List<String> archives = names(Path.of("target")).stream()
                .filter(name -> name.equals("quorate-cli-" + System.getProperty("tests.version") + ".tar.gz"))
                .toList();
        assertThat(archives).as("archives of the build").hasSize(1);
        String archive = Path.of("target", archives.get(0)).toAbsolutePath().toString();
        assertThat(run(Map.of(), "tar", "-xzf", archive)).isEqualTo(new Answer(0, ""));
        program = Files.createSymbolicLink(
                directory.resolve("quorate"), Path.of(archives.get(0).replace(".tar.gz", ""), "bin", "quorate"));
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    private Answer run(Map<String, String> environment, String... command) throws IOException, InterruptedException {
        Child.Command child = Child.command(command).in(directory);
        child.builder().environment().keySet().removeAll(List.of("JAVA_HOME", "JAVA_OPTS"));
        Child.Result result = child.with(environment).run();
        return new Answer(result.exitCode(), result.output());
    }

    /** Runs the installed program with the Java runtime of this test. */
    private String quorate(String... args) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(args));
        Answer answer = run(Map.of("JAVA_HOME", System.getProperty("java.home")), command.toArray(String[]::new));
        assertThat(answer.exitCode()).as("%s: %s", command, answer).isZero();
        return answer.output();
    }

    @Test
    void itWorksWithoutTheSources() throws IOException, InterruptedException {
        assertThat(quorate("--help"))
                .contains("admin", "config", "log", "modules")
                .doesNotContain("sim", "bench");
        assertThat(quorate("--version")).isEqualToIgnoringNewLines("quorate " + System.getProperty("tests.version"));
        assertThat(quorate("modules"))
                .contains("omnipaxos", "raft", "ble", "quorate-storage-file-", "quorate-transport-tcp-");
        try (AdminNodes nodes = new AdminNodes(directory, "omnipaxos")) {
            nodes.start("n1");
            nodes.start("n2");
            nodes.start("n3");
            nodes.write("n1");
            assertThat(quorate("admin", "--connect", nodes.address("n1"), "status"))
                    .startsWith("n1 of cluster orders")
                    .contains("serving, all is well");
            assertThat(quorate("log", "inspect", "n1")).contains("problem    none");
        }
    }

    @Test
    void itServesLocksToScripts() throws IOException, InterruptedException {
        String address = FreePorts.address();
        String monitoring = FreePorts.address();
        Path file = ServeCommandTest.example(directory, address, monitoring);
        try (Child child = Child.command(program.toString(), "serve", file.toString())
                .with(Map.of("JAVA_HOME", System.getProperty("java.home")))
                .converse(directory.resolve("log"))) {
            Process server = child.process();
            assertThat(server.inputReader(StandardCharsets.UTF_8).readLine()).startsWith("n1 has started");
            assertThat(server.info().commandLine().orElseThrow()).doesNotContain("TieredStopAtLevel");
            assertThat(quorate("lock", "--connect", address, "backup", "--", "printenv", "QUORATE_FENCING_NUMBER"))
                    .matches("[1-9][0-9]*\n");
            try (var page =
                    URI.create("http://" + monitoring + "/health/ready").toURL().openStream()) {
                assertThat(page).asString(StandardCharsets.UTF_8).startsWith("serving");
            }
            server.destroy();
            assertThat(server.waitFor()).isEqualTo(143);
        }
    }

    @Test
    void onlyBackupsAndLogSearchesGetTheOptimizingCompiler() throws IOException, InterruptedException {
        for (String words : List.of("admin --tls certs backup file", "--debug admin backup", "log entries n1")) {
            assertThat(flagsOf(words)).as(words).contains("UseSerialGC").doesNotContain("TieredStopAtLevel");
        }
        for (String words : List.of("admin status", "lock backup -- entries", "restore", "log verify")) {
            assertThat(flagsOf(words)).as(words).contains("TieredStopAtLevel=1");
        }
    }

    private String flagsOf(String words) throws IOException, InterruptedException {
        return run(
                        Map.of(
                                "JAVA_HOME",
                                System.getProperty("java.home"),
                                "JAVA_OPTS",
                                "-XX:+PrintCommandLineFlags -version"),
                        Stream.concat(Stream.of(program.toString()), Stream.of(words.split(" ")))
                                .toArray(String[]::new))
                .output();
    }

    @Test
    void itContainsNoToolsOfDevelopers() throws IOException {
        Path home = program.toRealPath().getParent().getParent();
        assertThat(names(home)).containsExactlyInAnyOrder("LICENSE", "NOTICE", "bin", "lib", "licenses");
        assertThat(names(home.resolve("bin"))).containsExactlyInAnyOrder("quorate", "quorate.cmd");
        assertThat(names(home.resolve("lib")))
                .anyMatch(name -> name.startsWith("quorate-cli-"))
                .noneMatch(name -> name.matches(".*(testkit|benchmarks|examples|junit|archunit|assertj|jmh).*"));
    }

    @Test
    void theNoticeNamesExactlyTheLibrariesOfTheArchive() throws IOException {
        Path home = program.toRealPath().getParent().getParent();
        String notice = Files.readString(home.resolve("NOTICE"));
        List<String> prefixes = Pattern.compile("lib/(.+)\\*\\.jar")
                .matcher(notice)
                .results()
                .map(jar -> jar.group(1))
                .toList();
        List<String> libraries = names(home.resolve("lib")).stream()
                .filter(jar -> !jar.startsWith("quorate-"))
                .toList();

        assertThat(libraries).allMatch(jar -> prefixes.stream().anyMatch(jar::startsWith), "named in NOTICE");
        assertThat(prefixes).allMatch(prefix -> libraries.stream().anyMatch(jar -> jar.startsWith(prefix)), "in lib");
        assertThat(names(home.resolve("licenses"))).allMatch(notice::contains, "named in NOTICE");
    }

    @Test
    void aMissingOrOldJavaRuntimeIsNamed() throws IOException, InterruptedException {
        Path tools = Files.createDirectory(directory.resolve("tools"));
        for (String tool : List.of("sh", "readlink", "dirname", "sed")) {
            Path real = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                    .map(place -> Path.of(place, tool))
                    .filter(Files::isExecutable)
                    .findFirst()
                    .orElseThrow();
            Files.copy(real, tools.resolve(tool), StandardCopyOption.COPY_ATTRIBUTES);
        }
        Map<String, String> environment = Map.of("PATH", tools.toString());
        Answer without = run(environment, program.toString(), "--help");
        assertThat(without.exitCode()).isEqualTo(ExitCode.UNUSABLE);
        assertThat(without.output()).startsWith("quorate: there is no Java runtime: install one, version 17 or newer");
        Path old = Files.writeString(
                tools.resolve("java"), "#!/bin/sh\necho 'openjdk version \"11.0.2\" 2019-01-15' >&2\n");
        assertThat(old.toFile().setExecutable(true)).isTrue();
        assertThat(run(environment, program.toString(), "--help").output())
                .startsWith("quorate: this Java runtime is too old: " + old);
    }
}

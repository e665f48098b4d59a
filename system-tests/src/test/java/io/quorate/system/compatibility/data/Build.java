package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.Repository;
import io.quorate.system.compatibility.Baseline;
import io.quorate.system.compatibility.data.program.Host;
import io.quorate.system.compatibility.data.strain.NodeProgram;
import io.quorate.testkit.internal.platform.Child;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * A build of Quorate together with the packages of {@link Host} and {@link NodeProgram}. Both builds of a test run the same class files of these
 * programs, which are compiled against the release. So the present build also has to link with them.
 *
 * @param program the directory of the program's classes
 * @param libraries the classes of Quorate and its dependencies
 */
record Build(String name, Path program, List<Path> libraries, Setup setup) {
    private static final String PRESENT = "present";
    private static final Path MODULE = Repository.ROOT.resolve("system-tests");
    private static final Map<Baseline, Path> PROGRAMS = new ConcurrentHashMap<>();

    static Build of(Baseline release) {
        Path program = PROGRAMS.computeIfAbsent(release, Build::compile);
        return new Build(release.name(), program, release.classPath(), Setup.INHERITED);
    }

    /** Returns a release with its examples, which include further plugins. */
    static Build withExamples(Baseline release) {
        List<Path> libraries = Stream.concat(release.classPath().stream(), release.classPathWithExamples().stream())
                .distinct()
                .toList();
        Build plain = of(release);
        return new Build(plain.name, plain.program, libraries, plain.setup);
    }

    /** Returns the present build with its own classes of the program. Needs no history. */
    static Build present() {
        return new Build(PRESENT, MODULE.resolve("target/test-classes"), List.of(), Setup.INHERITED).upgraded();
    }

    /** Returns the present build with the program of this one. */
    Build upgraded() {
        List<Path> present = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .toList();
        return new Build(PRESENT, program, present, setup);
    }

    Build with(Setup other) {
        return new Build(name, program, libraries, other);
    }

    /** Returns the command that starts {@link Host}. A killed process leaves native libraries in its temporary directory. */
    List<String> command(Path temporary) {
        List<Path> classPath =
                Stream.concat(Stream.of(program), libraries.stream()).toList();
        return java(classPath, "-Djava.io.tmpdir=" + temporary, "-Duser.home=" + temporary, Host.class.getName());
    }

    /** Returns the command for a JVM that starts quickly and needs little memory. */
    static List<String> java(List<Path> classPath, String... arguments) {
        List<String> command = new ArrayList<>(Child.JAVA);
        command.addAll(List.of("-Xmx256m", "-Dquorate.log=INFO", "-cp", joined(classPath)));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Returns this build with further classes, which it compiles into a directory. */
    Build withSources(List<Path> sources, Path directory) throws IOException {
        compile(sources, libraries, Files.createDirectories(directory));
        return new Build(
                name,
                program,
                Stream.concat(libraries.stream(), Stream.of(directory)).toList(),
                setup);
    }

    private static Path compile(Baseline release) {
        List<Path> sources = Stream.of(Host.class, NodeProgram.class)
                .map(main -> MODULE.resolve("src/test/java")
                        .resolve(main.getPackageName().replace('.', '/')))
                .toList();
        try {
            Path classes =
                    Files.createDirectories(MODULE.resolve("target/programs").resolve(release.commit()));
            Files.copy(
                    MODULE.resolve("src/test/resources/logback-test.xml"),
                    classes.resolve("logback-test.xml"),
                    StandardCopyOption.REPLACE_EXISTING);
            List<Path> files = new ArrayList<>();
            for (Path directory : sources) {
                Repository.javaFilesIn(directory).forEach(files::add);
            }
            compile(files, release.classPath(), classes);
            return classes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void compile(List<Path> sources, List<Path> classPath, Path classes) {
        List<String> arguments =
                new ArrayList<>(List.of("-proc:none", "-cp", joined(classPath), "-d", classes.toString()));
        sources.forEach(source -> arguments.add(source.toString()));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int exitCode = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        assertThat(exitCode)
                .withFailMessage(
                        "The sources for %s must use only the API of that release:%n%s",
                        classes, errors.toString(StandardCharsets.UTF_8))
                .isZero();
    }

    private static String joined(List<Path> classPath) {
        return classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}

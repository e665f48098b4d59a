package io.quorate.system.compatibility;

import io.quorate.system.Pom;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the jars of a commit with its own project files, and collects them with their libraries in one directory.
 * Nothing is installed, because the commit may have the same version as the present build.
 */
final class BaselineBuild {
    /** A part of the name of the directory. Raise it when the contents change, so that no old directory is used. */
    static final int LAYOUT = 1;

    static final String PUBLISHED = "published.txt";
    static final String CLASS_PATH = ".classpath";
    static final String EXAMPLES = "quorate-examples";

    private static final String LIBRARIES = "target/libraries.txt";

    private final String commit;

    BaselineBuild(String commit) {
        this.commit = commit;
    }

    /** Creates the directory in one step, so that a build that is killed or runs beside this one does no harm. */
    void into(Path directory) {
        try {
            Files.createDirectories(directory.getParent());
            // Outside the repository, where no test and no editor takes the old sources for present ones.
            Path sources = Files.createTempDirectory("quorate-" + commit);
            Path draft = Files.createTempDirectory(directory.getParent(), "draft");
            try {
                unpack(sources);
                Pom project = Pom.read(sources.resolve("pom.xml"));
                Tool.run(sources, maven(project.published()));
                collect(project, draft);
                publish(draft, directory);
            } finally {
                delete(sources);
                delete(draft);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Commit " + commit + " cannot be built: " + e.getMessage(), e);
        }
    }

    void unpack(Path sources) throws IOException {
        Path zip = sources.resolve("sources.zip");
        History.PRESENT.archive(commit, zip);
        try (FileSystem archive = FileSystems.newFileSystem(zip);
                Stream<Path> entries = Files.walk(archive.getPath("/"))) {
            for (Path entry : entries.filter(Files::isRegularFile).toList()) {
                Path file = sources.resolve(entry.toString().substring(1));
                Files.createDirectories(file.getParent());
                Files.copy(entry, file);
            }
        }
    }

    /** Returns the command. The properties {@code outer.*} describe the Maven that runs this test, if there is one. */
    private static List<String> maven(List<String> published) {
        String launcher = File.separatorChar == '\\' ? "mvn.cmd" : "mvn";
        String home = System.getProperty("outer.home", "");
        List<String> command = new ArrayList<>();
        command.add(home.isEmpty() ? launcher : Path.of(home, "bin", launcher).toString());
        if ("offline=true".equals(System.getProperty("outer.mode"))) {
            command.add("--offline");
        }
        command.addAll(existingPath("--settings=", "outer.settings"));
        command.addAll(existingPath("--global-settings=", "outer.global-settings"));
        command.addAll(existingPath("-Dmaven.repo.local=", "outer.repository"));
        command.addAll(List.of("--batch-mode", "--quiet", "-Pquick", "-Dno-tests", "-Dmaven.test.skip"));
        command.addAll(List.of("-Dmaven.source.skip", "-Dassembly.skipAssembly", "--also-make", "--projects"));
        command.add(Stream.concat(published.stream(), Stream.of(EXAMPLES))
                .map(artifact -> ":" + artifact)
                .collect(Collectors.joining(",")));
        command.addAll(List.of("package", "dependency:build-classpath"));
        command.addAll(List.of("-DincludeScope=runtime", "-Dmdep.outputFile=" + LIBRARIES));
        return command;
    }

    private static List<String> existingPath(String option, String property) {
        String path = System.getProperty(property, "");
        return !path.isEmpty() && Files.exists(Path.of(path)) ? List.of(option + path) : List.of();
    }

    private static void collect(Pom project, Path draft) throws IOException {
        Files.write(draft.resolve(PUBLISHED), project.published());
        for (Pom module : project.modules()) {
            if (Files.exists(module.directory().resolve(LIBRARIES))) {
                List<String> names = new ArrayList<>();
                for (Path jar : classPath(module)) {
                    Path copy = draft.resolve(jar.getFileName());
                    if (!Files.exists(copy)) {
                        Files.copy(jar, copy);
                    }
                    names.add(jar.getFileName().toString());
                }
                Files.write(draft.resolve(module.artifactId() + CLASS_PATH), names);
            }
        }
    }

    private static List<Path> classPath(Pom module) throws IOException {
        List<Path> jars = new ArrayList<>();
        try (DirectoryStream<Path> own =
                Files.newDirectoryStream(module.directory().resolve("target"), "*.jar")) {
            own.forEach(jars::add);
        }
        String libraries = Files.readString(module.directory().resolve(LIBRARIES));
        Stream.of(libraries.strip().split(File.pathSeparator))
                .filter(library -> !library.isEmpty())
                .map(Path::of)
                .forEach(jars::add);
        return jars;
    }

    private static void publish(Path draft, Path directory) throws IOException {
        try {
            Files.move(draft, directory, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            // If the directory exists, another process has built the same commit.
            if (!Files.isDirectory(directory)) {
                throw e;
            }
        }
    }

    private static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}

package io.quorate.system.compatibility.behaviour;

import io.quorate.system.Pom;
import io.quorate.system.Repository;
import io.quorate.system.compatibility.Baseline;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The class paths of released tests. Like a program, they are compiled with their release and run with a later one. */
final class ClassPaths {
    private static final String PULSE = "quorate-leader-election-pulse";

    private ClassPaths() {}

    /** Returns the release with its examples, and the present libraries for what only tests need. */
    static List<Path> toCompile(Baseline release) {
        List<Path> entries = new ArrayList<>(release.classPathWithExamples());
        entries.addAll(release.classPath());
        entries.addAll(presentLibraries());
        return entries;
    }

    /** Returns the examples of the release and the published modules of the present build, with their libraries. */
    static List<Path> toRun(Baseline release) throws IOException {
        List<Path> entries = presentModules(release);
        entries.addAll(presentLibraries());
        List<Path> replaced = release.classPath();
        release.classPathWithExamples().stream()
                .filter(jar -> !replaced.contains(jar))
                .forEach(entries::add);
        // For TestRunner. It comes last, so that its logging configuration does not hide that of the tests.
        entries.add(Repository.module("system-tests").resolve("target/test-classes"));
        return entries;
    }

    private static List<Path> presentModules(Baseline release) throws IOException {
        Pom root = Pom.read(Repository.ROOT.resolve("pom.xml"));
        List<String> published = new ArrayList<>(root.published());
        if (release.classPathWithExamples().stream()
                .noneMatch(jar -> jar.getFileName().toString().startsWith(PULSE))) {
            // These examples contain the election themselves, and no module that they depend on brings it.
            published.remove(PULSE);
        }
        List<Path> entries = new ArrayList<>();
        for (Pom module : root.modules()) {
            if (published.contains(module.artifactId())) {
                present()
                        .filter(entry -> entry.startsWith(module.directory().resolve("target")))
                        .filter(entry -> !entry.endsWith("test-classes"))
                        .filter(entry -> !entry.toString().endsWith("-tests.jar"))
                        .forEach(entries::add);
            }
        }
        return entries;
    }

    private static List<Path> presentLibraries() {
        return present()
                .filter(entry -> Repository.MODULES.stream().noneMatch(entry::startsWith))
                .filter(entry -> !entry.getFileName().toString().startsWith("quorate-"))
                .toList();
    }

    private static Stream<Path> present() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> Path.of(entry).toAbsolutePath().normalize());
    }
}

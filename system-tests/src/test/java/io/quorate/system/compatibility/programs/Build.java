package io.quorate.system.compatibility.programs;

import io.quorate.system.Pom;
import io.quorate.system.Repository;
import io.quorate.system.compatibility.Baseline;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The published artifacts of a release or of the present sources, with the libraries that they need. */
final class Build implements AutoCloseable {
    private final List<Artifact> artifacts;
    private final List<Path> classPath;
    private final URLClassLoader loader;

    Build(List<Artifact> artifacts, List<Path> classPath) throws IOException {
        this.artifacts = artifacts;
        this.classPath = classPath;
        List<URL> urls = new ArrayList<>();
        for (Path entry : classPath) {
            urls.add(entry.toUri().toURL());
        }
        this.loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    static Build of(Baseline release) throws IOException {
        List<Artifact> artifacts = new ArrayList<>();
        for (String id : release.artifacts()) {
            artifacts.add(Artifact.ofJar(id, release.jar(id)));
        }
        // The testkit's contracts need JUnit, which their users provide.
        Stream<Path> junit =
                ownClassPath().filter(jar -> jar.getFileName().toString().startsWith("junit-"));
        return new Build(
                artifacts, Stream.concat(release.classPath().stream(), junit).toList());
    }

    /** Reads the compiled classes and not the jars, because {@code mvn test} makes no jars. */
    static Build present() throws IOException {
        Pom root = Pom.read(Repository.ROOT.resolve("pom.xml"));
        String manifestEntry = root.text("build/pluginManagement/plugins/plugin/configuration/archive/manifestEntries/"
                        + Artifact.MODULE_NAME)
                .orElse("");
        List<Artifact> artifacts = new ArrayList<>();
        for (Pom module : publishedModules()) {
            Path classes = module.directory().resolve("target/classes");
            if (Files.exists(module.directory().resolve("src/main/java")) && !Files.exists(classes)) {
                throw new IllegalStateException(module.artifactId()
                        + " is published, but was not compiled. Add it to the dependencies in system-tests/pom.xml.");
            }
            String name = module.text("properties/module.name").orElse("");
            artifacts.add(Artifact.ofDirectory(module, manifestEntry.replace("${module.name}", name), classes));
        }
        return new Build(artifacts, ownClassPath().toList());
    }

    private static Stream<Path> ownClassPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of);
    }

    /** Returns the modules of the present sources that the BOM lists and that Maven deploys. */
    static List<Pom> publishedModules() throws IOException {
        Pom root = Pom.read(Repository.ROOT.resolve("pom.xml"));
        List<String> published = root.published();
        return root.modules().stream()
                .filter(module -> published.contains(module.artifactId()))
                .filter(module -> !module.text("properties/maven.deploy.skip").equals(Optional.of("true")))
                .toList();
    }

    List<Artifact> artifacts() {
        return artifacts;
    }

    List<Path> classPath() {
        return classPath;
    }

    Optional<byte[]> classFile(String name) {
        return artifacts.stream()
                .flatMap(artifact -> Stream.ofNullable(artifact.files().get(Artifact.fileOf(name))))
                .findFirst();
    }

    /** Loads a class of the artifacts without initializing it. A missing library is an error, never an empty result. */
    Optional<Class<?>> type(String name) {
        try {
            return classFile(name).isPresent() ? Optional.of(Class.forName(name, false, loader)) : Optional.empty();
        } catch (ClassNotFoundException | NoClassDefFoundError e) {
            throw new IllegalStateException(
                    name + " cannot be checked, because a class is missing: " + e.getMessage()
                            + ". Add its library to the dependencies in system-tests/pom.xml.",
                    e);
        }
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}

package io.quorate.system.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.quorate.system.Repository;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

/**
 * Does what {@code mvn package} does in the tutorial, but against this build, which is not installed yet.
 * {@code tools/scripts/applications} runs the real pom.
 */
final class TutorialBuild {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    private TutorialBuild() {}

    static void run(Path project) throws IOException {
        Path classes = Files.createTempDirectory(
                Files.createDirectories(project.resolve("target/app")).getParent(), "classes");
        compile(Repository.javaFilesIn(project.resolve("src")), classes);
        test(classes);
        pack(classes, project.resolve("target/app/seats.jar"));
    }

    static void compile(List<Path> sources, Path classes) {
        List<String> arguments = new ArrayList<>(List.of("-Xlint:all,-classfile,-path", "-Werror", "-proc:none"));
        arguments.addAll(List.of("-cp", CLASS_PATH, "-d", classes.toString()));
        sources.forEach(source -> arguments.add(source.toString()));
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        int exitCode =
                ToolProvider.getSystemJavaCompiler().run(null, messages, messages, arguments.toArray(String[]::new));
        assertThat(exitCode).as("%s", messages.toString(UTF_8)).isZero();
    }

    private static void test(Path classes) throws IOException {
        URL[] path = {classes.toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(path, TutorialBuild.class.getClassLoader())) {
            SummaryGeneratingListener results = new SummaryGeneratingListener();
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(loader, "seats.SeatsTest"))
                                    .build(),
                            results);
            assertThat(results.getSummary().getFailures())
                    .extracting(Failure::getException)
                    .isEmpty();
            assertThat(results.getSummary().getTestsSucceededCount()).isPositive();
        }
    }

    private static void pack(Path classes, Path jar) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        String libraries = Arrays.stream(CLASS_PATH.split(File.pathSeparator, -1))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> Path.of(entry).toUri().toString())
                .collect(Collectors.joining(" "));
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, libraries);
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                out.putNextEntry(new JarEntry(classes.relativize(file).toString()));
                Files.copy(file, out);
            }
        }
    }
}

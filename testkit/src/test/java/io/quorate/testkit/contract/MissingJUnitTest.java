package io.quorate.testkit.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The testkit does not bring JUnit, and a build without it would skip a contract's tests and succeed. */
@Tag("slow")
class MissingJUnitTest {
    static List<String> contracts() throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("src/main/java/io/quorate/testkit/contract"))) {
            for (Path file : files.sorted().toList()) {
                if (Files.readString(file).contains("\npublic abstract class ")) {
                    names.add(file.getFileName().toString().replace(".java", ""));
                }
            }
        }
        return names;
    }

    @ParameterizedTest
    @MethodSource("contracts")
    void aSubclassDoesNotCompileWithoutTheJarThatItsTestsNeed(String contract, @TempDir Path directory)
            throws IOException {
        String missing = contract.endsWith("Scenarios") ? "junit-jupiter-params" : "junit-jupiter-api";
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.contains(missing))
                .collect(joining(File.pathSeparator));
        Path source = Files.writeString(
                directory.resolve("Mine.java"),
                "abstract class Mine extends io.quorate.testkit.contract." + contract + " {}");
        ByteArrayOutputStream errors = new ByteArrayOutputStream();

        int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(null, null, errors, "-proc:none", "-nowarn", "-cp", classPath, source.toString());

        assertThat(exitCode).as("the compiler's exit code without " + missing).isNotZero();
        assertThat(errors.toString(UTF_8)).contains("org.junit.jupiter");
    }
}

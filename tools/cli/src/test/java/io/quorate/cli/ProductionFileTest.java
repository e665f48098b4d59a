package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.quorate.Quorate;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the file with which docs/reference/configuration.md begins, and those to which docs/disaster.md links. */
class ProductionFileTest {
    @TempDir
    private Path directory;

    private static String quorate(String... args) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        int exitCode = Main.commandLine().setOut(writer).setErr(writer).execute(args);
        assertThat(exitCode).as("%s", output).isEqualTo(ExitCode.OK);
        return output.toString();
    }

    @Test
    void configCheckFindsNoMistakeAndNoRisk() throws IOException {
        Path certs = directory.resolve("certs");
        quorate("certs", certs.toString(), "n1", "--cluster", "orders");
        String text = Files.readString(Path.of("../../examples/conf/production.conf"))
                .replace(
                        "/etc/orders/tls",
                        ConfigUtil.quoteString(certs.resolve("n1").toString()))
                .replace(
                        "/var/lib/orders/state",
                        ConfigUtil.quoteString(directory.resolve("log/state").toString()))
                .replace(
                        "/var/lib/orders",
                        ConfigUtil.quoteString(directory.resolve("log").toString()));
        Path file = Files.writeString(directory.resolve("n1.conf"), text);

        Config answer = ConfigFactory.parseString(quorate("config", "check", "--json", file.toString()));

        List<String> warnings = answer.getConfigList("warnings").stream()
                .map(warning -> warning.getString("text"))
                .filter(warning -> !warning.startsWith("the file system here is")) // Depends on the machine.
                .toList();
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"saved.conf", "copy.conf"})
    void theFilesForPointInTimeRecoveryAreValid(String name) {
        Config directories = ConfigFactory.parseMap(Map.of(
                "quorate.storage-file.directory", directory.resolve("log").toString(),
                "quorate.state.directory", directory.resolve("log/state").toString()));

        assertThat(Quorate.check(directories.withFallback(example(name)).withFallback(example("long-log.conf"))))
                .isEmpty();
    }

    private static Config example(String name) {
        return Quorate.read(Path.of("../../examples/conf", name));
    }
}

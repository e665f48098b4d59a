package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the file with which docs/reference/configuration.md begins. */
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
}

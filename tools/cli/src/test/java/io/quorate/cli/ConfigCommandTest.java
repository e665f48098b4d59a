package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.api.ConfigurationException;
import io.quorate.api.Problem;
import io.quorate.spi.plugin.Plugin;
import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Tests the commands that read files, and their JSON. */
class ConfigCommandTest {
    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int quorate(String... args) {
        CommandLine line = Main.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
        return line.execute(args);
    }

    /** Returns the only line of a command with {@code --json}. */
    private Config json(int exitCode, String result, String... args) {
        assertThat(quorate(args)).isEqualTo(exitCode);
        assertThat(err.toString()).isEmpty();
        assertThat(out.toString().lines()).hasSize(1);
        Config line = ConfigFactory.parseString(out.toString());
        assertThat(line.getInt("exit")).isEqualTo(exitCode);
        assertThat(line.getString("result")).isEqualTo(result);
        return line;
    }

    private String file(String settings) throws IOException {
        return Files.writeString(directory.resolve("n1.conf"), String.format(Locale.ROOT, """
                quorate {
                  cluster = orders, node = n1, protocol = raft
                  members { n1 = "10.0.0.1:7400", n2 = "10.0.0.2:7400", n3 = "10.0.0.3:7400" }
                  storage-file.directory = /var/lib/orders
                  %s
                }
                kv.redis = nonsense
                """, settings))
                .toString();
    }

    @Test
    void allProblemsOfAFileAreShownAtOnce() throws IOException {
        String file = file("limits.deadline = soon, cluser = x, limits.command-bytes = 900MiB");
        assertThat(quorate("config", "check", file)).isEqualTo(ExitCode.UNUSABLE);
        assertThat(err.toString())
                .startsWith("quorate: Configuration is not usable (3 problems):")
                .contains("quorate.limits.deadline: 'soon' is not a duration")
                .contains("quorate.cluser: unknown setting; did you mean 'cluster'?")
                .contains("at " + file + ": 5");
    }

    @Test
    void framesAreComparedWithTheTransport() throws IOException {
        Config line = json(
                ExitCode.UNUSABLE,
                "unusable",
                "config",
                "check",
                "--json",
                file("limits { command-bytes = 100MiB, pending-bytes = 1GiB }"));
        assertThat(line.getConfigList("problems"))
                .singleElement()
                .extracting(problem -> problem.getString("key"))
                .isEqualTo("quorate.limits");
    }

    @Test
    void dangerousSettingsAreWarnings() throws IOException {
        Config line = json(ExitCode.OK, "done", "config", "check", "--json", file("admin.insecure = true"));
        assertThat(line.getConfigList("warnings"))
                .extracting(warning -> warning.getString("key"))
                .contains("quorate.admin.insecure");
    }

    @Test
    @Tag("process")
    void anEmptyVariableIsAWarning() throws IOException {
        String file = file("storage-file.directory = /var/lib/n${N}, cluster = orders${FULL}${OWN}${?UNSET_VARIABLE}");
        Files.writeString(Path.of(file), Files.readString(Path.of(file)) + "OWN = x, other = ${OUTSIDE}");
        Child.Result result = Child.java(Main.class)
                .add("config", "check", file)
                .with(Map.of("N", "", "FULL", "1", "OWN", "", "OUTSIDE", ""))
                .run();
        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(result.output())
                .contains("warning: quorate.storage-file.directory: the environment variable N is empty")
                .containsOnlyOnce("is empty");
    }

    @Test
    void everyCommandThatPrintsDataHasOneShapeOfJson() throws IOException {
        assertThat(json(ExitCode.OK, "done", "modules", "--json").getConfigList("modules"))
                .extracting(module -> module.getString("name"))
                .contains("raft", "omnipaxos", "file", "tcp");
        out.getBuffer().setLength(0);
        Path log = Files.createDirectory(directory.resolve("log"));
        assertThat(json(ExitCode.OK, "done", "log", "inspect", "--json", log.toString())
                        .getInt("segments"))
                .isZero();
        out.getBuffer().setLength(0);
        Files.createFile(log.resolve("LOCK"));
        assertThat(json(ExitCode.FAILED, "damaged", "log", "verify", "--json", log.toString())
                        .getString("reason"))
                .contains("there is no segment");
        out.getBuffer().setLength(0);
        assertThat(json(ExitCode.UNUSABLE, "unusable", "log", "entries", "--json", directory + "/none")
                        .getString("reason"))
                .contains("is not a directory");
        out.getBuffer().setLength(0);
        assertThat(json(ExitCode.UNUSABLE, "unusable", "admin", "--json", "statsu")
                        .getString("reason"))
                .contains("did you mean 'status'?");
    }

    @Test
    void anArgumentThatBeginsWithAnAtSignIsNotReadFromAFile() throws IOException {
        Path words = Files.writeString(directory.resolve("words"), "secret");
        assertThat(json(ExitCode.UNUSABLE, "unusable", "log", "verify", "--json", "@" + words)
                        .getString("reason"))
                .isEqualTo("@" + words + " is not a directory");
    }

    @Test
    void textFromAFileCannotControlTheTerminal() {
        Main.commandLine().setErr(new PrintWriter(out)).execute("log", "verify", "a\u001b[2Jb");
        new AnswerPrinter(Main.commandLine().setOut(new PrintWriter(out)), false)
                .print(Answer.done("cluster a\u001b[2Jc\nnext line", Map.of()));
        assertThat(out.toString()).contains("a?[2Jb", "a?[2Jc\nnext line");
    }

    @Test
    void jsonIsAsciiWhateverTheDefaultCharsetIs() {
        assertThat(json(ExitCode.UNUSABLE, "unusable", "--json", "\u0142\u00f3d\u017a")
                        .getString("reason"))
                .contains("\u0142\u00f3d\u017a");
        assertThat(out.toString()).isASCII();
    }

    @Test
    void everyCommandThatPrintsDataAcceptsJson() {
        assertThat(withoutJson(Main.commandLine())).containsExactlyInAnyOrder("help", "completion", "lock", "serve");
    }

    private static Stream<String> withoutJson(CommandLine command) {
        if (command.getSubcommands().isEmpty() && command.getCommandSpec().findOption("--json") == null) {
            return Stream.of(command.getCommandName());
        }
        return command.getSubcommands().values().stream().flatMap(ConfigCommandTest::withoutJson);
    }

    @Test
    void newCertificatesAreListedAsJson() {
        assertThat(quorate("certs", directory.toString(), "n1", "--cluster", "orders", "--json"))
                .isZero();
        List<Config> lines =
                out.toString().lines().map(ConfigFactory::parseString).toList();
        assertThat(lines).hasSize(2);
        assertThat(lines.get(1).getConfigList("certificates"))
                .extracting(made -> made.getString("name"))
                .containsExactly("quorate://orders/node/n1");
    }

    /** Commands of other modules may throw such an exception. */
    @Test
    void anExceptionIsAlsoJson() {
        Object failing =
                CommandLine.getCommandMethods(ConfigCommandTest.class, "fail").get(0);
        CommandLine line =
                Main.commandLine(failing).setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
        assertThat(line.execute("fail", "--json")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(out.toString()).startsWith("{\"exit\":2,\"reason\":\"Configuration is not usable (1 problem)");
        assertThat(err.toString()).isEmpty();
    }

    @Command(name = "fail")
    static void fail(@Option(names = "--json") boolean json) {
        throw new ConfigurationException(List.of(new Problem("quorate.node", "is wrong", Optional.empty())));
    }

    @Test
    void theShellCompletesAllCommands() {
        assertThat(quorate("completion", "bash")).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("complete -F _complete_quorate", "update-address", "--dry-run");
        assertThat(quorate("completion", "fish")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(err.toString()).contains(List.of("bash or zsh, not fish"));
    }

    /** Has the name of another module. */
    public static final class SecondTcpPlugin extends Plugin {
        public SecondTcpPlugin() {
            super(Role.TRANSPORT, "tcp", SPI_VERSION);
        }
    }

    @Test
    void modulesSaysWhyAPluginCannotBeUsed() throws IOException {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.write(services.resolve(Plugin.class.getName()), List.of("no.Such", SecondTcpPlugin.class.getName()));
        ClassLoader usual = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()}, usual)) {
            Thread.currentThread().setContextClassLoader(loader);
            assertThat(quorate("modules")).isEqualTo(ExitCode.OK);
        } finally {
            Thread.currentThread().setContextClassLoader(usual);
        }
        assertThat(out.toString()).contains("version", "raft", "no.Such not found", "2 modules named 'tcp'");
    }
}

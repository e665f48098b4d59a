package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Quorate;
import io.quorate.api.Replica;
import io.quorate.api.StartException;
import io.quorate.cli.Main;
import io.quorate.coordination.Coordination;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.storage.file.FileLogStorage;
import io.quorate.storage.file.RealDisk;
import io.quorate.system.Repository;
import io.quorate.system.compatibility.Baseline;
import io.quorate.system.compatibility.Tool;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A directory from before the first release is refused with its cause, and all its files stay as they are. */
class DevelopmentBuildTest {
    private static final String CAUSE = "written by a development build from before release 0.1.0";

    /** Version 1, the cluster orders, the node n1 and its incarnation. All layouts of development builds begin so. */
    private static final String OWNER = "01" + "00066f7264657273" + "00026e31" + "fbbc8d2adb184947b5307820a558e3ca";

    @TempDir
    private Path parent;

    private Path directory;
    private Path settings;
    private String address;

    @BeforeEach
    void writeSettings() throws IOException {
        directory = parent.resolve("n1");
        address = FreePorts.address();
        settings = settings("orders", directory);
    }

    private Path settings(String cluster, Path storage) throws IOException {
        return Files.writeString(
                parent.resolve(cluster + ".conf"), String.format(Locale.ROOT, """
                quorate {
                  cluster = %s, node = n1, protocol = raft, members.n1 = "%s"
                  limits.deadline = 60s
                  storage-file.directory = "%s"
                }""", cluster, address, storage));
    }

    /** The identity of commit ad1636d, and the one of commit c6f1b6aa, which adds a refusal. */
    @ParameterizedTest
    @ValueSource(strings = {OWNER + "0000000000000001" + "00", OWNER + "0000000000000001" + "00" + "0000"})
    void anOldIdentityIsRefusedAndNoFileChanges(String identity) throws IOException {
        writeIdentity(identity);
        assertIsRefusedUnchanged(CAUSE);
    }

    @Test
    @Tag("search")
    @Tag(Baseline.TAG)
    void aDirectoryOfARealDevelopmentBuildIsRefusedAndNoFileChanges() throws IOException {
        Path program =
                Repository.ROOT.resolve("system-tests/src/test/resources/compatibility/DevelopmentCounter.java.txt");
        List<Path> classPath = Baseline.of("ad1636d").classPathWithExamples();
        Tool.run(parent, Build.java(classPath, "--source", "17", program.toString(), settings.toString()));
        assertIsRefusedUnchanged(CAUSE);
    }

    @Test
    void anIdentityOfANewerReleaseIsRefusedAndNoFileChanges() throws IOException {
        writeIdentity("63" + "066f7264657273");
        assertIsRefusedUnchanged("data of format 99");
    }

    @Test
    void aDamagedIdentityIsNotBlamedOnADevelopmentBuild() throws IOException {
        writeIdentity("01" + "066f7264657273" + "026e");
        assertThatThrownBy(() -> Quorate.start(settings, Coordination.MACHINE))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("damaged")
                .hasMessageNotContaining("development build");
    }

    @Test
    void aBackupIsNotRestoredIntoAnOldDirectory() throws IOException {
        String backup = parent.resolve("backup").toString();
        try (Replica<?> replica = Quorate.start(settings("other", parent.resolve("other")), Coordination.MACHINE)) {
            replica.read(state -> true).join().orThrow();
            quorate(0, "admin", "--connect", address, "backup", backup);
        }
        writeIdentity(OWNER + "0000000000000001" + "00");
        Map<Path, ByteBuffer> before = files();
        assertThat(quorate(2, "restore", backup, "--config", settings.toString()))
                .contains(CAUSE);
        assertThat(files()).isEqualTo(before);
    }

    private void writeIdentity(String hex) throws IOException {
        try (LogStorage storage = new FileLogStorage(new RealDisk(directory), 4096, 0, () -> 7, Runnable::run)) {
            storage.recover();
            storage.write(LogWrite.of(LogWrite.Cell.IDENTITY, HexFormat.of().parseHex(hex)));
        }
    }

    private void assertIsRefusedUnchanged(String cause) throws IOException {
        // A recovery would replace the number of the process, and remove what a crash has left.
        Files.writeString(directory.resolve("LOCK"), "0\n");
        Files.writeString(directory.resolve("spare-9.tmp"), "an unused segment");
        Map<Path, ByteBuffer> before = files();

        assertThatThrownBy(() -> Quorate.start(settings, Coordination.MACHINE))
                .isInstanceOf(StartException.class)
                .hasMessageContaining(cause);
        assertThat(quorate(2, "recover", "--config", settings.toString(), "--yes"))
                .contains(cause);
        assertThat(quorate(2, "recover", "--config", settings.toString(), "--dry-run"))
                .contains(cause);
        // These commands check only the checksums of the storage, which are right.
        for (String command : List.of("inspect", "verify", "entries")) {
            quorate(0, "log", command, directory.toString());
        }

        Map<Path, ByteBuffer> after = files();
        assertThat(after.keySet()).as("the names of the files").isEqualTo(before.keySet());
        assertThat(after).isEqualTo(before);
    }

    private Map<Path, ByteBuffer> files() throws IOException {
        Map<Path, ByteBuffer> contents = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                contents.put(file.getFileName(), ByteBuffer.wrap(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    private static String quorate(int exitCode, String... args) {
        StringWriter output = new StringWriter();
        PrintWriter printer = new PrintWriter(output);
        int actual = Main.commandLine().setOut(printer).setErr(printer).execute(args);
        assertThat(actual)
                .as("the exit code of %s, which printed: %s", List.of(args), output)
                .isEqualTo(exitCode);
        return output.toString();
    }
}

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A directory of a newer release is refused with its cause, and all its files stay as they are. */
class UnreadableIdentityTest {
    /** Format 99, and the cluster orders. */
    private static final String NEWER = "63" + "066f7264657273";

    private static final String CAUSE = "data of format 99";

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

    @Test
    void anIdentityOfANewerReleaseIsRefusedAndNoFileChanges() throws IOException {
        writeIdentity(NEWER);
        assertIsRefusedUnchanged();
    }

    @Test
    void aDamagedIdentityIsReportedAsDamage() throws IOException {
        writeIdentity("01" + "066f7264657273" + "026e");
        assertThatThrownBy(() -> Quorate.start(settings, Coordination.MACHINE))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("damaged");
    }

    @Test
    void aBackupIsNotRestoredIntoTheDirectoryOfANewerRelease() throws IOException {
        String backup = parent.resolve("backup").toString();
        try (Replica<?> replica = Quorate.start(settings("other", parent.resolve("other")), Coordination.MACHINE)) {
            replica.read(state -> true).join().orThrow();
            quorate(0, "admin", "--connect", address, "backup", backup);
        }
        writeIdentity(NEWER);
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

    private void assertIsRefusedUnchanged() throws IOException {
        // A recovery would replace the number of the process, and remove what a crash has left.
        Files.writeString(directory.resolve("LOCK"), "0\n");
        Files.writeString(directory.resolve("spare-9.tmp"), "an unused segment");
        Map<Path, ByteBuffer> before = files();

        assertThatThrownBy(() -> Quorate.start(settings, Coordination.MACHINE))
                .isInstanceOf(StartException.class)
                .hasMessageContaining(CAUSE);
        assertThat(quorate(2, "recover", "--config", settings.toString(), "--yes"))
                .contains(CAUSE);
        assertThat(quorate(2, "recover", "--config", settings.toString(), "--dry-run"))
                .contains(CAUSE);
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

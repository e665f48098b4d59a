package io.quorate.storage.file;

import static io.quorate.storage.file.OtherProcess.Action.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens files of another user. Only root can create them. The node runs as root without its privileges. */
@Tag("process")
final class PermissionsTest {
    private static final int NOBODY = 65_534;
    private static OtherProcess service;

    @TempDir
    Path directory;

    @BeforeAll
    static void startTheService() throws IOException {
        Linux.assume("the program setpriv", Files.exists(Path.of("/usr/bin/setpriv")));
        assumeThat(System.getProperty("user.name")).isEqualTo("root");
        service = new OtherProcess("/usr/bin/setpriv", "--bounding-set=-all", "--inh-caps=-all");
    }

    @AfterAll
    static void killTheService() {
        if (service != null) {
            service.close();
        }
    }

    private static void giveAway(Path path, String permissions) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
        Files.setAttribute(path, "unix:uid", NOBODY);
    }

    /** Kubernetes provides such a volume with {@code fsGroup}. */
    @Test
    void anEmptyVolumeOfAnotherUserWithAccessByGroupIsUsed() throws IOException {
        giveAway(directory, "rwxrwx---");
        assertThat(service.ask(START, directory)).isEqualTo(OtherProcess.DONE);
    }

    @Test
    void aVolumeThatIsOpenToAllIsRefusedButADirectoryWithinItIsUsed() throws IOException {
        giveAway(directory, "rwxrwxrwx");
        assertThat(service.ask(START, directory)).contains("is open to other users", "a new directory within it");
        assertThat(service.ask(START, directory.resolve("n1"))).isEqualTo(OtherProcess.DONE);
    }

    @Test
    void aVolumeForADatabaseFollowsTheSameRules() throws IOException {
        giveAway(directory, "rwxrwx---");
        assertThat(service.ask(OtherProcess.Action.CLOSE_TO_OTHERS, directory)).isEqualTo(OtherProcess.DONE);

        giveAway(directory, "rwxrwxr-x");
        assertThat(service.ask(OtherProcess.Action.CLOSE_TO_OTHERS, directory))
                .contains("is open to other users", "a new directory within it", "chmod o-rwx " + directory);
    }

    @Test
    void aDirectoryOfAnotherUserIsRefusedWithItsOwner() throws IOException {
        giveAway(directory, "rwx------");
        assertThat(service.ask(START, directory))
                .contains(
                        "access is denied",
                        "belongs to " + Files.getOwner(directory).getName(),
                        "chown");
    }

    @Test
    void aFileOfAnotherUserIsRefusedWithItsOwnerAndACommand() throws IOException {
        OtherProcess.start(directory).close();
        Path segment = directory.resolve(SegmentHeader.name(1));
        giveAway(segment, "rw-------");
        assertThat(service.ask(START, directory))
                .startsWith(segment + ": access is denied. It belongs to "
                        + Files.getOwner(segment).getName())
                .endsWith("chown root " + segment)
                .isEqualTo(service.ask(OtherProcess.Action.RECOGNIZE, directory));
    }
}

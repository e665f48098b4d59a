package io.quorate.spi.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CloseToOthersTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void assumePermissions() {
        assumeThat(PortableFiles.isPosix(directory)).isTrue();
    }

    private void chmod(String mode) throws IOException {
        Files.setAttribute(directory, "unix:mode", Integer.parseInt(mode, 8));
    }

    private String mode() throws IOException {
        return Integer.toOctalString((Integer) Files.getAttribute(directory, "unix:mode") & 0xfff);
    }

    @Test
    void aDirectoryWithDataIsClosedButStaysSharedWithItsGroup() throws IOException {
        Files.createFile(directory.resolve("state.db"));
        chmod("2775");
        PortableFiles.closeToOthers(directory);
        assertThat(mode()).isEqualTo("2770");
    }

    @Test
    void aDirectoryForAllUsersIsRefusedAndStaysAsItIs() throws IOException {
        chmod("1777");
        assertThatThrownBy(() -> PortableFiles.closeToOthers(directory))
                .hasMessageContainingAll("is open to other users", "a new directory within it");
        assertThat(mode()).isEqualTo("1777");
    }

    @Test
    void aStorageOnTablesClosesItsDirectoryBeforeItOpensTheDatabase() throws IOException {
        chmod("755");
        try (TableStorage storage = new TableStorage(directory, unused -> {
            throw new IOException("the mode is " + mode());
        })) {
            assertThatThrownBy(storage::recover).hasMessageContaining("the mode is 750");
        }
    }
}

package io.quorate.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.spi.disk.DiskFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests how open files behave on Windows. {@code tools/scripts/windows} runs this class under Wine. */
final class OnWindowsTest {
    @TempDir
    Path directory;

    private RealDisk disk;

    @BeforeEach
    void acquire() throws IOException {
        disk = new RealDisk(directory);
        disk.acquire();
        Files.writeString(directory.resolve("file"), "old");
        Files.writeString(directory.resolve("draft"), "new");
    }

    @AfterEach
    void release() throws IOException {
        disk.close();
    }

    @Test
    @EnabledOnOs(OS.WINDOWS)
    void noProgramRemovesOrRenamesTheLockOrAFileThatIsWritten() throws IOException {
        try (DiskFile file = disk.open("file")) {
            for (String name : new String[] {RealDisk.LOCK, "file"}) {
                assertThatThrownBy(() -> Files.delete(directory.resolve(name))).isInstanceOf(FileSystemException.class);
                assertThatThrownBy(() -> Files.move(directory.resolve(name), directory.resolve("other")))
                        .isInstanceOf(FileSystemException.class);
            }
            file.force();
        }
    }

    @Test
    @EnabledOnOs(OS.WINDOWS)
    void anInspectionDoesNotPreventARenaming() throws IOException {
        try (DiskFile inspected = new RealDisk(directory).openToRead("file")) {
            disk.rename("file", "spare");
            assertThat(inspected.size()).isEqualTo(3);
        }
        assertThat(disk.list()).containsExactly(RealDisk.LOCK, "draft", "spare");
    }

    @Test
    @EnabledOnOs(OS.WINDOWS)
    void aReplacementWaitsForAReader() throws Exception {
        FutureTask<Void> replacement = new FutureTask<>(() -> {
            disk.replace("draft", "file");
            return null;
        });
        try (DiskFile reader = disk.openToRead("file")) {
            Thread thread = new Thread(replacement, "replacement");
            thread.start();
            await().until(() -> thread.getState() == Thread.State.TIMED_WAITING || replacement.isDone());
            assertThat(reader.size()).isEqualTo(3);
        }
        replacement.get();
        assertThat(directory.resolve("file")).hasContent("new");
    }

    @Test
    @EnabledOnOs(OS.WINDOWS)
    void aRemovalFailsIfTheFileStaysInUse() throws IOException {
        try (DiskFile file = disk.open("file")) {
            assertThatThrownBy(() -> disk.delete("file"))
                    .hasMessageContaining(directory.resolve("file").toString());
            assertThat(file.size()).isEqualTo(3);
        }
    }
}

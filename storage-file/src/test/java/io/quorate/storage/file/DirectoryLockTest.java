package io.quorate.storage.file;

import static io.quorate.storage.file.OtherProcess.Action.LOCK_AS_FIRST_RELEASE;
import static io.quorate.storage.file.OtherProcess.Action.READ_LOCK;
import static io.quorate.storage.file.OtherProcess.Action.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.spi.LogWrite;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A second start changes nothing, whatever the application of the first one has done with the lock files. */
@Tag("process")
final class DirectoryLockTest {
    private static final String IN_THIS_PROCESS = "is in use by another replica of this process";
    private static OtherProcess other;

    @TempDir
    Path directory;

    /** The things that end a POSIX lock. */
    enum Mishap {
        NONE,
        READS_ALL_FILES,
        DELETES_LOCK,
        READS_ALL_FILES_AND_DELETES_LOCK,
        STARTS_FROM_A_SECOND_CLASS_LOADER
    }

    @BeforeAll
    static void startTheOtherProcess() throws IOException {
        other = new OtherProcess();
    }

    @AfterAll
    static void killTheOtherProcess() {
        other.close();
    }

    @ParameterizedTest
    @EnumSource
    void aSecondStartChangesNothing(Mishap mishap) throws Exception {
        assumeProcessesCanBeInspected();
        try (FileLogStorage first = OtherProcess.start(directory)) {
            cause(mishap);
            Map<String, String> before = describeFiles();

            assertThat(other.ask(START, directory))
                    .isEqualTo(inUseBy(ProcessHandle.current().pid()));
            assertThatThrownBy(() -> OtherProcess.start(directory)).hasMessageEndingWith(IN_THIS_PROCESS);
            assertASecondClassLoaderIsRefused();

            assertThat(describeFiles()).isEqualTo(before);
            first.write(LogWrite.of(Cell.PROTOCOL, new byte[] {2}));
        }
        assertThat(other.ask(START, directory)).isEqualTo(OtherProcess.DONE);
    }

    private void cause(Mishap mishap) throws Exception {
        switch (mishap) {
            case NONE -> {}
            case READS_ALL_FILES -> readAllFiles();
            case DELETES_LOCK -> Files.delete(directory.resolve(RealDisk.LOCK));
            case READS_ALL_FILES_AND_DELETES_LOCK -> {
                readAllFiles();
                Files.delete(directory.resolve(RealDisk.LOCK));
            }
            case STARTS_FROM_A_SECOND_CLASS_LOADER -> assertASecondClassLoaderIsRefused();
        }
    }

    @Test
    void theFirstReleaseIsExcludedAlsoAfterASecondClassLoaderHasTried() throws Exception {
        try (FileLogStorage first = OtherProcess.start(directory)) {
            assertThat(other.ask(LOCK_AS_FIRST_RELEASE, directory)).isEqualTo(OtherProcess.LOCKED);
            assertASecondClassLoaderIsRefused();
            assertThat(other.ask(LOCK_AS_FIRST_RELEASE, directory)).isEqualTo(OtherProcess.LOCKED);
        }
        assertThat(other.ask(LOCK_AS_FIRST_RELEASE, directory)).isEqualTo(OtherProcess.DONE);
    }

    @Test
    void aProcessOfTheFirstReleaseExcludesAStartAlsoAfterItHasLostItsLock() throws IOException {
        assertThat(other.ask(LOCK_AS_FIRST_RELEASE, directory)).isEqualTo(OtherProcess.DONE);
        Map<String, String> before = describeFiles();
        assertThatThrownBy(() -> OtherProcess.start(directory)).hasMessage(inUseBy(other.pid()));

        assumeProcessesCanBeInspected();
        assertThat(other.ask(READ_LOCK, directory)).isEqualTo(OtherProcess.DONE);
        assertThatThrownBy(() -> OtherProcess.start(directory)).hasMessage(inUseBy(other.pid()));
        assertThat(describeFiles()).isEqualTo(before);
    }

    @Test
    void aRefusedStartLeavesTheLockOfTheFirstReleaseInThisProcess() throws IOException {
        try (FileChannel release = OtherProcess.lockAsFirstRelease(directory)) {
            assertThatThrownBy(() -> OtherProcess.start(directory)).hasMessageEndingWith(IN_THIS_PROCESS);
            assertThat(other.ask(LOCK_AS_FIRST_RELEASE, directory)).isEqualTo(OtherProcess.LOCKED);
        }
        OtherProcess.start(directory).close();
    }

    /** A process in another container cannot see the first one, so only the lock excludes it. */
    @Test
    void aLostLockIsTakenAgain() throws IOException {
        try (FileLogStorage first = OtherProcess.start(directory)) {
            readAllFiles();
            Awaitility.await()
                    .until(() -> other.ask(OtherProcess.Action.TRY_LOCK, directory), OtherProcess.LOCKED::equals);
        }
    }

    @Test
    void aReplicaStopsWritingIfAnotherProcessHasTakenItsLostLock() throws IOException {
        try (FileLogStorage first = OtherProcess.start(directory)) {
            do {
                readAllFiles();
            } while (!other.ask(LOCK_AS_FIRST_RELEASE, directory).equals(OtherProcess.DONE));
            Throwable failure = Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(
                            () -> catchThrowable(() -> first.write(LogWrite.of(Cell.PROTOCOL, new byte[] {2}))),
                            Objects::nonNull);
            assertThat(failure).hasMessageContaining("was locked by another process");
        }
    }

    /** After a kill or a reboot, the number in the files may be that of another program, or of the new process. */
    @Test
    void theNumberOfAProcessThatDoesNotUseTheDirectoryPreventsNoStart(@TempDir Path elsewhere) throws IOException {
        assertThat(other.ask(START, elsewhere)).isEqualTo(OtherProcess.DONE);
        for (String content :
                List.of(other.pid() + "\n", ProcessHandle.current().pid() + "\n", "", "../self", "\0\0\0")) {
            Files.writeString(directory.resolve(RealDisk.LOCK), content);
            Files.writeString(directory.resolve(".owner"), content);
            OtherProcess.start(directory).close();
            assertThat(describeFiles()).containsOnlyKeys(RealDisk.LOCK, SegmentHeader.name(1));
        }
    }

    @Test
    void aCloseLeavesTheFilesOfANewDirectoryUnderTheSameName() throws IOException {
        Path node = directory.resolve("n1");
        try (FileLogStorage first = OtherProcess.start(node)) {
            Files.move(node, directory.resolve("moved"));
            assertThat(other.ask(START, node)).isEqualTo(OtherProcess.DONE);
        }
        assertThat(node.resolve(".owner")).exists();
    }

    private static void assumeProcessesCanBeInspected() {
        Linux.assume("/proc");
    }

    private String inUseBy(long pid) {
        return directory + " is in use by another process, " + pid + "; stop that process first";
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    private void readAllFiles() throws IOException {
        for (Path file : files()) {
            Files.readAllBytes(file);
        }
    }

    /** Opens no lock file, because that would end its lock. */
    private Map<String, String> describeFiles() throws IOException {
        Map<String, String> described = new TreeMap<>();
        for (Path file : files()) {
            String name = file.getFileName().toString();
            int content = SegmentHeader.number(name) > 0 ? Arrays.hashCode(Files.readAllBytes(file)) : 0;
            described.put(name, content + " " + Files.getLastModifiedTime(file));
        }
        return described;
    }

    private void assertASecondClassLoaderIsRefused() throws Exception {
        URL classes = RealDisk.class.getProtectionDomain().getCodeSource().getLocation();
        ClassLoader libraries = new ClassLoader(RealDisk.class.getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.startsWith(RealDisk.class.getPackageName())) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };
        try (URLClassLoader loader = new URLClassLoader(new URL[] {classes}, libraries);
                AutoCloseable disk = (AutoCloseable) loader.loadClass(RealDisk.class.getName())
                        .getConstructor(Path.class)
                        .newInstance(directory)) {
            assertThat(disk).isNotInstanceOf(RealDisk.class);
            assertThatThrownBy(() -> disk.getClass().getMethod("acquire").invoke(disk))
                    .cause()
                    .isInstanceOf(IOException.class)
                    .hasMessageEndingWith(IN_THIS_PROCESS);
        }
    }
}

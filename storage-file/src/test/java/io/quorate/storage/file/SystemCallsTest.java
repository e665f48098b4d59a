package io.quorate.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.quorate.spi.disk.DiskFile;
import io.quorate.testkit.disk.FaultyLibc;
import io.quorate.testkit.internal.platform.Child;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the system calls of a {@link RealDisk}. The simulated disk loses data that was not synced; this test shows that
 * the real disk syncs it. Skipped without a C compiler; {@code .ci/run} ensures that there is one.
 */
@Tag("process")
final class SystemCallsTest {
    private static final int LENGTH = 100_000;
    private static final int SYNCS = 20;

    @TempDir
    Path root;

    private static byte[] content() {
        byte[] bytes = new byte[LENGTH];
        for (int i = 0; i < LENGTH; i++) {
            bytes[i] = (byte) (i * 31 + (i >>> 8));
        }
        return bytes;
    }

    /** Runs in a separate process. Its clock advances by an hour at each reading. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws IOException {
            AtomicLong nanos = new AtomicLong();
            try (RealDisk disk = new RealDisk(Path.of(arguments[0]), () -> nanos.addAndGet(3_600_000_000_000L), true)) {
                disk.acquire();
                try (DiskFile file = disk.create("a")) {
                    file.write(ByteBuffer.wrap(content()), 0);
                    for (int i = 0; i < SYNCS; i++) {
                        file.force();
                    }
                }
                disk.rename("a", "b");
                disk.sync();
            }
        }
    }

    /** Appends the content in pieces to a file of zeros, in a separate process. */
    static final class Appending {
        private Appending() {}

        public static void main(String[] arguments) throws IOException {
            try (DiskFile file = new RealDisk(Path.of(arguments[0])).create("a")) {
                file.write(ByteBuffer.allocate(2 * LENGTH), 0);
                for (int at = 0; at < LENGTH; at += LENGTH / SYNCS) {
                    file.appendDurably(ByteBuffer.wrap(content(), at, LENGTH / SYNCS), at);
                }
            }
        }
    }

    /** Opens a directory in a separate process. */
    static final class Opening {
        private Opening() {}

        public static void main(String[] arguments) throws IOException {
            try (RealDisk disk = new RealDisk(Path.of(arguments[0]))) {
                disk.acquire();
            }
        }
    }

    /** Runs a program on the directory {@code n1}, whose disk has a fault. Returns its exit code. */
    private static int run(Class<?> program, Path home, String fault) throws IOException, InterruptedException {
        Map<String, String> environment = FaultyLibc.compile(home)
                .environment(home.toString(), Files.writeString(home.resolve("fault"), fault), home.resolve("trace"));
        Child.Result result = Child.java(program)
                .add(home.resolve("n1").toString())
                .with(environment)
                .run();
        System.out.print(result.output());
        return result.exitCode();
    }

    @Test
    void filesAndDirectoriesAreSyncedAndShortWritesCompleted() throws Exception {
        Linux.assume("gcc", FaultyLibc.isAvailable());
        Path home = root.toRealPath();
        Path directory = Files.createDirectory(home.resolve("n1"));
        assertThat(run(Program.class, home, "short")).isZero();
        List<String> trace = Files.readAllLines(home.resolve("trace"));
        List<String> expected = new ArrayList<>(Collections.nCopies(SYNCS, "fdatasync " + directory.resolve("a")));
        expected.add(0, "fsync " + home);
        expected.add("fsync " + directory);
        assertThat(trace)
                .filteredOn(call -> !call.startsWith("statx"))
                .as("an operator has created the directory, so its name may not be durable")
                .isEqualTo(expected);
        assertThat(trace)
                .filteredOn(("statx " + directory.resolve("a"))::equals)
                .as("a sync looks at the file only after a change of the directory")
                .hasSizeBetween(2, 4);
        assertThat(Files.readAllBytes(directory.resolve("b"))).isEqualTo(content());
    }

    @ParameterizedTest
    @CsvSource({"none, 1, 0", "cached, 0, 1", "short, 1, 1"})
    void anAppendIsOneDirectWriteOrElseEndsWithASync(String fault, int direct, int syncs) throws Exception {
        Linux.assume("gcc", FaultyLibc.isAvailable());
        Path home = root.toRealPath();
        assumeThat(Files.getFileStore(home).type())
                .as("a file system with direct writes")
                .isIn("ext4", "xfs", "btrfs");
        Path file = Files.createDirectory(home.resolve("n1")).resolve("a");

        assertThat(run(Appending.class, home, fault)).isZero();

        List<String> trace = Files.readAllLines(home.resolve("trace"));
        assertThat(Collections.frequency(trace, "O_DSYNC " + file)).isEqualTo(direct * SYNCS);
        assertThat(Collections.frequency(trace, "fdatasync " + file)).isEqualTo(syncs * SYNCS);
        assertThat(Files.readAllBytes(file)).isEqualTo(Arrays.copyOf(content(), 2 * LENGTH));
    }

    /** The replica then removes its unused files and frees space. */
    @Test
    void aFullDiskCanBeOpened() throws Exception {
        Linux.assume("gcc", FaultyLibc.isAvailable());
        Path home = root.toRealPath();
        assertThat(run(Opening.class, home, "space")).isZero();
        assertThat(home.resolve("n1/LOCK"))
                .as("a file that could not be written")
                .isEmptyFile();
    }
}

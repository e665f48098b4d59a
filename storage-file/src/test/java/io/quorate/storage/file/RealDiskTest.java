package io.quorate.storage.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIOException;

import io.quorate.spi.LogWrite;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.disk.DiskFile;
import io.quorate.testkit.internal.platform.Child;
import io.quorate.testkit.internal.platform.Linux;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that need a real file system and a real process. */
@Tag("slow")
final class RealDiskTest {
    private static final LogWrite VOTE = LogWrite.of(Cell.PROTOCOL, new byte[] {1});

    @TempDir
    Path root;

    private Path directory;
    private Path segment;

    @BeforeEach
    void names() {
        directory = root.resolve("n1");
        segment = directory.resolve("segment-0000000001.log");
    }

    private FileLogStorage storage() {
        return new FileLogStorage(new FileSettings(directory, FileSettings.MIN_SEGMENT, 1 << 20, true));
    }

    /** Locks a directory until the process is killed. */
    static final class Holder {
        private Holder() {}

        public static void main(String[] arguments) throws IOException {
            new FileLogStorage(new FileSettings(Path.of(arguments[0]))).recover();
            System.out.println("held");
            if (System.in.read() >= 0) {
                throw new IllegalStateException("unexpected input");
            }
        }
    }

    @Test
    void anotherProcessIsRefusedAtOnceAndLetInWhenTheHolderIsKilled() throws Exception {
        try (Child holder = Child.java(Holder.class).add(directory.toString()).converse()) {
            BufferedReader said = holder.answers();
            // With "mvn test", Logback first reports that it has found several configurations.
            assertThat(said.lines().filter("held"::equals).findFirst()).isPresent();
            try (FileLogStorage refused = storage()) {
                assertThatThrownBy(refused::recover)
                        .isInstanceOf(IOException.class)
                        .hasMessage(directory + " is in use by another process, " + holder.pid()
                                + "; stop that process first");
            }
        }
        try (FileLogStorage next = storage()) {
            next.recover();
            next.write(VOTE);
        }
    }

    @Test
    void anInterruptEndsTheStorageAndHarmsNothing() throws IOException {
        try (FileLogStorage storage = storage()) {
            storage.recover();
            storage.write(LogWriteOf.entries(1, "acknowledged"));
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> storage.write(VOTE)).isInstanceOf(ClosedByInterruptException.class);
            assertThat(Thread.interrupted()).isTrue();
            assertThatThrownBy(() -> storage.write(VOTE)).hasMessageContaining("out of use since its first failure");
        }
        try (FileLogStorage storage = storage()) {
            assertThat(storage.recover().log().last()).isEqualTo(1);
        }
    }

    @Test
    void aSegmentThatIsDeletedUnderARunningReplicaIsNoticedByTheNextWrite() throws IOException {
        try (FileLogStorage storage = storage()) {
            storage.recover();
            storage.write(VOTE);
            Files.delete(segment);
            assertThatThrownBy(() -> storage.write(VOTE))
                    .isInstanceOf(NoSuchFileException.class)
                    .hasMessageContaining(segment.toString());
        }
    }

    @Test
    void aSegmentThatIsReplacedUnderARunningReplicaIsNoticedByTheNextWrite() throws IOException {
        try (FileLogStorage storage = storage()) {
            storage.recover();
            storage.write(VOTE);
            Files.copy(segment, root.resolve("copy"));
            Files.move(root.resolve("copy"), segment, StandardCopyOption.REPLACE_EXISTING);
            assertThatThrownBy(() -> storage.write(VOTE)).hasMessageContaining("was replaced by another file");
        }
    }

    /** By then, a sync no longer looks at the file itself. */
    @Test
    void aFileThatIsDeletedLongAfterAllOtherChangesIsNoticed() throws IOException {
        AtomicLong nanos = new AtomicLong();
        try (RealDisk disk = new RealDisk(directory, () -> nanos.addAndGet(3_600_000_000_000L), true)) {
            disk.acquire();
            DiskFile file = disk.create("a");
            file.force();
            Object before = Files.getAttribute(directory, "unix:ctime");
            Files.delete(directory.resolve("a"));
            while (Files.getAttribute(directory, "unix:ctime").equals(before)) {
                Files.delete(Files.createFile(directory.resolve("other")));
            }
            assertThatThrownBy(file::force).isInstanceOf(NoSuchFileException.class);
        }
    }

    /** A direct write repeats the earlier bytes of its page, also those that were written through the cache. */
    @Test
    void appendsOfAllSizesKeepTheEarlierBytesAndTheSizeOfTheFile() throws IOException {
        Random random = new Random(1);
        byte[] expected = new byte[(2 << 20) + 8];
        try (DiskFile file = new RealDisk(root).create("a")) {
            file.write(ByteBuffer.wrap(expected), 0);
            random.nextBytes(expected);
            for (int at = 0; at < expected.length; ) {
                int count = Math.min(expected.length - at, sizeOfAppend(random, at));
                file.appendDurably(ByteBuffer.wrap(expected, at, count), at);
                at += count;
                if (random.nextInt(5) == 0) {
                    expected[at - 1]++;
                    file.write(ByteBuffer.wrap(expected, at - 1, 1), at - 1);
                }
            }
        }
        assertThat(Arrays.mismatch(Files.readAllBytes(root.resolve("a")), expected))
                .isEqualTo(-1);
    }

    /** Each size needs a larger buffer than the one before, or just fills it. Then some need several writes. */
    @Test
    void largeAppendsAreDirectAndKeepTheEarlierBytesOfTheirPage() throws IOException {
        int max = AlignedBuffer.MAX_BYTES;
        byte[] expected = new byte[8 * max];
        try (DiskFile file = new RealDisk(root).create("a")) {
            file.write(ByteBuffer.wrap(expected), 0);
            new Random(1).nextBytes(expected);
            int at = DiskFile.PAGE - 1;
            file.appendDurably(ByteBuffer.wrap(expected, 0, at), 0);
            Linux.assume("direct writes", file.appendsDirectly());
            for (int count : new int[] {max / 8, max / 8 + 1, max, 7, max + 3 * DiskFile.PAGE, 3 * max, 7}) {
                List<ByteBuffer> parts =
                        List.of(ByteBuffer.wrap(expected, at, 3), ByteBuffer.wrap(expected, at + 3, count - 3));
                assertThat(file.appendDirectly(parts, at)).as("%d bytes", count).isTrue();
                assertThat(parts.get(1).remaining()).isEqualTo(count - 3);
                at += count;
            }
            assertThat(Arrays.mismatch(Files.readAllBytes(root.resolve("a")), 0, at, expected, 0, at))
                    .isEqualTo(-1);
        }
    }

    /** The frames are written directly, or through the cache if they begin a segment. */
    @Test
    void largeFramesAreFoundAfterARestart() throws IOException {
        FileSettings settings = new FileSettings(directory, 8 << 20, 0, true);
        List<String> entries = IntStream.of(1, 300, 700, 1, 1_500, 3_000, 4_097, 1, 900, 260)
                .mapToObj(kib -> Integer.toString(kib).repeat(kib << 10).substring(0, kib << 10))
                .toList();
        try (FileLogStorage storage = new FileLogStorage(settings)) {
            storage.recover();
            for (int i = 0; i < entries.size(); i++) {
                storage.write(LogWriteOf.entries(i + 1, entries.get(i)));
            }
        }
        try (FileLogStorage storage = new FileLogStorage(settings)) {
            assertThat(storage.recover().log().last()).isEqualTo(entries.size());
            for (int i = 0; i < entries.size(); i++) {
                assertThat(storage.read(i + 1, i + 1, 1).payload(0)).isEqualTo(ISO_8859_1.encode(entries.get(i)));
            }
        }
    }

    @Test
    void theBufferTakesOnlyASmallPartOfTheDirectMemory() {
        AlignedBuffer buffer = new AlignedBuffer(ByteBuffer::allocateDirect, () -> 20 << 20);
        assertThat(buffer.reserve(AlignedBuffer.MAX_BYTES)).isFalse();
        assertThat(buffer.reserve(512 << 10)).isTrue();
        assertThat(buffer.reserve((512 << 10) + 1)).isFalse();
    }

    @Test
    void aLackOfDirectMemoryLeavesLargeAppendsToTheCache() {
        AtomicLong attempts = new AtomicLong();
        AlignedBuffer buffer = new AlignedBuffer(
                bytes -> {
                    if (attempts.incrementAndGet() > 1) {
                        throw new OutOfMemoryError();
                    }
                    return ByteBuffer.allocateDirect(bytes);
                },
                () -> Long.MAX_VALUE);
        assertThat(buffer.reserve(AlignedBuffer.FIRST_BYTES + 1)).isFalse();
        assertThat(buffer.reserve(AlignedBuffer.FIRST_BYTES + 1)).isFalse();
        assertThat(buffer.reserve(AlignedBuffer.FIRST_BYTES)).isTrue();
        assertThat(attempts).hasValue(2);
    }

    /** Since Linux 6.6, tmpfs accepts O_DIRECT. It stands for FUSE here, which a test cannot mount. */
    @Test
    void anUnknownFileSystemGetsNoDirectWrites() throws IOException {
        Path memory = Path.of("/dev/shm");
        Linux.assume("/dev/shm", Files.isWritable(memory));
        Path path = Files.createTempFile(memory, "quorate", null);
        try (DiskFile file = new RealDisk(memory).open(path.getFileName().toString())) {
            file.write(ByteBuffer.allocate(2 * DiskFile.PAGE), 0);
            file.appendDurably(ByteBuffer.allocate(1), 0);
            assertThat(file.appendsDirectly()).isFalse();
        } finally {
            Files.delete(path);
        }
    }

    private static int sizeOfAppend(Random random, int at) {
        if (at < 1 << 20 && random.nextInt(20) == 0) {
            return AlignedBuffer.FIRST_BYTES + random.nextInt(2);
        }
        return random.nextInt(5) == 0
                ? DiskFile.PAGE - at % DiskFile.PAGE
                : 1 + random.nextInt(1 << random.nextInt(16));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void damageToTheNewestFrameIsNotTakenForAnUnfinishedWrite(boolean direct) throws IOException {
        try (FileLogStorage storage = new FileLogStorage(new FileSettings(directory, 1 << 20, 0, direct))) {
            storage.recover();
            storage.write(VOTE);
            storage.write(LogWriteOf.entries(1, "acknowledged"));
        }
        Files.writeString(
                segment, Files.readString(segment, ISO_8859_1).replace("acknowledged", "Acknowledged"), ISO_8859_1);
        try (FileLogStorage storage = storage()) {
            assertThatThrownBy(storage::recover).hasMessageContaining("frame 2, after index 0, is damaged");
        }
    }

    @Test
    void anEmptyDirectoryIsClosedToOthers() throws IOException {
        Files.createDirectory(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
        try (FileLogStorage storage = storage()) {
            storage.recover();
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
                .isEqualTo("rwx------");
    }

    @Test
    void aDirectoryOrSegmentThatOthersMayReadIsRefused() throws IOException {
        try (FileLogStorage storage = storage()) {
            storage.recover();
            storage.write(VOTE);
        }
        for (Path path : new Path[] {directory, segment}) {
            var before = Files.getPosixFilePermissions(path);
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
            try (FileLogStorage storage = storage()) {
                assertThatThrownBy(storage::recover)
                        .isInstanceOf(IOException.class)
                        .hasMessageStartingWith(path + " is open to other users (rwxr-xr-x)")
                        .hasMessageEndingWith("chmod o-rwx " + path);
            }
            Files.setPosixFilePermissions(path, before);
        }
    }

    @Test
    void theSuggestedCommandWorksInAShell() throws Exception {
        directory = Files.createDirectories(root.resolve("Application Support/it's $(echo n1)"));
        Files.createDirectory(directory.resolve("lost+found"));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        try (FileLogStorage storage = storage()) {
            String message = catchIOException(storage::recover).getMessage();
            ProcessBuilder shell = new ProcessBuilder("sh", "-c", message.substring(message.indexOf("chmod ")));
            assertThat(shell.directory(root.toFile()).start().waitFor()).isZero();
        }
        try (FileLogStorage storage = storage()) {
            storage.recover();
        }
    }

    @Test
    void aFileIsNoDirectory() throws IOException {
        Files.createFile(directory);
        try (FileLogStorage storage = storage()) {
            assertThatThrownBy(storage::recover)
                    .hasMessage(directory + " is not a directory: name one that belongs to this node alone");
        }
    }

    @Test
    void aLinkInPlaceOfAFileIsNotFollowed() throws IOException {
        Files.createDirectory(directory);
        Path elsewhere = Files.createFile(root.resolve("elsewhere"));
        Files.createSymbolicLink(directory.resolve("LOCK"), elsewhere);
        try (FileLogStorage storage = storage()) {
            assertThatThrownBy(storage::recover).isInstanceOf(IOException.class);
        }
        assertThat(elsewhere).isEmptyFile();
    }
}

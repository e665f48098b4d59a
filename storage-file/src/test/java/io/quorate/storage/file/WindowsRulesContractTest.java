package io.quorate.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.quorate.api.EntryKind;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Mark;
import io.quorate.testkit.contract.LogStorageContract;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Runs the contract on a file system in memory that has the names of Windows, no POSIX attributes and no directory sync.
 * {@code tools/scripts/windows} runs it on a JDK for Windows.
 */
final class WindowsRulesContractTest extends LogStorageContract {
    /** Small, so that the tests rename and remove many segments. */
    private static final long SEGMENT_BYTES = 64 << 10;

    private final FileSystem windows = Jimfs.newFileSystem(Configuration.windows());
    private final List<String> violations = new CopyOnWriteArrayList<>();

    @BeforeEach
    void moveTheDirectoryOfTheContract(TestInfo test) throws IOException, IllegalAccessException {
        assumeFalse(
                test.getTags().contains("process") || test.getDisplayName().startsWith("theSpaceOf"),
                "other processes and java.io.File cannot see a file system in memory");
        for (Field root : AnnotationSupport.findAnnotatedFields(getClass(), TempDir.class)) {
            root.setAccessible(true);
            root.set(this, Files.createDirectory(windows.getPath("C:\\quorate")));
        }
    }

    @AfterEach
    void noOpenFileHasLostItsName() throws IOException {
        windows.close();
        assertThat(violations).isEmpty();
    }

    @Test
    void aSegmentThatWasReadIsClosedBeforeItIsRetired() throws IOException {
        Path directory = windows.getPath("C:\\n1");
        try (LogStorage storage = open(directory)) {
            storage.recover();
            for (long index = 1; index <= 3; index++) {
                EntryBlock entry = new EntryBlock.Builder()
                        .add(EntryKind.COMMAND, Optional.empty(), new byte[(int) SEGMENT_BYTES / 2])
                        .build();
                entry.stamp(1);
                storage.write(new LogWrite(0, Mark.NONE, index, List.of(entry), Map.of()));
            }
            storage.read(1, 1, 1);
            storage.write(new LogWrite(0, new Mark(3, 1), 0, List.of(), Map.of()));
            assertThat(directory.resolve(SegmentHeader.name(1))).doesNotExist();
        }
    }

    @Override
    protected LogStorage open(Path directory) {
        assertThat(directory.getFileSystem()).isSameAs(windows);
        WindowsDisk disk = new WindowsDisk(new RealDisk(directory), violations::add);
        return new FileLogStorage(disk, SEGMENT_BYTES, 2 * SEGMENT_BYTES, new Random()::nextLong, Runnable::run);
    }
}

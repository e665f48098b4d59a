package io.quorate.spi.disk;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.quorate.spi.Mark;
import io.quorate.spi.Snapshot;
import io.quorate.spi.SnapshotStore.Draft;
import io.quorate.spi.SnapshotStore.Published;
import io.quorate.spi.tls.PemFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclFileAttributeView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Writes files on a file system in memory that has the attributes of Windows, and no directory sync. */
final class WindowsRulesTest {
    private final FileSystem windows = Jimfs.newFileSystem(Configuration.windows().toBuilder()
            .setAttributeViews("basic", "owner", "dos", "acl")
            .build());
    private final Path directory = windows.getPath("C:\\work");

    @AfterEach
    void close() throws IOException {
        windows.close();
    }

    private Snapshot take(byte... content) throws IOException {
        try (SnapshotDirectory store = new SnapshotDirectory(directory)) {
            Draft draft = store.begin(new Mark(10, 1));
            draft.write(ByteBuffer.wrap(content));
            return draft.publish().orElseThrow();
        }
    }

    @Test
    void aSnapshotIsPublishedAndReplaced() throws IOException {
        take((byte) 1);
        Snapshot newer = take((byte) 2);
        try (SnapshotDirectory store = new SnapshotDirectory(directory)) {
            assertThat(store.list()).containsExactly(new Published(newer, false));
        }
    }

    @Test
    void onlyItsOwnerMayReadARenewedKey() throws IOException {
        new PemFiles("ca", "old certificate", "old key").write(directory);
        new PemFiles("ca", "certificate", "key").write(directory);
        Path key = directory.resolve("key.pem");
        assertThat(key).hasContent("key");
        assertThat(Files.getFileAttributeView(key, AclFileAttributeView.class).getAcl())
                .extracting(AclEntry::principal)
                .containsExactly(Files.getOwner(key));
    }
}

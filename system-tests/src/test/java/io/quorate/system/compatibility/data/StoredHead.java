package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.internal.admin.BackupFile;
import io.quorate.spi.wire.WireInput;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The beginning of a snapshot, a backup or a position, by which a test proves that it has reached a format. The released
 * layouts are repeated here, so that this proof does not depend on the code under test.
 *
 * @param format the format of the head
 * @param index the last entry that the state contains
 */
record StoredHead(long format, long index) {
    static final int WITH_MARKER = 8;
    static final int WITH_TRUST = 10;

    private static final int HEADER_OF_SNAPSHOT_FILE = 64;

    /**
     * The position of a database.
     *
     * @param hasChanges true if a start has to repeat changes of sessions, timers or parts
     */
    record Position(int format, boolean hasChanges, StoredHead head) {
        static Position parse(String hex) throws IOException {
            ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(hex));
            int format = bytes.getInt();
            bytes.getLong(); // The cluster.
            boolean hasChanges = false;
            if (format == 2) {
                bytes.getLong(); // The first piece.
                long changes = bytes.getLong();
                long end = bytes.getLong();
                hasChanges = changes < end;
            }
            return new Position(format, hasChanges, read(bytes.array(), bytes.position()));
        }
    }

    /** Reads the newest snapshot of a node. */
    static StoredHead ofSnapshot(Node node) throws IOException {
        String name =
                String.format(Locale.ROOT, "snapshot-%019d.snap", node.status().snapshot());
        try (Stream<Path> files = Files.walk(node.directory())) {
            Path file = files.filter(path -> path.endsWith(name)).findAny().orElseThrow();
            return read(Files.readAllBytes(file), HEADER_OF_SNAPSHOT_FILE);
        }
    }

    static StoredHead ofBackup(Path file) throws IOException {
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        BackupFile.read(file).copy(file, Channels.newChannel(snapshot)::write);
        return read(snapshot.toByteArray(), 0);
    }

    /** Waits until a database has committed an entry, in a position of format 2 with changes and failures. */
    static void awaitPositionInPieces(Node node, long index) {
        Position position = node.await("commits index " + index + " as changes of its position")
                .until(() -> Position.parse(node.ask("position")), now -> now.head.index >= index && now.hasChanges);
        assertThat(position.head.format).as("the head of %s", node).isEqualTo(WITH_MARKER);
    }

    private static StoredHead read(byte[] bytes, int from) throws IOException {
        WireInput head = WireInput.readFrom(new ByteArrayInputStream(bytes, from, bytes.length - from), bytes.length);
        return new StoredHead(head.number(), head.number());
    }
}

package io.quorate.system.compatibility.data.formats;

import io.quorate.spi.Release;
import java.util.Locale;

/** The formats that have a version. The versions are read from the main code, so a test alone cannot raise one. */
enum Format {
    LOG_SEGMENT("io.quorate.storage.file.SegmentHeader", "VERSION"),
    SNAPSHOT_FILE("io.quorate.storage.file.SnapshotHeader", "VERSION"),
    TYPES_FILE("io.quorate.storage.file.TypesFile", "VERSION"),
    SNAPSHOT_HEAD("io.quorate.internal.state.SnapshotHead", "VERSION"),
    SNAPSHOT_HEAD_WITH_FAILURES("io.quorate.internal.state.SnapshotHead", "WITH_FAILURES"),
    SNAPSHOT_HEAD_WITH_MARKER("io.quorate.internal.state.SnapshotHead", "WITH_MARKER"),
    SNAPSHOT_HEAD_WITH_EVENTS("io.quorate.internal.state.SnapshotHead", "WITH_EVENTS"),
    SNAPSHOT_HEAD_WITH_TRUST("io.quorate.internal.state.SnapshotHead", "WITH_TRUST"),
    EVENTS("io.quorate.internal.format.RetainedEvents", "VERSION"),
    SNAPSHOT_NOTES("io.quorate.internal.format.NotesSection", "VERSION"),
    POSITION("io.quorate.internal.state.StorePosition", "VERSION"),
    POSITION_IN_PIECES("io.quorate.internal.state.StorePosition", "IN_PIECES"),
    POSITION_WITH_EVENTS("io.quorate.internal.state.StorePosition", "WITH_EVENTS"),
    IDENTITY("io.quorate.internal.data.IdentityFormat", "VERSION"),
    RAFT_STATE("io.quorate.raft.RaftState", "VERSION"),
    OMNIPAXOS_STATE("io.quorate.omnipaxos.PaxosState", "VERSION"),
    CONFIGURATION("io.quorate.spi.ConfigurationFormat", "VERSION"),
    BACKUP("io.quorate.internal.admin.BackupFile", "VERSION"),
    SHAPE("io.quorate.internal.shape.Shape", "VERSION"),
    BACKUP_WITH_TYPES("io.quorate.internal.admin.BackupFile", "VERSION_WITH_TYPES"),
    FRAME("io.quorate.spi.Release", "PRESENT"),
    /** The format that a frame has until the receiver is known to read a newer one. */
    OLDEST_FRAME("io.quorate.spi.Release", "PRESENT"),
    HANDSHAKE("io.quorate.transport.tcp.Handshake", "FORMAT");

    private final String owner;
    private final String constant;

    Format(String owner, String constant) {
        this.owner = owner;
        this.constant = constant;
    }

    /** Returns the name and the present version, such as {@code snapshot-head=6}. */
    String withVersion() {
        Object value = Internals.field(Internals.type(owner), constant);
        Object version = value;
        if (value instanceof Release release) {
            version = this == OLDEST_FRAME ? release.oldest() : release.newest();
        }
        return name().toLowerCase(Locale.ROOT).replace('_', '-') + "=" + version;
    }
}

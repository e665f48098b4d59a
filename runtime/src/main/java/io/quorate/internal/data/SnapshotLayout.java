package io.quorate.internal.data;

import io.quorate.spi.Snapshot;

/**
 * The two names of a stored snapshot. Equal states can have different notes, or none, so replicas compare and share the
 * other bytes.
 *
 * @param whole the name of all stored bytes
 * @param compared the name of the bytes without the notes
 * @param notesAt the number of bytes before the notes, which are the same under both names
 */
public record SnapshotLayout(Snapshot whole, Snapshot compared, long notesAt) {
    public static SnapshotLayout withoutNotes(Snapshot snapshot) {
        return new SnapshotLayout(snapshot, snapshot, snapshot.length());
    }

    public boolean hasNotes() {
        return !whole.equals(compared);
    }

    public boolean isNamed(Snapshot name) {
        return whole.equals(name) || compared.equals(name);
    }

    /** Returns the offset at which a byte of the snapshot with one of the two names is stored. */
    public long stored(Snapshot name, long offset) {
        return offset < notesAt ? offset : offset + whole.length() - name.length();
    }
}

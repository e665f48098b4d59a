package io.quorate.internal.setup;

import io.quorate.api.StartException;
import io.quorate.api.StartException.Subject;
import io.quorate.internal.data.IdentityFormat;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.MalformedException;
import io.quorate.spi.Recovery;
import java.io.IOException;
import java.util.Optional;

/** Recovers a storage, unless an incompatible build of Quorate has written it. */
public final class StorageRecovery {
    private StorageRecovery() {}

    /**
     * Recovers a storage whose identity this release can read. A recovery may rewrite and remove files that only the
     * other build understands, so the identity is checked first if the storage allows it.
     *
     * @throws StartException if this release cannot read the identity
     */
    public static Recovery recover(LogStorage storage) throws IOException {
        return recover(storage, Optional.empty());
    }

    /** Does the same, and may pass the entries on. */
    static Recovery recover(LogStorage storage, Optional<RecoveredEntries> entries) throws IOException {
        storage.peekIdentity().ifPresent(StorageRecovery::check);
        Recovery recovery = entries.isPresent() ? storage.recover(entries.get()) : storage.recover();
        recovery.cell(Cell.IDENTITY).ifPresent(StorageRecovery::check);
        if (entries.isPresent()) {
            entries.get().readUnlessShown(storage, recovery);
        }
        return recovery;
    }

    /** Throws a {@link StartException} if this release cannot read an identity. */
    public static void check(byte[] identity) {
        try {
            IdentityFormat.identity(identity);
        } catch (MalformedException e) {
            throw unreadable(e);
        }
    }

    /** Returns the refusal of a record that the storage has returned, but that this release cannot decode. */
    static StartException unreadable(MalformedException cause) {
        return new StartException(
                Subject.STORAGE,
                "the storage holds records that this release cannot read: " + cause.getMessage()
                        + ". If a newer release has used the directory, start that release. Otherwise the records are"
                        + " damaged: keep the directory, and replace this node",
                cause);
    }
}

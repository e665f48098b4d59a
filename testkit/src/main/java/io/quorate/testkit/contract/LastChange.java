package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.Mark;
import io.quorate.spi.SnapshotStore.Draft;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;

/** The last change before the power fails. Each kind has its own directory, so that no later write syncs it. */
enum LastChange {
    APPEND,
    CELL,
    TRUNCATION,
    BEGINNING,
    SNAPSHOT;

    private static final LogWrite FIRST = StorageCase.append(1, 1, "a", "b", "c");

    /** Makes each change in another process, lets the power fail, and expects the change. */
    static void checkAll(StorageCase test) throws Exception {
        Map<LastChange, PowerFailure> failures = new EnumMap<>(LastChange.class);
        for (LastChange change : values()) {
            Path directory = test.root.resolve(change.name());
            try (LogStorage storage = test.open(directory)) {
                storage.recover();
                storage.write(FIRST);
            }
            failures.put(change, new PowerFailure(directory, test.root.resolve("synced-" + change)));
        }
        StorageProcess.run(LastChange.class, test, test.root, 0);
        for (PowerFailure failure : failures.values()) {
            failure.strike();
        }
        for (LastChange change : values()) {
            try (LogStorage storage = test.open(test.root.resolve(change.name()))) {
                assertThat(change.isIn(storage))
                        .withFailMessage(
                                "the power failed after an acknowledged %s, which is lost; sync it before the return",
                                change)
                        .isTrue();
            }
        }
    }

    private void make(LogStorage storage) throws IOException {
        switch (this) {
            case APPEND -> storage.write(StorageCase.append(4, 1, "d"));
            case CELL -> storage.write(LogWrite.of(Cell.PROTOCOL, StorageCase.bytes("vote")));
            case TRUNCATION -> storage.write(StorageCase.truncate(3));
            case BEGINNING -> storage.write(StorageCase.beginAfter(2, 1));
            case SNAPSHOT -> {
                Draft draft = storage.snapshots().begin(new Mark(2, 1));
                draft.write(ByteBuffer.wrap(StorageCase.bytes("state")));
                draft.publish();
            }
        }
    }

    private boolean isIn(LogStorage storage) throws IOException {
        var found = storage.recover();
        return switch (this) {
            case APPEND -> found.log().last() == 4;
            case CELL -> found.cell(Cell.PROTOCOL).isPresent();
            case TRUNCATION -> found.log().last() == 2;
            case BEGINNING -> found.base().index() == 2;
            case SNAPSHOT -> !storage.snapshots().list().isEmpty();
        };
    }

    /**
     * Makes the changes, and ends without a close.
     *
     * @param args the class of the test, and the parent of the directories
     */
    public static void main(String[] args) throws Exception {
        Map<LastChange, LogStorage> storages = new EnumMap<>(LastChange.class);
        for (LastChange change : values()) {
            storages.put(
                    change,
                    StorageProcess.storage(
                            args[0], Path.of(args[1], change.name()).toString()));
            storages.get(change).recover();
        }
        for (LastChange change : values()) {
            change.make(storages.get(change));
        }
        Runtime.getRuntime().halt(0);
    }
}

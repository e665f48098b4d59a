package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.EntryKind;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.Mark;
import io.quorate.spi.support.Invariant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests every {@link LogStorage}. The test of a storage extends this class and opens the storage:
 *
 * <pre>
 * final class MyStorageTest extends LogStorageContract {
 *     &#64;Override
 *     protected LogStorage open(Path directory) {
 *         return new MyStorage(directory);
 *     }
 * }
 * </pre>
 *
 * <p>Some tests copy or damage the directory. They are skipped if the storage keeps data elsewhere, for instance on a
 * database server, which the tests find out themselves. The class of the test needs a constructor without parameters,
 * because some tests also run it in another process. That process gets all system properties whose names begin with
 * {@code contract.}, so one of them can hold the address of a server. On Linux, tests also simulate a failure of the power
 * and a disk that refuses all writes. Elsewhere, they are skipped. The power failure needs a file system on a real disk.
 *
 * <p>Check your database's defaults against these requirements, which the contract tests:
 *
 * <ul>
 *   <li>The database must not auto-commit in the middle of a large write.
 *   <li>It must report corruption. Some databases silently drop everything after a bad checksum.
 *   <li>It must free or reuse the space of removed entries.
 *   <li>Its caches must be bounded: a process with a 64 MiB heap must handle a log and a snapshot of that size.
 * </ul>
 *
 * <p>The contract may well miss a bug, so test these cases yourself:
 *
 * <ul>
 *   <li>a missing sync of the types, a download or a snapshot's directory;
 *   <li>corruption of the types, a draft or a previously listed snapshot;
 *   <li>a {@code peekIdentity} that writes, and a second {@code close} that affects the directory's next user;
 *   <li>off-heap caches, and a database server's syncs, checksums and disk usage.
 * </ul>
 */
public abstract class LogStorageContract extends SnapshotStorageContract {
    /**
     * A new storage is empty.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aNewStorageIsEmpty() throws Exception {
        opened().close();
        opened().close();
    }

    /**
     * Payloads, kinds, rounds and proposals are recovered as they were written.
     *
     * @throws Exception fails the test
     */
    @Test
    public void entriesComeBackByteByByte() throws Exception {
        byte[] everyByte = new byte[256];
        for (int i = 0; i < everyByte.length; i++) {
            everyByte[i] = (byte) i;
        }
        useAndReopen(storage -> {
            storage.write(
                    new LogWrite(0, Mark.NONE, 1, List.of(command(1, everyByte), command(2, bytes("b"))), Map.of()));
            storage.write(append(3, 2, "c", "d", "e"));
            written.readAll(storage);
        });
    }

    /**
     * The recovered range has the correct kinds and rounds, in the longest possible runs.
     *
     * @throws Exception fails the test
     */
    @Test
    public void recoverySaysKindAndRoundOfEveryEntry() throws Exception {
        useAndReopen(storage -> {
            List<EntryBlock> blocks = new ArrayList<>();
            for (EntryKind kind : EntryKind.values()) {
                blocks.add(EntryBlock.of(kind, kind.code() / 2 + 5L, bytes(kind.name())));
            }
            storage.write(new LogWrite(0, Mark.NONE, 1, blocks, Map.of()));
            storage.write(append(5, 1L << 60, "large round"));
            storage.write(append(6, 1L << 60, "same round"));
        });
    }

    /**
     * Entries without a payload are recovered.
     *
     * @throws Exception fails the test
     */
    @Test
    public void anEmptyPayloadIsAnEntryToo() throws Exception {
        useAndReopen(storage -> {
            storage.write(
                    new LogWrite(0, Mark.NONE, 1, List.of(EntryBlock.of(EntryKind.NOOP, 1, new byte[0])), Map.of()));
            storage.write(append(2, 1, ""));
        });
    }

    /**
     * Entries and cells of several MiB, and writes of many entries, are recovered.
     *
     * @throws Exception fails the test
     */
    @Test
    @Timeout(
            value = 300,
            threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // A server needs a round trip for each entry.
    public void largeEntriesAndLargeWritesAreWritesLikeAnyOther() throws Exception {
        byte[] large = new byte[3 << 20];
        Arrays.fill(large, (byte) 7);
        large[large.length - 1] = 8;
        EntryBlock.Builder many = new EntryBlock.Builder();
        for (int i = 0; i < 70_000; i++) {
            many.add(EntryKind.COMMAND, Optional.empty(), bytes("entry " + i));
        }
        useAndReopen(storage -> {
            storage.write(new LogWrite(0, Mark.NONE, 1, List.of(command(1, large)), Map.of()));
            storage.write(new LogWrite(0, Mark.NONE, 2, List.of(many.build()), Map.of(Cell.EPOCH, large)));
        });
    }

    /**
     * A write to one cell leaves the other cells unchanged.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aCellHoldsWhatWasLastWrittenToItAndOthersAreLeftAlone() throws Exception {
        useAndReopen(storage -> {
            for (Cell cell : Cell.values()) {
                storage.write(LogWrite.of(cell, bytes(cell.name())));
            }
            storage.write(LogWrite.of(Cell.PROTOCOL, bytes("first vote, a long one")));
            storage.write(LogWrite.of(Cell.EPOCH, new byte[0]));
            storage.write(LogWrite.of(Cell.PROTOCOL, bytes("second")));
        });
    }

    /**
     * A write that truncates, appends and sets cells does all of it.
     *
     * @throws Exception fails the test
     */
    @Test
    public void entriesAndCellsOfOneWriteAreThereTogether() throws Exception {
        useAndReopen(storage -> {
            storage.write(append(1, 1, "a", "b", "c"));
            Map<Cell, byte[]> cells = new EnumMap<>(Cell.class);
            cells.put(Cell.PROTOCOL, bytes("vote"));
            cells.put(Cell.EPOCH, bytes("epoch"));
            storage.write(new LogWrite(2, Mark.NONE, 2, List.of(command(3, bytes("B"))), cells));
        });
    }

    /**
     * A write truncates before it appends.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aWriteTruncatesBeforeItAppends() throws Exception {
        useAndReopen(storage -> {
            storage.write(append(1, 1, "a", "b", "c"));
            storage.write(replace(2, 2, 2, "B", "C", "D", "E"));
            written.readAll(storage);
            storage.write(replace(4, 4, 3, "d"));
            written.readAll(storage);
            storage.write(replace(4, 4, 4, "the same range again"));
            written.readAll(storage);
        });
    }

    /**
     * Truncated entries cannot be read, and a recovery does not return them.
     *
     * @throws Exception fails the test
     */
    @Test
    public void whatWasTruncatedIsGoneForGood() throws Exception {
        useAndReopen(storage -> {
            storage.write(append(1, 1, "a", "b"));
            storage.write(append(3, 1, "c", "d"));
            storage.write(truncate(2));
            mustFail("a read of the truncated entry 2", () -> storage.read(1, 2, 100));
        });
        useAndReopen(storage -> storage.write(append(2, 2, "B")));
    }

    /**
     * A truncation may remove all entries.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aLogCanBeTruncatedToNothing() throws Exception {
        useAndReopen(storage -> {
            storage.write(append(1, 1, "a", "b"));
            storage.write(truncate(1));
        });
        useAndReopen(storage -> storage.write(append(1, 2, "A")));
    }

    /**
     * The process is killed after every write, without a close.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aWriteIsDurableWhenItReturns() throws Exception {
        try (LogStorage storage = opened()) {
            for (int i = 1; i <= 6; i++) {
                storage.write(append(i, 1, "entry " + i));
                killed("entry-" + i).close();
                storage.write(LogWrite.of(Cell.PROTOCOL, bytes("vote " + i)));
                killed("vote-" + i).close();
            }
            storage.write(truncate(3));
            killed("truncated").close();
        }
    }

    /**
     * An entry with one wrong byte is never returned. Either the recovery fails or the read. This test finds the payload in
     * the files, and is skipped for a storage that compresses it or keeps it on a server.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aDamagedEntryIsNeverReturned() throws Exception {
        String payload = "the disk will change one byte of this text";
        try (LogStorage storage = opened()) {
            storage.write(append(1, 1, payload));
            storage.write(append(2, 1, "b"));
            storage.write(append(3, 1, "c"));
        }
        recoverDamaged(payload);
    }

    /**
     * A cell with one wrong byte is never returned, because a replica could then vote twice.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aDamagedCellIsNeverReturned() throws Exception {
        String vote = "the disk will change one byte of this vote";
        try (LogStorage storage = opened()) {
            storage.write(LogWrite.of(Cell.PROTOCOL, bytes(vote)));
            storage.write(append(1, 1, "a"));
            storage.write(append(2, 1, "b"));
        }
        recoverDamaged(vote);
    }

    private void recoverDamaged(String text) throws Exception {
        damage(bytes(text));
        try (LogStorage storage = written.check(storage())) {
            storage.recover();
        } catch (IOException e) {
            assertThat(e).as("the damage").hasMessageNotContaining("in use");
        } catch (Invariant.Violation e) {
            throw new AssertionError(
                    "one byte of the first of three writes was changed on the disk. Expected an IOException, but "
                            + e.getMessage() + ". Use checksums, and do not let the database drop damaged data",
                    e);
        }
    }

    /**
     * A reopened log continues at its end.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aLogGrowsOverManyLives() throws Exception {
        for (int life : new int[] {1, 2, 3, 4, 5}) {
            useAndReopen(storage -> {
                for (int i = 0; i < 50; i++) {
                    storage.write(append(written.last() + 1, life, "x".repeat(i * 20), "y"));
                }
                storage.write(LogWrite.of(Cell.IDENTITY, bytes("life " + life)));
            });
        }
    }

    /**
     * A read returns the first of the requested entries, and stays within its budget of bytes.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aReadGivesABeginningOfWhatIsWantedWithinItsBudget() throws Exception {
        try (LogStorage storage = opened()) {
            storage.write(append(1, 1, "a", "bb", "ccc"));
            storage.write(append(4, 2, "dddd", "eeeee"));
            storage.write(replace(5, 5, 3, "EEEEE", "ffffff"));
            for (int from = 1; from <= 6; from++) {
                for (int to = from; to <= 6; to++) {
                    for (int budget : new int[] {1, 40, 80, 120, 1000, Integer.MAX_VALUE}) {
                        EntryBlock block = storage.read(from, to, budget);
                        assertThat(block.count())
                                .as("entries of read(%d, %d, %d)", from, to, budget)
                                .isBetween(1, to - from + 1);
                        assertThat(block.count() == 1 || block.size() <= budget)
                                .as("%d bytes for a budget of %d", block.size(), budget)
                                .isTrue();
                    }
                }
            }
        }
    }

    /**
     * A read always returns at least one entry.
     *
     * @throws Exception fails the test
     */
    @Test
    public void theFirstEntryComesEvenIfItIsLargerThanTheBudget() throws Exception {
        try (LogStorage storage = opened()) {
            storage.write(append(1, 1, "x".repeat(10_000), "y"));
            EntryBlock block = storage.read(1, 2, 10);
            assertThat(block.count()).as("entries of read(1, 2, 10)").isEqualTo(1);
        }
    }

    /**
     * The log of an old cluster has indexes and rounds that do not fit into 32 bits.
     *
     * @throws Exception fails the test
     */
    @Test
    public void largeIndexesAreIndexesLikeAnyOther() throws Exception {
        long base = (1L << 33) - 2;
        long round = 1L << 60;
        useAndReopen(storage -> {
            storage.write(beginAfter(base, round));
            storage.write(append(base + 1, round, "a", "b", "c", "d"));
            written.readAll(storage);
            storage.write(replace(base + 3, base + 3, round + 1, "C"));
        });
    }

    /**
     * Truncations and beginnings work at any index. A database that compares keys byte by byte needs the highest byte first.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aRangeOfEntriesMayCrossAnyNumber() throws Exception {
        String[] many = new String[20];
        Arrays.fill(many, "x");
        for (long number : new long[] {100, 1 << 8, 1 << 16, 1L << 31, 1L << 32}) {
            try (LogStorage storage = opened()) {
                storage.write(beginAfter(number - 10, 1));
                storage.write(append(number - 9, 1, many));
                storage.write(truncate(number - 5));
            }
            try (LogStorage storage = opened()) {
                storage.write(append(number - 5, 2, many));
                storage.write(beginAfter(number + 5, 2));
            }
        }
        opened().close();
    }

    /**
     * A read outside the log fails. It never returns fewer entries instead.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aReadOfWhatIsNotThereFails() throws Exception {
        for (long[] range : new long[][] {{1, 4}, {4, 4}, {9, 10}, {0, 1}}) {
            Path directory = root.resolve("n" + range[0] + "-" + range[1]);
            try (LogStorage storage = open(directory)) {
                storage.recover();
                storage.write(append(1, 1, "a", "b", "c"));
                mustFail(
                        "a read of entries " + range[0] + " to " + range[1] + " of 3",
                        () -> storage.read(range[0], range[1], 100));
            }
        }
    }

    /**
     * The storage keeps no array of its caller.
     *
     * @throws Exception fails the test
     */
    @Test
    public void whatTheCallerDoesWithItsArraysAfterwardsChangesNothing() throws Exception {
        byte[] content = bytes("vote");
        useAndReopen(storage -> {
            storage.write(LogWrite.of(Cell.PROTOCOL, content));
            Arrays.fill(content, (byte) 0);
            for (int i = 1; i <= 40; i++) {
                storage.write(append(i, 1, "x".repeat(100_000)));
            }
        });
    }

    /**
     * Two storages in one process are independent.
     *
     * @throws Exception fails the test
     */
    @Test
    public void directoriesHaveNothingInCommon() throws Exception {
        try (LogStorage storage = opened();
                LogStorage other = open(root.resolve("n2"))) {
            storage.write(append(1, 1, "mine"));
            assertThat(other.recover().log().isEmpty())
                    .as("a new directory has an empty log")
                    .isTrue();
            other.write(append(1, 7, "not mine", "nor this"));
            other.write(LogWrite.of(Cell.IDENTITY, bytes("another")));
        }
        opened().close();
    }

    /**
     * A second storage on the same directory is always refused.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aDirectoryThatIsInUseIsRefusedAndItsUserIsNotDisturbed() throws Exception {
        useAndReopen(storage -> {
            for (int i = 1; i <= 3; i++) {
                try (LogStorage second = storage()) {
                    mustFail("recover of a second storage on this directory, in the same process,", second::recover);
                }
                storage.write(append(i, 1, "still mine"));
            }
        });
    }

    /**
     * After a close, all calls fail and the directory does not change.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aClosedStorageTakesNothingMoreAndMayBeClosedAgain() throws Exception {
        LogStorage storage = storage();
        written.check(storage).recover();
        written.check(storage).write(append(1, 1, "a"));
        storage.close();
        storage.close();
        mustFail("a write after close", Exception.class, () -> storage.write(append(2, 1, "b")));
        mustFail("a read after close", Exception.class, () -> storage.read(1, 1, 100));
        opened().close();
    }

    /**
     * The name of a directory may contain characters that have a meaning in a URL.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aDirectoryMayHaveAnyName() throws Exception {
        assumeItRemembers();
        Path directory = root.resolve("my data #1 %41");
        try (LogStorage storage = written.check(open(directory))) {
            storage.recover();
            storage.write(append(1, 1, "a"));
        }
        try (LogStorage storage = written.check(open(directory))) {
            storage.recover();
        }
        if (isInItsDirectory()) {
            Files.move(directory, root.resolve("n1"));
            opened().close();
        }
    }

    /**
     * One thread at a time calls the storage, but not always the same one. Bind no transaction or lock to a thread.
     *
     * @throws Exception fails the test
     */
    @Test
    public void eachCallMayComeFromAnotherThread() throws Exception {
        try (LogStorage storage = elsewhere(this::opened)) {
            storage.write(append(1, 1, "a"));
            elsewhere(() -> storage.read(1, 1, 100));
            elsewhere(() -> {
                storage.write(append(2, 1, "b"));
                return null;
            });
        }
        opened().close();
    }

    /**
     * Each write of the types replaces all earlier bytes, is durable when it returns, and leaves the log unchanged.
     *
     * @throws Exception fails the test
     */
    @Test
    public void theLastWrittenTypesAreDurableBesideTheLog() throws Exception {
        byte[] first = new byte[70_000];
        new Random(1).nextBytes(first);
        byte[] second = bytes("shorter");
        try (LogStorage storage = opened()) {
            assertThat(storage.readTypes().map(types -> types.length))
                    .as("the length of the types of a new storage")
                    .isEmpty();
            assertThat(storage.writeTypes(first.clone()))
                    .as("the result of writeTypes, without which no replica starts")
                    .isTrue();
            if (isInItsDirectory()) {
                try (LogStorage copy = killed("first")) {
                    assertTypes(copy, first, "after a kill");
                }
            }
            storage.write(append(1, 1, "a"));
            storage.writeTypes(second.clone());
            assertTypes(storage, second, "after their second write");
            storage.write(beginAfter(1, 1));
        }
        try (LogStorage storage = opened()) {
            assertTypes(storage, second, "after a restart");
        }
    }

    private static void assertTypes(LogStorage storage, byte[] expected, String moment) throws IOException {
        FirstDifference.ofBytes("the types " + moment, storage.readTypes().orElse(new byte[0]), expected);
    }
}

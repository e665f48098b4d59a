package io.quorate.testkit.contract;

import static io.quorate.testkit.contract.Snapshots.TEN;
import static io.quorate.testkit.contract.Snapshots.TWENTY;
import static io.quorate.testkit.contract.Snapshots.assertContent;
import static io.quorate.testkit.contract.Snapshots.assertListed;
import static io.quorate.testkit.contract.Snapshots.content;
import static io.quorate.testkit.contract.Snapshots.download;
import static io.quorate.testkit.contract.Snapshots.downloadAfterKill;
import static io.quorate.testkit.contract.Snapshots.fill;
import static io.quorate.testkit.contract.Snapshots.name;
import static io.quorate.testkit.contract.Snapshots.take;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.LogStorage;
import io.quorate.spi.Mark;
import io.quorate.spi.Snapshot;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.SnapshotStore.Draft;
import io.quorate.spi.SnapshotStore.Published;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The part of {@link LogStorageContract} about the end of a draft: it is continued, removed or published. */
abstract class DraftStorageContract extends ProcessStorageContract {
    /** A storage may keep a download in steps, and drop the last one. Most storages keep a part of so many bytes. */
    private static final int KEPT = (4 << 20) + 4096;

    /**
     * A download continues, in the same process and in the next one. A storage may drop the end of the draft, but it must
     * keep a part of 64 MiB. Otherwise, a node with an unreliable link never gets a large snapshot.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aFetchKeepsWhatWasDownloaded() throws Exception {
        openedWithACell().close();
        for (boolean restart : new boolean[] {false, true}) {
            assertThat(resumes(KEPT, restart) || resumes(64 << 20, restart))
                    .withFailMessage(
                            "64 MiB of a snapshot were downloaded, but the next fetch of it%s returns an empty draft",
                            restart ? ", after a restart," : "")
                    .isTrue();
        }
    }

    private boolean resumes(int bytes, boolean restart) throws Exception {
        byte[] content = content(bytes + 1000, restart ? 1 : 2);
        try (LogStorage storage = opened()) {
            fill(storage.snapshots().fetch(name(TEN, content)), content, bytes);
            if (!restart) {
                return finish(storage, content) > 0;
            }
        }
        try (LogStorage storage = opened()) {
            return finish(storage, content) > 0;
        }
    }

    /** Completes a download. Returns the number of bytes that the draft had. */
    private static long finish(LogStorage storage, byte[] content) throws IOException {
        Draft draft = storage.snapshots().fetch(name(TEN, content));
        long kept = draft.length();
        assertThat(fill(draft, content, content.length).publish())
                .as("the result of publish, for a download that has continued at offset %d", kept)
                .contains(name(TEN, content));
        return kept;
    }

    /**
     * A fetch continues only a draft with the same index, round, length and checksum. It removes any other draft, also one of
     * an earlier process.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aFetchNeverContinuesTheDraftOfAnotherSnapshot() throws Exception {
        byte[] content = content(KEPT, 1);
        long length = 2L * KEPT;
        List<Snapshot> series = List.of(
                new Snapshot(TEN, length, 1),
                new Snapshot(TEN, length, 2),
                new Snapshot(TEN, length + 1, 2),
                new Snapshot(new Mark(10, 2), length + 1, 2),
                new Snapshot(TWENTY, length + 1, 2),
                new Snapshot(TEN, length, 1));
        try (LogStorage storage = openedWithACell()) {
            fill(storage.snapshots().begin(TEN), content, 100_000);
            for (Snapshot wanted : series) {
                fill(emptyDraft(storage, wanted, "after a draft of another snapshot"), content, 100_000);
            }
            fill(storage.snapshots().begin(TEN), content, KEPT);
        }
        for (Snapshot wanted : series) {
            try (LogStorage storage = opened()) {
                fill(emptyDraft(storage, wanted, "after a draft of another snapshot and a restart"), content, KEPT);
            }
        }
    }

    private static Draft emptyDraft(LogStorage storage, Snapshot wanted, String moment) throws IOException {
        Draft draft = storage.snapshots().fetch(wanted);
        assertThat(draft.length())
                .as("the length of the draft of %s, %s", wanted, moment)
                .isZero();
        return draft;
    }

    /**
     * A snapshot of the replica's own state begins empty, and removes any other draft: also a download, a draft with the same
     * mark, and a draft of an earlier process.
     *
     * @throws Exception fails the test
     */
    @Test
    public void noDraftSurvivesTheBeginningOfASnapshot() throws Exception {
        byte[] content = content(KEPT, 1);
        byte[] own = content(100, 2);
        try (LogStorage storage = openedWithACell()) {
            download(storage, TWENTY, content);
            take(storage, TEN, own);
            fill(emptyDraft(storage, name(TWENTY, content), "after a begin"), content, KEPT);
        }
        try (LogStorage storage = opened()) {
            take(storage, TEN, own);
            emptyDraft(storage, name(TWENTY, content), "after a restart and a begin");
            fill(storage.snapshots().begin(TWENTY), content, 1000);
            Draft again = storage.snapshots().begin(TWENTY);
            assertThat(again.length())
                    .as("the length of a draft after a second begin with its mark")
                    .isZero();
            fill(again, content, 1000);
        }
        try (LogStorage storage = opened()) {
            take(storage, TWENTY, own);
            assertContent(storage, TWENTY, 4096, own);
        }
    }

    /**
     * A discarded download is not continued, also not after a restart.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aDiscardedDraftIsGone() throws Exception {
        byte[] content = content(KEPT, 1);
        try (LogStorage storage = openedWithACell()) {
            download(storage, TEN, content).discard();
            fill(emptyDraft(storage, name(TEN, content), "after a discard"), content, KEPT)
                    .discard();
        }
        try (LogStorage storage = opened()) {
            emptyDraft(storage, name(TEN, content), "after a discard and a restart");
        }
    }

    /**
     * A download is not listed before it is published, even if it has all its bytes and the right checksum. A restart or a
     * kill does not publish it either. The runtime decides when a snapshot may replace the log.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aCompleteDownloadIsInvisibleUntilItIsPublished() throws Exception {
        byte[] content = content(100_000, 1);
        Published fetched = new Published(name(TEN, content), true);
        try (LogStorage storage = openedWithACell()) {
            download(storage, TEN, content);
            assertListed(storage);
            if (isInItsDirectory()) {
                try (LogStorage next = killed("killed")) {
                    assertListed(next);
                    downloadAfterKill(next, TEN, content);
                    assertListed(next, fetched);
                }
            }
        }
        try (LogStorage storage = opened()) {
            assertListed(storage);
            finish(storage, content);
            assertListed(storage, fetched);
            assertContent(storage, TEN, 4096, content);
        }
    }

    /**
     * One thread publishes and discards snapshots while another one writes the log. Neither loses data. If both use one
     * connection to a database without a lock, then a rollback of one removes a part of the other's write.
     *
     * @throws Exception fails the test
     */
    @Test
    public void snapshotsAndTheLogAreWrittenAtTheSameTime() throws Exception {
        byte[] content = content(3000, 1);
        AtomicInteger rounds = new AtomicInteger();
        AtomicBoolean done = new AtomicBoolean();
        try (LogStorage storage = openedWithACell()) {
            FutureTask<Void> snapshots = new FutureTask<>(() -> {
                do {
                    Draft draft = storage.snapshots().begin(TWENTY);
                    draft.write(ByteBuffer.wrap(content));
                    draft.discard();
                    take(storage, TEN, content);
                    rounds.incrementAndGet();
                } while (!done.get());
                return null;
            });
            Thread thread = new Thread(snapshots, "snapshots");
            thread.start();
            try {
                String[] entries = "x".repeat(50).split("", 50);
                for (int i = 0; (i < 10 || rounds.get() < 10) && !snapshots.isDone(); i++) {
                    storage.write(append(written.last() + 1, 1, entries));
                }
            } finally {
                done.set(true);
                thread.join();
            }
            snapshots.get();
        }
        try (LogStorage storage = opened()) {
            assertListed(storage, new Published(name(TEN, content), false));
            assertContent(storage, TEN, 4096, content);
        }
    }

    /**
     * Neither a download that is refused nor the removal of another snapshot affects what the store has.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aDraftAndThePublishedSnapshotsLeaveEachOtherAlone() throws Exception {
        byte[] content = content(1000, 1);
        try (LogStorage storage = openedWithACell()) {
            SnapshotStore store = storage.snapshots();
            fill(store.begin(TEN), content, content.length).publish();
            fill(store.fetch(name(TEN, content(1000, 2))), content, content.length)
                    .publish();
            assertThat(store.list())
                    .as("the snapshots, after a download for the same index was refused")
                    .containsExactly(new Published(name(TEN, content), false));
            Draft open = fill(store.begin(TWENTY), content, content.length);
            store.delete(TEN);
            assertThat(open.publish())
                    .as("the result of publish, after another snapshot was deleted")
                    .contains(name(TWENTY, content));
        }
    }

    /**
     * A snapshot of another round is another snapshot, although its index is the same.
     *
     * @throws Exception fails the test
     */
    @Test
    public void aReadNeedsTheRoundOfItsSnapshot() throws Exception {
        try (LogStorage storage = openedWithACell()) {
            fill(storage.snapshots().begin(TEN), content(10, 1), 10).publish();
            Mark other = new Mark(TEN.index(), TEN.round() + 1);
            mustFail("a read of " + other, () -> storage.snapshots().read(other, 0, ByteBuffer.allocate(10)));
        }
    }
}

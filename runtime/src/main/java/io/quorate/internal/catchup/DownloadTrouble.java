package io.quorate.internal.catchup;

import io.quorate.spi.Snapshot;
import io.quorate.spi.support.Ticks;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Tells operators why downloads of snapshots do not bring this replica up to date. Owned by the loop. */
final class DownloadTrouble {
    /** A second download is common, for instance after the restart of a donor. */
    private static final int MANY = 3;

    /** Members repeat their offers. After this time without one, the replica has another problem, or none. */
    private static final int SILENCE = Ticks.ofMillis(5_000);

    private final AtomicLong failures = new AtomicLong();
    private Optional<String> reason = Optional.empty();
    /** The number of downloads since the last entry that arrived through the log. */
    private int downloads;
    /** True if the last download has ended without a failure of its own. */
    private boolean wasSound;
    /** The end of the last snapshot that this replica has tried to get. */
    private long index;

    private int silentTicks;

    /** Advances time by one tick. {@code decided} is the last index that this replica knows to be decided. */
    void tick(long decided, boolean isDownloading) {
        silentTicks = isDownloading ? 0 : Math.min(SILENCE, silentTicks + 1);
        if (decided >= index) {
            reason = Optional.empty();
        }
        if (decided > index) {
            downloads = 0;
        }
    }

    /** Notes that a member has offered a snapshot, because its log lacks the next entries for this replica. */
    void needed() {
        silentTicks = 0;
    }

    /** Notes that a download begins. The previous one was in vain if no entry has followed it. */
    void begun(Snapshot snapshot) {
        index = snapshot.mark().index();
        downloads++;
        if (downloads > 1 && wasSound) {
            failures.incrementAndGet();
            reason = Optional.of(downloads).filter(count -> count >= MANY).map(DownloadTrouble::repeated);
        }
        wasSound = true;
    }

    private static String repeated(int downloads) {
        return "has begun " + downloads + " downloads of snapshots without catching up; if the others remove the next"
                + " entries meanwhile, raise their snapshots.transfer-rate, snapshots.max-log-entries and"
                + " snapshots.max-log-bytes; otherwise, read the log of this node";
    }

    /** Notes that a download has failed. */
    void failed(Snapshot snapshot, String why) {
        failures.incrementAndGet();
        index = snapshot.mark().index();
        wasSound = false;
        reason = Optional.of("the last attempt to fetch the snapshot at index " + index + " failed: " + why);
    }

    /** Returns a sentence without its subject; empty if downloads work or none is needed. */
    Optional<String> note() {
        return silentTicks < SILENCE ? reason : Optional.empty();
    }

    /** Returns the number of downloads that have failed or were in vain. Any thread may call this. */
    long failures() {
        return failures.get();
    }
}

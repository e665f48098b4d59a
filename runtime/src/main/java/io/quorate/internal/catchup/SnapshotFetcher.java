package io.quorate.internal.catchup;

import io.quorate.api.NodeId;
import io.quorate.internal.wire.RuntimeMessage.Chunk;
import io.quorate.internal.wire.RuntimeMessage.Done;
import io.quorate.internal.wire.RuntimeMessage.DownloadProgress;
import io.quorate.internal.wire.RuntimeMessage.Gone;
import io.quorate.internal.wire.RuntimeMessage.Offer;
import io.quorate.spi.Snapshot;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.logging.WarningLimiter;
import io.quorate.spi.support.Ticks;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which snapshot a lagging replica downloads, and when. Downloads one at a time. A download continues if a
 * newer snapshot is offered, unless no more parts arrive. Owned by the loop.
 */
final class SnapshotFetcher {
    private static final GuardedLogger LOG = new GuardedLogger(SnapshotFetcher.class);
    private final WarningLimiter warnings = new WarningLimiter(LOG::warn);
    private static final int BETWEEN_REPORTS = Ticks.ofMillis(5_000);
    private static final int PAUSE = Ticks.ofMillis(1_000);
    private static final int MOST_DOUBLINGS = 6;
    private static final int FORGIVEN = Ticks.ofMillis(60_000);
    private static final int MOST_REFUSED = 8;

    private final SnapshotTransfers transfers;
    /** The snapshots that were downloaded, with right or wrong bytes. None is downloaded again before its tick. */
    private final Map<Snapshot, Long> downloaded = new LinkedHashMap<>();

    private Optional<SnapshotDownload> current = Optional.empty();
    private long now;
    private long nextReport;
    private long pausedUntil;
    private int failures;

    SnapshotFetcher(SnapshotTransfers transfers) {
        this.transfers = transfers;
    }

    void tick() {
        now++;
        transfers.trouble.tick(transfers.decided, current.isPresent());
        downloaded.values().removeIf(until -> until <= now);
        current.ifPresent(download -> {
            if (download.wanted().mark().index() <= transfers.decided) {
                download.giveUp();
            }
            download.tick();
        });
        if (now >= nextReport) {
            nextReport = now + BETWEEN_REPORTS;
            progress().ifPresent(LOG::info);
        }
    }

    /**
     * Handles an offer. If the snapshot is needed, the sender's log no longer has the next entries for this replica.
     * This is how a lagging replica learns that it must download a snapshot.
     */
    void offered(NodeId from, Offer offer) {
        Snapshot snapshot = offer.snapshot();
        if (offer.needed()) {
            transfers.trouble.needed();
        }
        if (current.isPresent()) {
            offeredMeanwhile(current.get(), from, offer);
        } else if (snapshot.mark().index() <= transfers.decided) {
            transfers.tell(from, new Done(snapshot, true));
        } else if (offer.needed() && transfers.catalog.isAside(snapshot)) {
            transfers.calls.published().accept(snapshot);
        } else if (offer.needed() && isAllowed(snapshot) && now >= pausedUntil && transfers.catalog.reserveDraft()) {
            begin(from, snapshot);
        }
    }

    /** Adds a donor to the current download. A newer snapshot replaces the download only if no more parts arrive. */
    private static void offeredMeanwhile(SnapshotDownload download, NodeId from, Offer offer) {
        if (download.wanted().equals(offer.snapshot())) {
            download.offered(from);
        } else if (offer.needed() && download.isStalled()) {
            download.giveUp();
        }
    }

    private boolean isAllowed(Snapshot snapshot) {
        if (snapshot.length() > transfers.settings.maxBytes()) {
            warnings.warn(
                    "too large",
                    () -> "does not fetch " + snapshot + ": it is larger than snapshots.max-bytes ("
                            + transfers.settings.maxBytes() + "); raise this limit");
            transfers.trouble.failed(
                    snapshot, "it has " + snapshot.length() + " bytes; raise snapshots.max-bytes on this node");
            return false;
        }
        return !downloaded.containsKey(snapshot);
    }

    private void begin(NodeId from, Snapshot snapshot) {
        LOG.info("fetches the snapshot at index {}, {} bytes", snapshot.mark().index(), snapshot.length());
        nextReport = now + BETWEEN_REPORTS;
        transfers.trouble.begun(snapshot);
        SnapshotDownload download = new SnapshotDownload(snapshot, transfers, end -> ended(snapshot, end));
        current = Optional.of(download);
        download.offered(from);
    }

    private void ended(Snapshot snapshot, SnapshotDownload.End end) {
        current = Optional.empty();
        transfers.catalog.releaseDraft();
        LOG.info(
                "the download of the snapshot at index {} ended: {}",
                snapshot.mark().index(),
                end);
        if (end != SnapshotDownload.End.FAILED) {
            Done done = new Done(snapshot, end != SnapshotDownload.End.WRONG);
            transfers.others.forEach(peer -> transfers.tell(peer, done));
        }
        switch (end) {
            case PUBLISHED -> {
                failures = 0;
                // If this release cannot read the snapshot, it is deleted soon, but other members still offer it.
                doNotRepeat(snapshot);
                transfers.calls.published().accept(snapshot);
            }
            case FAILED -> {
                pausedUntil = now + ((long) PAUSE << Math.min(failures, MOST_DOUBLINGS));
                failures++;
            }
            case WRONG -> doNotRepeat(snapshot);
            case GIVEN_UP -> {}
        }
    }

    /** Ignores further offers of a snapshot for a while. */
    private void doNotRepeat(Snapshot snapshot) {
        if (downloaded.size() == MOST_REFUSED) {
            downloaded.remove(downloaded.keySet().iterator().next());
        }
        downloaded.put(snapshot, now + FORGIVEN);
    }

    void came(NodeId from, Chunk chunk) {
        ofCurrent(chunk.snapshot()).ifPresent(download -> download.came(from, chunk));
    }

    void gone(NodeId from, Gone gone) {
        ofCurrent(gone.snapshot()).ifPresent(download -> download.gone(from));
    }

    private Optional<SnapshotDownload> ofCurrent(Snapshot snapshot) {
        return current.filter(download -> download.wanted().equals(snapshot));
    }

    Optional<String> progress() {
        return current.map(SnapshotDownload::progress);
    }

    DownloadProgress fetched() {
        return current.map(SnapshotDownload::fetched).orElse(DownloadProgress.NOTHING);
    }
}

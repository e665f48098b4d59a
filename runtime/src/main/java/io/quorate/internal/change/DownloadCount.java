package io.quorate.internal.change;

import io.quorate.internal.peers.CatchUpProgress;

/**
 * Counts a member's snapshot downloads from its reports. During one download, the member may receive further entries, or switch to another
 * snapshot. The next download therefore begins only once its log has reached the previous snapshot.
 */
final class DownloadCount {
    private int begun;
    private long snapshotIndex;

    void observe(CatchUpProgress progress) {
        if (progress.isFetching()) {
            begun += progress.held() >= snapshotIndex ? 1 : 0;
            snapshotIndex = progress.fetched().index();
        }
    }

    int begun() {
        return begun;
    }

    void clear() {
        begun = 0;
        snapshotIndex = 0;
    }
}

package io.quorate.internal.change;

import io.quorate.internal.peers.CatchUpProgress;

/**
 * Counts a member's snapshot downloads from its reports. During one download, the member may receive further entries, or switch to another
 * snapshot. The next download therefore begins only once its log has reached the previous snapshot. A download that the entries
 * of another donor have overtaken in its first half was never needed, and does not count.
 */
final class DownloadCount {
    private int begun;
    private long snapshotIndex;
    private long heldAtBegin;
    private boolean isBeingOvertaken;

    void observe(CatchUpProgress progress) {
        if (progress.isFetching()) {
            if (progress.held() >= snapshotIndex) {
                begun += isBeingOvertaken ? 0 : 1;
                heldAtBegin = progress.held();
            }
            snapshotIndex = progress.fetched().index();
            isBeingOvertaken = progress.held() > heldAtBegin
                    && progress.fetched().bytes() < progress.fetched().length() / 2;
        }
    }

    int begun() {
        return begun;
    }

    void clear() {
        begun = 0;
        snapshotIndex = 0;
        isBeingOvertaken = false;
    }
}

package io.quorate.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.internal.peers.CatchUpProgress;
import io.quorate.internal.wire.RuntimeMessage.DownloadProgress;
import org.junit.jupiter.api.Test;

class DownloadCountTest {
    private final DownloadCount downloads = new DownloadCount();

    private void report(long held, long snapshot) {
        downloads.observe(new CatchUpProgress(held, new DownloadProgress(snapshot, 0, 1_000)));
    }

    @Test
    void furtherEntriesAndANewerSnapshotBelongToTheSameDownload() {
        report(0, 200);
        report(4, 200);
        report(9, 400);

        assertThat(downloads.begun()).isOne();
    }

    @Test
    void aSnapshotThatIsNeededAfterAnInstalledOneIsAnotherDownload() {
        report(0, 200);
        report(200, 200);
        assertThat(downloads.begun()).isOne();

        report(200, 400);
        report(200, 400);
        report(450, 600);

        assertThat(downloads.begun()).isEqualTo(3);
    }
}

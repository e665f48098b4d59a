package io.quorate.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.internal.peers.CatchUpProgress;
import io.quorate.internal.wire.RuntimeMessage.DownloadProgress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DownloadCountTest {
    private final DownloadCount downloads = new DownloadCount();

    private void report(long held, long snapshot) {
        report(held, snapshot, 0);
    }

    private void report(long held, long snapshot, long bytes) {
        downloads.observe(new CatchUpProgress(held, new DownloadProgress(snapshot, bytes, 1_000)));
    }

    @ParameterizedTest
    @CsvSource({"90, 2", "900, 3"})
    void aDownloadThatEntriesHaveOvertakenEarlyDoesNotCount(long bytes, int counted) {
        report(0, 100);
        report(100, 405);
        report(300, 405, bytes);
        report(1_027, 2_725);

        assertThat(downloads.begun()).isEqualTo(counted);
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

package io.quorate.internal.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.internal.wire.RuntimeMessage.DownloadProgress;
import io.quorate.internal.wire.RuntimeMessage.Standing;
import io.quorate.spi.Hello;
import io.quorate.spi.support.Ticks;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PeerReleasesTest {
    private static final Member N2 = new Member(NodeId.of("n2"), new UUID(0, 2), "h:2");
    private static final RuntimeMessage TYPES = new RuntimeMessage.Types("", "");

    private final PeerReports reports = new PeerReports();
    private final PeerReleases releases = new PeerReleases(reports);

    private static Hello start(int number) {
        return new Hello("c", N2.id(), N2.incarnation(), new Hello.Start(number, number, 0), N2.address(), List.of());
    }

    private void report(Hello from, int format, int seconds) {
        Standing standing = new Standing(0, 0, 0, DownloadProgress.NOTHING, 1);
        for (int i = 0; i < seconds; i++) {
            pass(1);
            reports.heard(from, standing);
            releases.heard(from, format, standing);
        }
    }

    private void pass(int seconds) {
        for (int i = 0; i < Ticks.ofMillis(1_000 * seconds); i++) {
            reports.tick();
        }
    }

    @Test
    void aMemberThatCanNameItsReleaseIsNeverTakenForAnOlderOne() {
        releases.heard(start(1), 2, TYPES);
        report(start(1), 2, 30);
        assertThat(releases.of(N2)).isEmpty();
        releases.heard(start(1), 2, new RuntimeMessage.Runs("1.2.0"));
        assertThat(releases.of(N2)).contains("1.2.0");
    }

    @Test
    void onlyTheSecondReleaseTellsItsTypes() {
        releases.heard(start(1), 1, TYPES);
        report(start(1), 1, 30);
        assertThat(releases.of(N2)).contains("0.2.0");
    }

    @Test
    void theFirstReleaseIsNamedOnlyAfterTheSecondWouldHaveRepeatedItsTypes() {
        report(start(1), 1, 21);
        assertThat(releases.of(N2)).contains("0.2.0 or older");
        report(start(1), 1, 5);
        assertThat(releases.of(N2)).contains("0.1.0");
    }

    @Test
    void aSilenceIsNoEvidence() {
        report(start(1), 1, 1);
        pass(60);
        assertThat(releases.of(N2)).isEmpty();
        report(start(1), 1, 1);
        assertThat(releases.of(N2)).contains("0.2.0 or older");
    }

    @Test
    void aRestartedMemberLosesTheNameOfItsEarlierRelease() {
        releases.heard(start(1), 2, new RuntimeMessage.Runs("1.2.0"));
        report(start(2), 1, 1);
        assertThat(releases.of(N2)).contains("0.2.0 or older");
    }
}

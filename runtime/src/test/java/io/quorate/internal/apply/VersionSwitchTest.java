package io.quorate.internal.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.peers.PeerReports;
import io.quorate.internal.wire.RuntimeMessage.DownloadProgress;
import io.quorate.internal.wire.RuntimeMessage.ProgressReport;
import io.quorate.spi.Hello;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class VersionSwitchTest {
    private static final int LONG = 250;

    private final PeerReports reports = new PeerReports();
    private final VersionSwitch versions = new VersionSwitch(NodeId.of("n1"), 3, reports);
    private final List<Integer> proposed = new ArrayList<>();
    private boolean leads = true;
    private boolean serves = true;

    private static Member member(String name) {
        return new Member(NodeId.of(name), new UUID(0, 1), name + ":1");
    }

    private void reports(String name, int version) {
        Member from = member(name);
        Hello hello =
                new Hello("c", from.id(), from.incarnation(), new Hello.Start(1, 1, 1), from.address(), List.of("toy"));
        reports.heard(hello, new ProgressReport(0, 1, 1, DownloadProgress.NOTHING, version));
    }

    private void ticks(int count) {
        for (int i = 0; i < count; i++) {
            reports.tick();
            versions.tick(
                    List.of(member("n1"), member("n2"), member("n3")), serves, next -> leads && proposed.add(next));
        }
    }

    /** Asks in each tick, as a waiting command does. */
    private String refusal(int version, int ticks) {
        for (int i = 0; i < ticks; i++) {
            versions.refusal(version);
            ticks(1);
        }
        return versions.refusal(version).orElse("");
    }

    @Test
    void commandsAwaitEventsOnlyWhileTheirVersionMayCome() {
        ticks(1);
        assertThat(versions.isInForce(1)).as("during an upgrade").isTrue();
        versions.awaitEventsOf(Set.of(2, 3));
        reports("n3", 2);
        ticks(1);
        assertThat(versions.isInForce(1)).as("while all may have version 2").isFalse();
        reports("n3", 1);
        ticks(1);
        assertThat(versions.isInForce(1)).as("beside an older member").isTrue();
        reports("n3", 3);
        ticks(1);
        assertThat(versions.isInForce(1)).as("after a command may have left").isTrue();
    }

    @Test
    void commandsAwaitEventsOnlyBrieflyBesideASilentMemberAndAreThenRefused() {
        versions.awaitEventsOf(Set.of(2));
        assertThat(refusal(1, 1)).isEmpty();
        assertThat(refusal(1, LONG)).contains("needs version 2", "does not report its version", "emit their events");
        versions.applied(2);
        assertThat(versions.isInForce(1)).isTrue();
    }

    @Test
    void theLeaderSwitchesToTheNewestVersionOfAllMembers() {
        ticks(1);
        reports("n2", 3);
        ticks(1);
        assertThat(proposed).as("n3 is silent").isEmpty();
        reports("n3", 1);
        ticks(1);
        assertThat(proposed).isEmpty();
        reports("n3", 2);
        leads = false;
        ticks(1);
        assertThat(proposed).isEmpty();
        leads = true;
        ticks(2);
        assertThat(proposed).containsExactly(2);
        versions.applied(2);
        reports("n3", 4);
        ticks(100);
        assertThat(proposed).containsExactly(2, 3);
    }

    /** The first switch may be lost with an earlier leader. */
    @Test
    void aLostSwitchIsRepeated() {
        reports("n2", 3);
        reports("n3", 3);
        ticks(150);
        assertThat(proposed).containsExactly(3, 3);
        versions.applied(3);
        ticks(100);
        assertThat(proposed).hasSize(2);
    }

    /** It would never learn of the switch, and write another one every second. */
    @Test
    void aLeaderWithAFailedStateMachineWritesNoSwitches() {
        reports("n2", 3);
        reports("n3", 3);
        serves = false;
        ticks(LONG);
        assertThat(proposed).isEmpty();
    }

    @Test
    void theRefusalNamesTheLaggingNode() {
        reports("n2", 1);
        ticks(1);
        assertThat(refusal(2, 0))
                .contains("needs version 2")
                .contains("but n2 has version 1; upgrade it", "and restart it");
        assertThat(versions.waitsFor().orElseThrow()).contains("version 3").contains("n2 has version 1");
        reports("n2", 2);
        ticks(1);
        assertThat(refusal(2, 0)).as("n3 may report soon").isEmpty();
        assertThat(refusal(2, LONG)).contains("n3 does not report its version");
        assertThat(refusal(4, 0)).contains("n1 has version 3");
    }

    @Test
    void theRefusalNamesAllLaggingNodes() {
        reports("n2", 1);
        ticks(1);
        assertThat(refusal(2, 0)).contains("but n2 has version 1", "The switch also waits for n3 (no report)");
        reports("n3", 1);
        assertThat(refusal(2, 0)).contains("but n2 has version 1", "The switch also waits for n3 (version 1)");
        assertThat(versions.waitsFor().orElseThrow()).contains("n2 has version 1", "n3 (version 1)");
        reports("n3", 2);
        assertThat(refusal(2, 0)).contains("but n2 has version 1").doesNotContain("n3", "also");
    }

    /** A replica that lags may not know that the switch is in the log. */
    @Test
    void nothingIsRefusedBeforeTheReplicaCanServe() {
        reports("n2", 1);
        serves = false;
        assertThat(refusal(2, 50)).isEmpty();
        serves = true;
        ticks(1);
        assertThat(refusal(2, 0)).contains("n2 has version 1");
    }

    /** Later commands wait behind newer ones. So a broken link between the leader and a member must not stop them. */
    @Test
    void commandsDoNotWaitLongForASwitch() {
        for (int i = 0; i < LONG; i++) {
            reports("n2", 3);
            reports("n3", 3);
            versions.refusal(2);
            ticks(1);
        }
        assertThat(refusal(2, 0)).contains("the leader has not switched to it yet");
        versions.applied(2);
        assertThat(versions.isInForce(2)).isTrue();
        assertThat(refusal(3, 0)).as("the next switch").isEmpty();
    }
}

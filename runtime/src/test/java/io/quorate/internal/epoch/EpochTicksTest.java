package io.quorate.internal.epoch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EpochTicksTest {
    @Test
    void aPausedCoreGetsNoTicksButItsEpochIsAnnounced() {
        List<String> calls = new ArrayList<>();
        List<NodeId> told = new ArrayList<>();
        CurrentEpoch epoch = new CurrentEpoch();
        EpochAnnouncer announcer = new EpochAnnouncer(told::add);
        EpochTicks ticks = new EpochTicks(epoch, announcer);
        epoch.begin(Epochs.ofFollower(calls::add));
        announcer.begun(1);

        epoch.pause();
        ticks.tick();
        assertThat(calls).doesNotContain("tick");
        assertThat(told).containsExactly(NodeId.of("n2"));

        epoch.resume();
        ticks.tick();
        assertThat(calls).containsOnlyOnce("tick");
    }
}

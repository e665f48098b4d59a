package io.quorate.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.internal.peers.Usability.Use;
import org.junit.jupiter.api.Test;

class OwnUseTest {
    private static final int MINUTE_TICKS = 6_000;

    private final OwnUse own = new OwnUse();

    private Use afterAMinute(State state, boolean isInEntry, boolean hasLongTask) {
        for (int i = 0; i < MINUTE_TICKS; i++) {
            own.tick(state, 7, isInEntry, hasLongTask);
        }
        return own.tick(state, 7, isInEntry, hasLongTask);
    }

    @Test
    void anElectionCountsOnlyForAProcessThatHasServed() {
        assertThat(own.tick(State.NO_LEADER, 0, false, false)).isEqualTo(Use.RECOVERING);
        assertThat(own.tick(State.SERVING, 0, false, false)).isEqualTo(Use.USABLE);
        assertThat(own.tick(State.NO_LEADER, 0, false, false)).isEqualTo(Use.USABLE);
    }

    @Test
    void aCatchUpIsStuckOnlyWithoutProgressAndWithoutALongTask() {
        assertThat(afterAMinute(State.CATCHING_UP, false, true)).isEqualTo(Use.RECOVERING);
        assertThat(afterAMinute(State.STATE_MACHINE_BUSY, false, false)).isEqualTo(Use.RECOVERING);
        assertThat(afterAMinute(State.CATCHING_UP, false, false)).isEqualTo(Use.STUCK);
        assertThat(own.tick(State.STATE_MACHINE_BUSY, 8, true, false)).isEqualTo(Use.RECOVERING);
    }

    @Test
    void aBusyStateMachineIsStuckUnlessItMigrates() {
        own.tick(State.SERVING, 0, false, false);
        assertThat(afterAMinute(State.STATE_MACHINE_BUSY, true, true)).isEqualTo(Use.RECOVERING);
        assertThat(own.tick(State.STATE_MACHINE_BUSY, 7, true, false)).isEqualTo(Use.STUCK);
        assertThat(own.tick(State.STATE_MACHINE_BUSY, 7, false, false)).isEqualTo(Use.STUCK);
    }
}

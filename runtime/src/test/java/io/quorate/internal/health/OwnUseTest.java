package io.quorate.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.internal.peers.Usability.Use;
import org.junit.jupiter.api.Test;

class OwnUseTest {
    private static final int MINUTE_TICKS = 6_000;

    private final OwnUse own = new OwnUse();

    private Use afterAMinute(State state, boolean hasLongTask) {
        for (int i = 0; i < MINUTE_TICKS; i++) {
            own.tick(state, 7, hasLongTask);
        }
        return own.tick(state, 7, hasLongTask);
    }

    @Test
    void anElectionCountsOnlyForAProcessThatHasServed() {
        assertThat(own.tick(State.NO_LEADER, 0, false)).isEqualTo(Use.RECOVERING);
        assertThat(own.tick(State.SERVING, 0, false)).isEqualTo(Use.USABLE);
        assertThat(own.tick(State.NO_LEADER, 0, false)).isEqualTo(Use.USABLE);
    }

    @Test
    void aCatchUpIsStuckOnlyWithoutProgressAndWithoutALongTask() {
        assertThat(afterAMinute(State.CATCHING_UP, true)).isEqualTo(Use.RECOVERING);
        assertThat(afterAMinute(State.STATE_MACHINE_BUSY, true)).isEqualTo(Use.RECOVERING);
        assertThat(afterAMinute(State.STATE_MACHINE_BUSY, false)).isEqualTo(Use.STUCK);
        assertThat(afterAMinute(State.CATCHING_UP, false)).isEqualTo(Use.STUCK);
        assertThat(own.tick(State.STATE_MACHINE_BUSY, 8, false)).isEqualTo(Use.RECOVERING);
    }

    @Test
    void aBusyStateMachineIsStuckUnlessItMigrates() {
        own.tick(State.SERVING, 0, false);
        assertThat(afterAMinute(State.STATE_MACHINE_BUSY, true)).isEqualTo(Use.RECOVERING);
        assertThat(own.tick(State.STATE_MACHINE_BUSY, 7, false)).isEqualTo(Use.STUCK);
    }
}

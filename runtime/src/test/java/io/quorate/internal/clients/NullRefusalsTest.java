package io.quorate.internal.clients;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NullRefusalsTest {
    @Test
    void theNoteEndsAMinuteAfterTheLastRefusal() {
        NullRefusals refusals = new NullRefusals();
        refusals.tick();
        assertThat(refusals.note()).isEmpty();
        for (int round = 0; round < 2; round++) {
            refusals.refused("component memo of Pay");
            for (int i = 0; i < NullRefusals.SHOWN_TICKS; i++) {
                refusals.tick();
                assertThat(refusals.note()).isPresent();
            }
        }
        refusals.tick();
        assertThat(refusals.note()).isEmpty();
    }
}

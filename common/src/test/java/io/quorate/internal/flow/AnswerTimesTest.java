package io.quorate.internal.flow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AnswerTimesTest {
    private final AnswerTimes times = new AnswerTimes();
    private long now;

    private void answers(int count, int ticks) {
        for (int i = 0; i < count; i++) {
            now += ticks;
            times.answered(now, now - ticks);
        }
    }

    @Test
    void aRequestNeedsTheUsualTimeAndAMargin() {
        answers(5, 20);
        assertThat(times.needed(now)).isEqualTo(30);
    }

    @Test
    void oneStallRefusesNothing() {
        answers(5, 20);
        answers(2, 90);
        assertThat(times.needed(now)).isEqualTo(30);
    }

    @Test
    void anOutageIsNoOverload() {
        answers(10, 20);
        assertThat(times.areSteady(now)).isTrue();
        now += 200;
        assertThat(times.needed(now)).isZero();
        answers(2, 20);
        assertThat(times.areSteady(now)).isFalse();
    }

    @Test
    void quickRefusalsTeachAClientToSendEarlier() {
        for (int i = 0; i < 5; i++) {
            times.refused(++now, now - 1, 60);
        }
        assertThat(times.needed(now)).isGreaterThan(60);
    }
}

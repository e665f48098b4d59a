package io.quorate.benchmarks.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PauseTest {
    private final Pause pause = new Pause(0);

    @Test
    void thePauseIsTheLongestGapAndNotTheFirst() {
        LongStream.of(5, 10, 40, 45, 145, 150).forEach(pause::acknowledged);
        assertThat(pause.longest(155)).isEqualTo(100);
    }

    @Test
    void aPauseThatHasNotEndedCounts() {
        LongStream.of(5, 10).forEach(pause::acknowledged);
        assertThat(pause.longest(500)).isEqualTo(490);
    }

    @Test
    void thePauseBeginsWithTheLastAcknowledgementOfTheWarmUp() {
        LongStream.of(900, 905).forEach(pause::acknowledged);
        pause.forget();
        pause.acknowledged(1005);
        assertThat(pause.longest(1010)).isEqualTo(100);
    }

    @Test
    void aLateReportDoesNotLengthenTheNextPause() {
        LongStream.of(10, 4, 30).forEach(pause::acknowledged);
        assertThat(pause.longest(30)).isEqualTo(20);
    }
}

package io.quorate.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ByteBudgetTest {
    @Test
    void theMostStaysWhenTheBytesAreGoneAndWhatIsRefusedCountsNowhere() {
        ByteBudget gauge = new ByteBudget();
        assertThat(gauge.take(60, 100)).isTrue();
        assertThat(gauge.take(41, 100)).isFalse();
        assertThat(gauge.take(40, 100)).isTrue();
        gauge.release(100);
        assertThat(gauge.now()).isZero();
        assertThat(gauge.peak()).isEqualTo(100);
    }
}

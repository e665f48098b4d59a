package io.quorate.internal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A recovery has found the entries 101 to 200, of 100 bytes each. */
class LogSizeIndexTest {
    private static final long GRAIN = 1_000;

    private final LogSizeIndex size = new LogSizeIndex(GRAIN);

    @BeforeEach
    void recover() {
        for (long index = 101; index <= 200; index++) {
            size.found(index, index, 100);
        }
    }

    @Test
    void entriesThatAreAppliedAgainCountOnce() {
        size.continueAfter(155);
        assertThat(size.after(155)).isZero();
        size.add(200, 4_500);
        size.continueAfter(160);
        assertThat(size.after(100)).isEqualTo(10_000);
        assertThat(size.after(155)).isEqualTo(4_500);
    }

    @Test
    void replacedEntriesDoNotCount() {
        size.found(146, 150, 5);
        assertThat(size.after(100)).isEqualTo(4_505);
    }

    @Test
    void theMarginIsNotShortenedByLargeEntriesBeforeIt() {
        size.found(201, 201, 1_000_000);
        for (long index = 202; index <= 300; index++) {
            size.found(index, index, 100);
        }
        size.continueAfter(300);
        assertThat(size.before(300, 5_000)).isBetween(240L, 250L);
    }
}

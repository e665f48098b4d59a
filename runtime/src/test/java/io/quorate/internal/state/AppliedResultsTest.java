package io.quorate.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AppliedResultsTest {
    private final AppliedResults results = new AppliedResults();

    @Test
    void theOldestResultsAreForgotten() {
        byte[] third = new byte[(int) AppliedResults.MOST_BYTES / 3];
        results.add(3, third);
        results.add(5, third);
        assertThat(results.find(3)).isPresent();
        results.add(8, third);
        assertThat(results.find(3)).isEmpty();
        assertThat(results.find(5)).isPresent();
        assertThat(results.begin()).isEqualTo(3);
    }

    @Test
    void aResultWithoutAnEncodingIsMissing() {
        results.add(1, new byte[0]);
        assertThat(results.find(1)).isEmpty();
    }
}

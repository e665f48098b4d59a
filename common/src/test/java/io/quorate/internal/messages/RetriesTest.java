package io.quorate.internal.messages;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetriesTest {
    /** The texts are those of release 0.2.0. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "the command needs version 2 of the application on all members, but n3 has version 1 | true",
                "it has 1024 clients already, which is the limit quorate.clients.max: use another node | true",
                "it admits no client without a certificate: list its rights | false",
                "n1 cannot read the request: the command needs version 2 | false"
            })
    void theRefusalOfAReleasedNodeIsMarkedIfItCanPass(String text, boolean canPass) {
        String reason = Retries.ofNode(text);

        assertThat(Retries.isMarked(reason)).isEqualTo(canPass);
        assertThat(Retries.ofNode(reason)).isEqualTo(reason);
        assertThat(Retries.unmarked(reason)).isEqualTo(text);
    }
}

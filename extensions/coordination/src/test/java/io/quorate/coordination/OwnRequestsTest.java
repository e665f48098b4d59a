package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The work for each request must not grow with the number of requests for one lock. */
class OwnRequestsTest {
    private static final int REQUESTS = 1_000;

    private int comparisons;

    private final class Request {
        final int number;

        Request(int number) {
            this.number = number;
        }

        @Override
        public boolean equals(Object other) {
            comparisons++;
            return other instanceof Request request && request.number == number;
        }

        @Override
        public int hashCode() {
            return number;
        }
    }

    @Test
    void anUpdateLooksAtNoOtherRequest() {
        var requests = OwnRequests.updated(null, new Request(0), true);
        for (int i = 0; i < REQUESTS; i++) {
            requests = OwnRequests.updated(requests, new Request(i), true);
        }
        assertThat(requests).hasSize(REQUESTS);
        for (int i = REQUESTS - 1; i >= 0; i--) {
            requests = OwnRequests.updated(requests, new Request(i), false);
        }

        assertThat(requests).isNull();
        assertThat(comparisons).isLessThan(2 * REQUESTS);
    }
}

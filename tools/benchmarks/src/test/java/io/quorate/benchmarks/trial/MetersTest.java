package io.quorate.benchmarks.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.delay.Relay;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetersTest {
    private static final int BLOCK = 64 << 20;

    private final Meters meters = new Meters();

    @ParameterizedTest
    @CsvSource({"quorate-client-reader, 1, 1", "n1-loop, 0, 1", Relay.THREADS + ", 0, 0"})
    void anAllocationCountsByTheRoleOfItsThread(String name, int ofClient, int ofAll) throws Exception {
        ExecutorService thread = Executors.newSingleThreadExecutor(work -> new Thread(work, name));
        try {
            Map<Counter, Long> before = meters.read();
            assertThat(thread.submit(() -> new byte[BLOCK]).get().length).isEqualTo(BLOCK);
            Map<Counter, Long> used = Meters.between(before, meters.read());
            long all = used.keySet().stream()
                    .filter(Counter::isBytes)
                    .mapToLong(used::get)
                    .sum();
            assertThat(Math.round((double) used.get(Counter.ALLOCATED_CLIENT) / BLOCK))
                    .isEqualTo(ofClient);
            assertThat(Math.round((double) all / BLOCK)).isEqualTo(ofAll);
        } finally {
            thread.shutdown();
        }
    }

    @Test
    void aReadingIsNoAllocationOfTheClient() {
        Map<Counter, Long> before = meters.read();
        assertThat(Meters.between(before, meters.read()).get(Counter.ALLOCATED_CLIENT))
                .isLessThan(20_000);
    }
}

package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.logging.GuardedLogger;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LogLinesTest {
    private static final GuardedLogger LOG = new GuardedLogger(LogLinesTest.class);

    @Test
    void theLinesOfOtherThreadsAreLeftOut() {
        List<String> lines = LogLines.of(() -> {
            CompletableFuture.runAsync(() -> LOG.info("of another test"), task -> new Thread(task).start())
                    .join();
            LOG.info("of this test");
        });

        assertThat(lines).containsExactly("of this test");
    }
}

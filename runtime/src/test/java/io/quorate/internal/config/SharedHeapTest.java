package io.quorate.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.quorate.api.Replica;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** Starts replicas as an application does, and reads the log. */
@Isolated("replicas of other tests count for the same heap")
class SharedHeapTest extends ConfCase {
    private Replica<Sum> startWithInbox(String cluster, long bytes) {
        plugins.set(0, FakePlugin.memory());
        plugins.set(1, FakePlugin.none());
        return start(withLines("cluster = " + cluster, "limits.inbox-bytes = " + bytes));
    }

    /** The second replica is much larger, so that a warning about the first one leaves no room for it. */
    @Test
    void theWarningCountsTheReplicasOfOtherBuilders() throws Exception {
        CompletableFuture<String> warning = new CompletableFuture<>();
        AppenderBase<ILoggingEvent> log = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getFormattedMessage().contains("limits.inbox-bytes 4194304 MiB")) {
                    warning.complete(event.getFormattedMessage());
                }
            }
        };
        Logger logger = (Logger) LoggerFactory.getLogger(PartsFactory.class);
        log.start();
        logger.addAppender(log);
        try (Replica<Sum> orders = startWithInbox("orders", 1L << 40)) {
            startWithInbox("stock", 4L << 40).close();
            assertThat(warning.get(1, TimeUnit.MINUTES))
                    .contains("may run out of memory under load")
                    .containsPattern("those of all \\d+ replicas in this process 52\\d{5} MiB");
            assertThat(orders.status().isAlive()).isTrue();
        } finally {
            logger.detachAppender(log);
        }
    }
}

package io.quorate.internal.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.quorate.spi.logging.GuardedLogger;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Isolated("SLF4J returns substitute loggers while another class initializes it")
final class LogTextTest {
    private final CompletableFuture<ILoggingEvent> line = new CompletableFuture<>();

    @BeforeEach
    void listen() {
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                line.complete(event);
            }
        };
        appender.start();
        Logger backend = (Logger) LoggerFactory.getLogger(LogTextTest.class);
        backend.setLevel(Level.INFO);
        backend.setAdditive(false);
        backend.addAppender(appender);
    }

    @Test
    void anExceptionThatTheBackendCannotPrintLosesOnlyItsOwnLine() {
        Exception broken = new IOException() {
            @Override
            public String getMessage() {
                throw new IllegalStateException();
            }
        };
        GuardedLogger log = new GuardedLogger(LogTextTest.class);
        log.info("has thrown", broken);
        log.info("next");

        assertThat(line.join().getFormattedMessage()).isEqualTo("next");
    }

    @Test
    void noArgumentCanForgeALine() {
        new GuardedLogger(LogTextTest.class).info("{} {}", "a\nERROR b", List.of("\u001b[2J"), new IOException("full"));

        assertThat(line.join().getFormattedMessage()).isEqualTo("a?ERROR b [?[2J]");
        assertThat(line.join().getThrowableProxy().getMessage()).isEqualTo("full");
    }
}

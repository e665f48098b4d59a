package io.quorate.internal.format;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.quorate.spi.logging.GuardedLogger;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;

/** Collects the log lines of this package. */
final class LogLines {
    private static final String END = "the end of the collected lines";

    private LogLines() {}

    /** Returns what some work logs at INFO level or above. */
    static List<String> of(Runnable work) {
        Logger logger = (Logger) LoggerFactory.getLogger(LogLines.class.getPackageName());
        CompletableFuture<List<String>> lines = new CompletableFuture<>();
        ListAppender<ILoggingEvent> appender = new ListAppender<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getMessage().equals(END)) {
                    lines.complete(list.stream()
                            .map(ILoggingEvent::getFormattedMessage)
                            .toList());
                }
                super.append(event);
            }
        };
        appender.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(appender);
        try {
            work.run();
            new GuardedLogger(LogLines.class).info(END); // Another thread writes the lines, in their order.
            return lines.join();
        } finally {
            logger.detachAppender(appender);
            logger.setLevel(null);
        }
    }
}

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
    private static final GuardedLogger MARKS = new GuardedLogger(LogLines.class);
    private static final String BEGIN = "the beginning of the collected lines";
    private static final String END = "the end of the collected lines";

    /** SLF4J holds this lock while it initializes itself, and gives other threads substitute loggers until then. */
    private static final Object INITIALIZATION = LoggerFactory.class;

    private LogLines() {}

    /** Returns what some work logs on this thread, at INFO level or above. Calls take turns, because they share the level. */
    static synchronized List<String> of(Runnable work) {
        String thread = Thread.currentThread().getName();
        Logger logger;
        synchronized (INITIALIZATION) {
            logger = (Logger) LoggerFactory.getLogger(LogLines.class.getPackageName());
        }
        CompletableFuture<List<String>> lines = new CompletableFuture<>();
        ListAppender<ILoggingEvent> appender = new ListAppender<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (!event.getThreadName().equals(thread)) {
                    return; // Other tests run at the same time.
                }
                if (event.getMessage().equals(BEGIN)) {
                    list.clear();
                } else if (event.getMessage().equals(END)) {
                    lines.complete(list.stream()
                            .map(ILoggingEvent::getFormattedMessage)
                            .toList());
                } else {
                    super.append(event);
                }
            }
        };
        appender.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(appender);
        try {
            MARKS.info(BEGIN); // Another thread writes the lines, in their order.
            work.run();
            MARKS.info(END);
            return lines.join();
        } finally {
            logger.detachAppender(appender);
            logger.setLevel(null);
        }
    }
}

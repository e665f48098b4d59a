package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.joran.spi.JoranException;
import io.quorate.internal.verdict.VerdictMessages;
import org.junit.jupiter.api.Test;

/** Checks the Logback configuration of the command line. */
class LogFormatTest {
    @Test
    void aCommandThatHasThrownIsLoggedWithItsStackTrace() throws JoranException {
        LoggerContext context = new LoggerContext();
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(Main.class.getResource("/logback.xml"));
        Logger logger = context.getLogger(VerdictMessages.LOGGER);
        ILoggingEvent event = new LoggingEvent("", logger, Level.WARN, "undone", new ArithmeticException("bug"), null);
        assertThat(logger.iteratorForAppenders()).toIterable().singleElement().satisfies(appender -> {
            byte[] line = ((OutputStreamAppender<ILoggingEvent>) appender)
                    .getEncoder()
                    .encode(event);
            assertThat(new String(line, UTF_8)).contains("undone", "ArithmeticException: bug", "LogFormatTest.java:");
        });
    }
}

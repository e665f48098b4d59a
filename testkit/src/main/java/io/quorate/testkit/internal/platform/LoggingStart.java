package io.quorate.testkit.internal.platform;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/**
 * Initializes SLF4J before any test class runs. While one thread initializes it, the others get substitute loggers, to which a
 * test cannot add an appender. Does nothing unless the build asks for it.
 */
public final class LoggingStart implements BeforeAllCallback {
    private static final String PARAMETER = "quorate.start-logging";

    /** SLF4J holds this lock while it initializes itself. */
    private static final Object INITIALIZATION = LoggerFactory.class;

    @Override
    public void beforeAll(ExtensionContext testClass) {
        if (testClass
                .getConfigurationParameter(PARAMETER, Boolean::parseBoolean)
                .orElse(false)) {
            synchronized (INITIALIZATION) {
                LoggerFactory.getILoggerFactory();
            }
        }
    }
}

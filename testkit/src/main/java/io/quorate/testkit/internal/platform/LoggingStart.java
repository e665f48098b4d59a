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

    @Override
    public void beforeAll(ExtensionContext testClass) {
        if (testClass.getConfigurationParameter(PARAMETER, Boolean::parseBoolean).orElse(false)) {
            // SLF4J holds this lock during its initialization.
            synchronized (LoggerFactory.class) {
                LoggerFactory.getILoggerFactory();
            }
        }
    }
}

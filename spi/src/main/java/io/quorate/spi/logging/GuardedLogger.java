package io.quorate.spi.logging;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs through SLF4J, but protects the caller from the application's logging backend, which may block or throw. Use it on
 * the threads of a replica. A separate thread writes each line, under the name of the calling thread. The caller waits
 * for it, but for 250 ms at most, and not at all while the backend is behind. Thread-safe.
 * Lines reach the backend as text, without the MDC and the source line of their caller. If too many lines wait, further
 * ones are dropped and counted.
 *
 * <p>The formats are those of SLF4J: each {@code {}} stands for an argument, and an exception may follow as the last one.
 */
public final class GuardedLogger {
    private static final LogThread THREAD = new LogThread();

    private final Logger logger;

    /**
     * Creates a logger.
     *
     * @param owner the class whose name the logger has
     */
    public GuardedLogger(Class<?> owner) {
        this.logger = LoggerFactory.getLogger(owner);
    }

    /**
     * Creates a logger whose name does not depend on a class.
     *
     * @param name the name of the logger; not null
     */
    public GuardedLogger(String name) {
        this.logger = LoggerFactory.getLogger(name);
    }

    /**
     * Logs a detail for developers.
     *
     * @param format the line
     * @param arguments its arguments; they must not change afterwards
     */
    public void debug(String format, Object... arguments) {
        if (logger.isDebugEnabled()) {
            THREAD.write(() -> logger.debug(format, printable(arguments)));
        }
    }

    /**
     * Logs an ordinary event.
     *
     * @param format the line
     * @param arguments its arguments; they must not change afterwards
     */
    public void info(String format, Object... arguments) {
        if (logger.isInfoEnabled()) {
            THREAD.write(() -> logger.info(format, printable(arguments)));
        }
    }

    /**
     * Logs a problem after which the node continues.
     *
     * @param format the line
     * @param arguments its arguments; they must not change afterwards
     */
    public void warn(String format, Object... arguments) {
        if (logger.isWarnEnabled()) {
            THREAD.write(() -> logger.warn(format, printable(arguments)));
        }
    }

    /**
     * Logs a problem that an operator must solve.
     *
     * @param format the line
     * @param arguments its arguments; they must not change afterwards
     */
    public void error(String format, Object... arguments) {
        if (logger.isErrorEnabled()) {
            THREAD.write(() -> logger.error(format, printable(arguments)));
        }
    }

    /**
     * Returns the arguments as texts that cannot forge a line, because any of them may come from a peer or a file. An
     * exception at the end stays, so that its stack trace is logged.
     */
    private static Object[] printable(Object[] arguments) {
        Object[] printable = new Object[arguments.length];
        for (int i = 0; i < arguments.length; i++) {
            boolean isCause = i == arguments.length - 1 && arguments[i] instanceof Throwable;
            printable[i] = isCause ? arguments[i] : ForeignText.line(String.valueOf(arguments[i]));
        }
        return printable;
    }
}

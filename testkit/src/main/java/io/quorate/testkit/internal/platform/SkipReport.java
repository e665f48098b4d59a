package io.quorate.testkit.internal.platform;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;
import org.opentest4j.TestAbortedException;

/** Prints why tests are skipped, because Maven shows only their number. Silent unless the build asks for it. */
public final class SkipReport implements TestWatcher, AfterAllCallback {
    private static final String PARAMETER = "quorate.report-skips";

    private final Set<String> printed = ConcurrentHashMap.newKeySet();

    private final Consumer<String> console;

    /** For JUnit. Surefire redirects {@code System.err} to a file, but passes on the error stream of the process. */
    public SkipReport() {
        this(new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8)::println);
    }

    SkipReport(Consumer<String> console) {
        this.console = console;
    }

    @Override
    public void testAborted(ExtensionContext test, Throwable cause) {
        report(test, String.valueOf(cause.getMessage()));
    }

    @Override
    public void testDisabled(ExtensionContext test, Optional<String> reason) {
        report(test, reason.orElse("it is disabled"));
    }

    /** Reports a class that has skipped itself before its first test. */
    @Override
    public void afterAll(ExtensionContext testClass) {
        testClass
                .getExecutionException()
                .filter(TestAbortedException.class::isInstance)
                .ifPresent(cause -> testAborted(testClass, cause));
    }

    private void report(ExtensionContext test, String reason) {
        String line = "Skipped in " + test.getRequiredTestClass().getSimpleName() + ": " + reason;
        if (test.getConfigurationParameter(PARAMETER, Boolean::parseBoolean).orElse(false) && printed.add(line)) {
            console.accept(line);
        }
    }
}

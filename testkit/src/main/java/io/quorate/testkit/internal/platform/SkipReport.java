package io.quorate.testkit.internal.platform;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/** Prints why tests are skipped, because Maven shows only their number. Silent unless the build asks for it. */
public final class SkipReport implements TestWatcher {
    private static final String PARAMETER = "quorate.report-skips";

    private final Set<String> printed = ConcurrentHashMap.newKeySet();

    private final Consumer<String> console;

    /** For JUnit. */
    public SkipReport() {
        this(System.out::println);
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

    private void report(ExtensionContext test, String reason) {
        String line = "Skipped in " + test.getRequiredTestClass().getSimpleName() + ": " + reason;
        if (test.getConfigurationParameter(PARAMETER, Boolean::parseBoolean).orElse(false) && printed.add(line)) {
            console.accept(line);
        }
    }
}

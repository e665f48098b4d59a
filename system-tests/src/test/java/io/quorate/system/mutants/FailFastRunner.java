package io.quorate.system.mutants;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * The main class of a child JVM: runs tests until the first one fails. It writes three lines to the file that {@link
 * #REPORT} names: the {@link Outcome}, and for a failure the selector and the name of the test. An exit code would not
 * do, because the tested code can end the JVM too.
 *
 * <p>The child has only this class and {@link Outcome} of this package.
 */
final class FailFastRunner implements TestExecutionListener {
    static final String REPORT = "mutants.report";

    /** Bounds the search, because the causes of an exception can form a cycle. */
    private static final int MAX_CAUSES = 20;

    private boolean anyPassed;

    private FailFastRunner() {}

    /** Takes a JUnit selector such as {@code class:NAME}, and optionally the name of the only method to run. */
    public static void main(String[] arguments) {
        PostDiscoveryFilter method =
                test -> FilterResult.includedIf(arguments.length == 1 || isMethod(test, arguments[1]));
        FailFastRunner runner = new FailFastRunner();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(
                                        DiscoverySelectors.parse(arguments[0]).orElseThrow())
                                .filters(EngineFilter.includeEngines("junit-jupiter"), method)
                                .build(),
                        runner);
        if (!runner.anyPassed) {
            System.err.println("No test ran for " + String.join(" ", arguments));
        }
        end(runner.anyPassed ? Outcome.PASSED : Outcome.BROKEN, "", "");
    }

    private static boolean isMethod(TestDescriptor test, String name) {
        return test.getSource()
                .filter(source -> source instanceof MethodSource method
                        && method.getMethodName().equals(name))
                .isPresent();
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            Throwable failure = result.getThrowable().orElseThrow();
            failure.printStackTrace();
            // The engine itself has no source. Its failure is not that of a test.
            Outcome outcome = test.getSource().isPresent() ? classify(failure) : Outcome.BROKEN;
            end(outcome, "uid:" + test.getUniqueId(), name(test));
        }
        anyPassed |= test.isTest() && result.getStatus() == TestExecutionResult.Status.SUCCESSFUL;
    }

    private static Outcome classify(Throwable failure) {
        List<Throwable> causes = Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
        if (causes.stream()
                .anyMatch(cause -> cause instanceof LinkageError || cause instanceof ClassNotFoundException)) {
            return Outcome.BROKEN;
        }
        // The JDK, Awaitility and Netty each have their own exceptions, without a common type.
        boolean waited =
                causes.stream().anyMatch(cause -> cause.getClass().getName().endsWith("TimeoutException"));
        return waited ? Outcome.TIMED_OUT : Outcome.FAILED;
    }

    private static String name(TestIdentifier test) {
        return test.getSource().orElse(null) instanceof MethodSource method
                ? method.getJavaClass().getSimpleName() + "#" + method.getMethodName()
                : test.getDisplayName();
    }

    private static void end(Outcome outcome, String selector, String name) {
        try {
            Files.write(Path.of(System.getProperty(REPORT)), List.of(outcome.name(), selector, name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        // Shutdown hooks could wait for threads that the mistake has blocked.
        Runtime.getRuntime().halt(0);
    }
}

package io.quorate.system.compatibility.behaviour;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * The main class of the JVM that runs released tests. It writes a properties file with a key such as {@code
 * ApiTest#method} for each test method that passed or failed. The value holds the stack traces of its failures.
 */
final class TestRunner implements TestExecutionListener {
    private final Properties results = new Properties();

    private TestRunner() {}

    /** Takes the file for the results, the test classes, and the methods to leave out. Commas separate the names. */
    public static void main(String[] arguments) throws IOException {
        List<String> leftOut = List.of(arguments[2].split(","));
        PostDiscoveryFilter filter = test -> FilterResult.includedIf(!leftOut.contains(name(test.getSource())));
        TestRunner runner = new TestRunner();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(Stream.of(arguments[1].split(","))
                                        .map(DiscoverySelectors::selectClass)
                                        .toList())
                                .filters(filter)
                                .build(),
                        runner);
        try (Writer file = Files.newBufferedWriter(Path.of(arguments[0]))) {
            runner.results.store(file, null);
        }
        // A failed test may have left threads and processes behind.
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        Runtime.getRuntime().halt(0);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            StringWriter trace = new StringWriter();
            result.getThrowable().orElseThrow().printStackTrace(new PrintWriter(trace));
            results.merge(name(test.getSource()), trace.toString(), (earlier, later) -> earlier + later.toString());
        } else if (result.getStatus() == TestExecutionResult.Status.SUCCESSFUL && test.isTest()) {
            results.putIfAbsent(name(test.getSource()), "");
        }
    }

    private static String name(Optional<TestSource> source) {
        if (source.orElse(null) instanceof MethodSource method) {
            return withoutPackage(method.getClassName()) + "#" + method.getMethodName();
        }
        return source.orElse(null) instanceof ClassSource type ? withoutPackage(type.getClassName()) : "JUnit";
    }

    private static String withoutPackage(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }
}

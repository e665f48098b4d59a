package io.quorate.testkit.internal.platform;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.opentest4j.TestAbortedException;

/**
 * Skips tests that need Linux on other systems, with one line for each reason. With {@code -Dlinux.required=true}, such
 * a test fails instead, so that a gate cannot pass without it.
 */
public final class Linux {
    /** Other systems answer only at 127.0.0.1. */
    public static final String LOOPBACK_NETWORK = "several loopback addresses";

    private static final Linux SYSTEM =
            new Linux(System.getProperty("os.name"), Boolean.getBoolean("linux.required"), System.out::println);

    private final String system;
    private final boolean required;
    private final Consumer<String> output;
    private final Set<String> printed = ConcurrentHashMap.newKeySet();

    Linux(String system, boolean required, Consumer<String> output) {
        this.system = system;
        this.required = required;
        this.output = output;
    }

    /** Returns true if this system is Linux. */
    public static boolean isThisSystem() {
        return SYSTEM.isLinux();
    }

    /** Ends the calling test unless this system is Linux, which always has the named feature. */
    public static void assume(String feature) {
        assume(feature, true);
    }

    /** Ends the calling test unless this system is Linux, and the named feature is present. */
    public static void assume(String feature, boolean isPresent) {
        SYSTEM.check(feature, isPresent);
    }

    private boolean isLinux() {
        return system.equals("Linux");
    }

    void check(String feature, boolean isPresent) {
        if (isLinux() && isPresent) {
            return;
        }
        String line = "Tests that need Linux with " + feature + " are SKIPPED on this " + system;
        if (required) {
            throw new AssertionError(line + ", but -Dlinux.required=true forbids that");
        }
        if (printed.add(line)) {
            output.accept(line);
        }
        throw new TestAbortedException(line);
    }
}

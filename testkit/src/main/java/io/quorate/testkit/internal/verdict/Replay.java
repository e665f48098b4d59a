package io.quorate.testkit.internal.verdict;

import io.quorate.Quorate;
import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.internal.variant.ConfiguredProtocol;
import java.io.File;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the command that repeats a run of the simulator. It knows only the settings of a {@link ConfiguredProtocol}. */
public final class Replay {
    /** The protocols on the class path of the script {@code quorate}. */
    private static final Set<String> BUILT_IN = Set.of("omnipaxos", "raft");

    private Replay() {}

    /**
     * Returns a command for a POSIX shell, or a line of Java if another process cannot create the factory.
     *
     * @param faults the numbers of the faults, separated by commas; empty for all
     */
    public static String of(ProtocolFactory factory, long seed, String faults) {
        String run = " --seed " + seed + (faults.isEmpty() ? "" : " --faults " + faults);
        String settings = ConfiguredProtocol.from(factory).variant().options();
        boolean builtIn = BUILT_IN.contains(factory.name())
                && Files.isRegularFile(Path.of(System.getProperty("tests.root", "."), "quorate"));
        if (builtIn || !settings.isEmpty()) {
            return "./quorate sim --protocol " + factory.name() + settings + run;
        }
        return nameOrClass(ConfiguredProtocol.from(factory).plain())
                .map(protocol -> quoted(Path.of(System.getProperty("java.home"), "bin", "java")
                                .toString()) + " -cp " + quoted(classPath())
                        + " io.quorate.testkit.Simulator --protocol " + quoted(protocol) + run)
                .orElse("new Simulator(factory, System.out).one(" + seed + "L, Set.of(" + faults + "))");
    }

    private static Optional<String> nameOrClass(ProtocolFactory factory) {
        Class<?> type = factory.getClass();
        if (isPlugin(factory)) {
            return Optional.of(factory.name());
        }
        boolean creatable = Modifier.isPublic(type.getModifiers())
                && Arrays.stream(type.getConstructors()).anyMatch(one -> one.getParameterCount() == 0);
        return creatable ? Optional.of(type.getName()) : Optional.empty();
    }

    private static boolean isPlugin(ProtocolFactory factory) {
        try {
            return Quorate.with().protocol(factory.name()).getClass() == factory.getClass();
        } catch (RuntimeException e) {
            return false; // No plugin has this name, or it cannot start with its default settings.
        }
    }

    /** Includes the module path, on which Maven puts a project that has a {@code module-info.java}. */
    static String classPath() {
        return Stream.of("java.class.path", "jdk.module.path")
                .flatMap(property ->
                        Arrays.stream(System.getProperty(property, "").split(File.pathSeparator, -1)))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static String quoted(String word) {
        return word.matches("[\\w./:-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}

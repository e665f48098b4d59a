package io.quorate.system.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Lets the tests of other packages use the archive of {@link KvJvm}. */
public final class QuickJvm {
    private QuickJvm() {}

    /** Returns the command for a small JVM that starts quickly. The caller adds options and the main class. */
    public static List<String> command() {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
        command.addAll(KvJvm.options());
        return command;
    }
}

package io.quorate.system.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;

/** Runs the command line for operators in this process. */
final class Operator {
    private Operator() {}

    /** Runs a command, which must succeed. */
    static void quorate(Object... words) {
        StringWriter text = new StringWriter();
        PrintWriter writer = new PrintWriter(text);
        int exitCode = Main.commandLine()
                .setOut(writer)
                .setErr(writer)
                .execute(Stream.of(words).map(Object::toString).toArray(String[]::new));
        assertThat(exitCode).as("%s", text).isZero();
    }
}

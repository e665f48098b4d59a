package io.quorate.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.ConfigurationException;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.spi.plugin.Plugin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;

/** A valid configuration file, and its problems after a change. */
public abstract class ConfCase {
    /** The first free line of {@link #withLines}. */
    static final int NEXT = 8;

    @TempDir
    Path directory;

    public final List<Plugin> plugins =
            new ArrayList<>(List.of(FakePlugin.memory(), FakePlugin.none(), FakePlugin.solo(), FakePlugin.needy()));

    /** A state that adds numbers. */
    public static final class Sum {
        public static final StateMachine<Sum> MACHINE =
                StateMachine.of(Sum::new).command(1, Add.class);

        private long sum;

        public long sum() {
            return sum;
        }
    }

    /** Adds a number, and fails for 13. */
    public record Add(long amount) implements Command<Sum, Long> {
        /** The amount that degrades the replica. */
        public static final long FILLS_HEAP = Long.MAX_VALUE;

        @Override
        public Long apply(Sum state, Context context) {
            if (amount == 13) {
                throw new IllegalStateException("unlucky");
            } else if (amount == FILLS_HEAP) {
                throw new OutOfMemoryError("Java heap space");
            }
            return state.sum += amount;
        }
    }

    /** Returns the valid file with additional lines at its end. Later lines override earlier ones. */
    protected static String withLines(String... lines) {
        return """
                quorate {
                  cluster = orders
                  node = n1
                  protocol = solo
                  storage = memory
                  transport = none
                  members { n1 = "10.0.0.1:7400" }
                """ + String.join("\n", lines) + "\n}\n";
    }

    protected Path file(String text) {
        try {
            return Files.writeString(directory.resolve("n1.conf"), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    protected ReplicaBuilder builder() {
        return Quorate.with(plugins.toArray(Plugin[]::new)).internal();
    }

    protected Replica<Sum> start(String text) {
        return builder().start(file(text), Sum.MACHINE);
    }

    /** Returns all problems, without the directory of the test. */
    List<String> problems(String text) {
        return failure(text).problems().stream().map(this::plain).toList();
    }

    ConfigurationException failure(String text) {
        ConfigurationException e = catchThrowableOfType(
                ConfigurationException.class, () -> start(text).close());
        assertThat(e).as("the settings are accepted").isNotNull();
        return e;
    }

    protected String plain(Object text) {
        return text.toString().replace(directory + "/", "");
    }

    void assertProblems(String text, String... problems) {
        assertThat(problems(text)).containsExactly(problems);
    }
}

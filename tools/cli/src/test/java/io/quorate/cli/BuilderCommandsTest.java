package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.QuorateBuilder;
import io.quorate.api.StateMachine;
import io.quorate.internal.config.NodeDialer;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogStorage;
import io.quorate.spi.Transport;
import io.quorate.spi.plugin.Plugin;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the commands find the plugins, the dialer and the inspector of a builder. */
final class BuilderCommandsTest {
    @TempDir
    Path directory;

    private Path file;

    @BeforeEach
    void writeTheFile() throws IOException {
        file = Files.writeString(
                directory.resolve("n1.conf"),
                "quorate { cluster = c, node = n1, protocol = raft, members.n1 = \"" + FreePorts.address()
                        + "\", storage-file.directory = \"" + directory.resolve("n1") + "\" }");
    }

    private static String quorate(QuorateBuilder builder, int exitCode, Object... arguments) {
        StringWriter text = new StringWriter();
        int actual = Main.commandLineOf(builder)
                .setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute(Arrays.stream(arguments).map(Object::toString).toArray(String[]::new));
        assertThat(actual).as("%s", text).isEqualTo(exitCode);
        return text.toString();
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static <T> T forwarding(Class<T> type, T inner) {
        return proxy(type, (self, method, arguments) -> method.invoke(inner, arguments));
    }

    @Test
    void modulesListsThePluginsOfTheBuilder() {
        Plugin tape = new Plugin(Plugin.Role.STORAGE, "tape", Plugin.SPI_VERSION, LogStorage.class) {};

        assertThat(quorate(Quorate.builder().with(tape), 0, "modules")).contains("quorate.storage-tape");
    }

    @Test
    void aDecoratedTransportKeepsTheDialerThatIsRegisteredBesideIt() {
        QuorateBuilder builder = Quorate.builder().decorate(Transport.class, tcp -> forwarding(Transport.class, tcp));

        assertThat(NodeDialer.of(builder.internal(), file)).isPresent();
    }

    @Test
    void logPrefersTheInspectorAlsoForADecoratedStorage() throws IOException {
        Files.createDirectory(directory.resolve("n1"));
        QuorateBuilder builder = Quorate.builder().decorate(LogStorage.class, log -> forwarding(LogStorage.class, log));

        assertThat(quorate(builder, 0, "log", "inspect", "--config", file)).contains("no segment");
        assertThat(directory.resolve("n1")).isEmptyDirectory();
    }

    @Test
    void logTakesEitherADirectoryOrAFile() {
        assertThat(quorate(Quorate.builder(), 2, "log", "verify", directory, "--config", file))
                .contains("not both");
    }

    @Test
    void logFindsAnEntryThatDiffersFromTheRecoveredOne() {
        try (var replica = Quorate.start(file, StateMachine.of(Counter::new))) {
            replica.read(counter -> counter.sum).join().orThrow();
        }
        QuorateBuilder builder = Quorate.builder().replace(LogStorage.class, () -> {
            LogStorage real = Quorate.builder().internal().directory(file).storage();
            return proxy(LogStorage.class, (self, method, arguments) -> {
                Object result = method.invoke(real, arguments);
                return result instanceof EntryBlock block ? EntryBlock.of(block.kind(0), 4711, new byte[0]) : result;
            });
        });

        assertThat(quorate(builder, 1, "log", "verify", "--config", file)).contains("damaged: from index 1");
    }

    static final class Counter {
        long sum;
    }
}

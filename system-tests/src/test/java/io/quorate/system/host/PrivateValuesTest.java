package io.quorate.system.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.MonitoringServer;
import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Consistency;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.cli.Main;
import io.quorate.client.Clients;
import io.quorate.coordination.Coordination;
import io.quorate.micrometer.ReplicaMeters;
import io.quorate.store.rocksdb.KeyValues;
import io.quorate.store.rocksdb.RocksStore;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/**
 * Plants values in an application, and looks for them wherever someone without the right to them can look: the monitoring
 * pages, the meters, the files that other users can read, the log output, and the answers to other callers. Administrators
 * and the sender of a command must still see them.
 */
@Tag("slow")
@Isolated("reads the log output of the whole process, which other tests redirect")
final class PrivateValuesTest {
    private static final String PLANTED = "planted";

    /** A command's field, its result, and a key in the state. */
    private static final String VALUE = PLANTED + "-value";

    /** The message of the application's exception. Unlike a value, it belongs in the log output, with its stack trace. */
    private static final String MESSAGE = PLANTED + "-message";

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final String address = FreePorts.address();
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.quorate");
    private final Level formerLevel = logger.getLevel();
    private final StringBuffer logOutput = new StringBuffer();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            logOutput.append(event.getThreadName() + " " + event.getFormattedMessage() + "\n"
                    + ThrowableProxyUtil.asString(event.getThrowableProxy()));
        }
    };

    @TempDir
    private Path directory;

    enum Step {
        KEEP,
        THROW,
        THROW_IN_A_TIMER,
        FILL_HEAP;

        String run(String value, Context context, Runnable keep, Command<?, ?> throwing) {
            switch (this) {
                case KEEP -> keep.run();
                case THROW -> throw new IllegalArgumentException(MESSAGE);
                case FILL_HEAP -> throw new OutOfMemoryError(MESSAGE);
                case THROW_IN_A_TIMER -> context.after(Duration.ZERO, throwing);
            }
            return value;
        }
    }

    static final class Keys {
        private final TreeSet<String> all = new TreeSet<>();
    }

    record InMemory(Step step, String value) implements Command<Keys, String> {
        @Override
        public String apply(Keys keys, Context context) {
            return step.run(value, context, () -> keys.all.add(value), new InMemory(Step.THROW, value));
        }
    }

    record InSqlite(Step step, String value) implements Command<Sql, String> {
        @Override
        public String apply(Sql db, Context context) {
            Runnable keep = () -> db.update("insert into names values (?)", value);
            return step.run(value, context, keep, new InSqlite(Step.THROW, value));
        }
    }

    record InRocksDb(Step step, String value) implements Command<KeyValues, String> {
        @Override
        public String apply(KeyValues db, Context context) {
            Runnable keep = () -> db.put(value.getBytes(UTF_8), new byte[0]);
            return step.run(value, context, keep, new InRocksDb(Step.THROW, value));
        }
    }

    record Application<S>(StateMachine<S> machine, boolean hasDatabase, Function<Step, Command<S, String>> commands) {
        Command<S, String> command(Step step) {
            return commands.apply(step);
        }

        @Override
        public String toString() {
            return command(Step.KEEP).getClass().getSimpleName();
        }
    }

    static Stream<Application<?>> applications() {
        StateMachine<Sql> sqlite = StateMachine.stored(SqliteStore::open)
                .migration((db, context) -> db.update("create table names(name text primary key)"))
                .command(1, InSqlite.class)
                .value(2, Step.class);
        StateMachine<KeyValues> rocks = StateMachine.stored(RocksStore::open)
                .command(1, InRocksDb.class)
                .value(2, Step.class);
        StateMachine<Keys> memory =
                StateMachine.of(Keys::new).command(1, InMemory.class).value(2, Step.class);
        return Stream.of(
                new Application<>(memory, false, step -> new InMemory(step, VALUE)),
                new Application<>(sqlite, true, step -> new InSqlite(step, VALUE)),
                new Application<>(rocks, true, step -> new InRocksDb(step, VALUE)));
    }

    static Stream<Arguments> applicationsInBothModes() {
        return applications().flatMap(one -> Stream.of(Arguments.of(one, true), Arguments.of(one, false)));
    }

    @BeforeEach
    void prepare() throws IOException {
        Linux.assume("POSIX permissions");
        openToAll(directory);
        appender.start();
        logger.addAppender(appender);
        logger.setAdditive(false);
        logger.setLevel(Level.INFO);
    }

    @AfterEach
    void restoreTheLogger() {
        logger.setLevel(formerLevel);
        logger.setAdditive(true);
        logger.detachAppender(appender);
    }

    @ParameterizedTest
    @MethodSource("applications")
    <S> void aCommandThatDegradesTheNodeIsShownOnlyToAdministrators(Application<S> application) throws IOException {
        try (Replica<S> replica = start(application.machine(), application.hasDatabase())) {
            assertThat(replica.propose(application.command(Step.KEEP)).join().orThrow())
                    .isEqualTo(VALUE);
            quorate("admin", "--connect", address, "backup", directory.resolve("backup"));

            assertThat(replica.propose(application.command(Step.FILL_HEAP)).join())
                    .isInstanceOf(Outcome.Unknown.class);
            await().atMost(TIMEOUT)
                    .until(() -> logOutput.toString().contains("cannot serve clients: the state machine"));

            try (Client<S> other = Clients.to(address).open(application.machine())) {
                await().atMost(TIMEOUT).until(() -> other.health().detail().contains("the state machine failed"));
                assertThat(List.of(
                                other.health().detail(),
                                replica.propose(application.command(Step.KEEP))
                                        .join()
                                        .toString(),
                                replica.read(state -> 0, Consistency.LOCAL)
                                        .join()
                                        .toString()))
                        .allSatisfy(answer ->
                                assertThat(answer).contains("OutOfMemoryError").doesNotContain(PLANTED));
            }
            assertThat(monitoring(replica)).contains("degraded").doesNotContain(PLANTED);
            assertThat(quorate("admin", "--connect", address, "status")).contains(VALUE, MESSAGE);
        }
        assertThat(logOutput).contains(MESSAGE, "Step.run(").doesNotContain(VALUE);
        assertThatOthersCannotRead("log", "backup");
    }

    @ParameterizedTest
    @MethodSource("applicationsInBothModes")
    <S> void aCommandThatFailsAloneIsShownOnlyToItsSenderAndAdministrators(
            Application<S> application, boolean keepsTimers) throws IOException {
        StateMachine<S> machine =
                keepsTimers ? application.machine() : application.machine().failingAlone();
        try (Replica<S> replica = start(machine, application.hasDatabase());
                Client<S> sender = Clients.to(address).deadline(TIMEOUT).connect(machine)) {
            assertThat(sender.propose(application.command(Step.KEEP)).join().orThrow())
                    .isEqualTo(VALUE);
            assertThatThrownBy(sender.propose(application.command(Step.THROW))::join)
                    .hasMessageContaining(MESSAGE);
            assertThat(quorate("log", "entries", directory.resolve("log"), "--command", application))
                    .containsPattern("THROW.*" + VALUE + ".*failed=.*" + MESSAGE);

            sender.propose(application.command(Step.THROW_IN_A_TIMER)).join().orThrow();
            await().atMost(TIMEOUT).until(() -> replica.health().detail().contains("a timer has failed"));

            assertThat(monitoring(replica)).contains("quorate_timer_failed 1").doesNotContain(PLANTED);
            assertThat(sender.health().detail()).doesNotContain(PLANTED);
            assertThat(quorate("admin", "--connect", address, "status"))
                    .contains(
                            MESSAGE,
                            (keepsTimers ? "Its command is " : "had the command ") + application.command(Step.THROW));
        }
        assertThat(logOutput)
                .contains("the command " + application + " has thrown at index", MESSAGE)
                .doesNotContain(VALUE);
        assertThatOthersCannotRead("log");
    }

    @Test
    void theNamesOfLocksAndCountersStayPrivateInARestore() throws IOException, InterruptedException {
        try (var replica = start(Coordination.MACHINE, false);
                Coordination coordination = Coordination.of(replica)) {
            coordination.counter(VALUE).add(1).join().orThrow();
            try (var lease = coordination.lock(VALUE).acquire(TIMEOUT)) {
                assertThat(quorate("locks", "--connect", address)).contains(VALUE);
                assertThat(monitoring(replica)).doesNotContain(PLANTED);
                quorate("admin", "--connect", address, "backup", directory.resolve("backup"));
            }
        }
        quorate("restore", directory.resolve("backup"), "--config", configuration("restored", "restored-log", false));

        assertThat(logOutput).contains("serves clients").doesNotContain(PLANTED);
        assertThatOthersCannotRead("log", "backup", "restored-log");
    }

    private <S> Replica<S> start(StateMachine<S> machine, boolean hasDatabase) throws IOException {
        Replica<S> replica = Quorate.start(configuration("shop", "log", hasDatabase), machine);
        await().atMost(TIMEOUT).until(() -> replica.status().canServe());
        return replica;
    }

    /** Creates the directories as an operator does with {@code mkdir}. */
    private Path configuration(String cluster, String log, boolean hasDatabase) throws IOException {
        String text = String.format(
                Locale.ROOT,
                """
                quorate {
                  cluster = %s, node = n1, protocol = raft, members.n1 = "%s"
                  storage-file.directory = "%s"
                  state.directory = %s
                  clients.allow.anonymous = [keys, database, coordination]
                }
                """,
                cluster,
                address,
                openToAll(directory.resolve(log)),
                hasDatabase ? "\"" + openToAll(directory.resolve("state")) + "\"" : "null");
        return Files.writeString(directory.resolve(cluster + ".conf"), text);
    }

    private static Path openToAll(Path place) throws IOException {
        return Files.setPosixFilePermissions(
                Files.createDirectories(place), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Returns all that needs no authentication: the pages and Micrometer's meters. */
    private static String monitoring(Replica<?> replica) throws IOException {
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        new ReplicaMeters(replica).bindTo(meters);
        StringBuilder text = new StringBuilder(meters.getMetersAsString());
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (MonitoringServer server = MonitoringServer.start(replica, new InetSocketAddress(loopback, 0))) {
            for (String page : List.of("/metrics", "/health/live", "/health/ready")) {
                try (Socket socket = new Socket(loopback, server.address().getPort())) {
                    socket.getOutputStream().write(("GET " + page + " HTTP/1.0\r\n\r\n").getBytes(UTF_8));
                    text.append(new String(socket.getInputStream().readAllBytes(), UTF_8));
                }
            }
        }
        return text.toString();
    }

    /**
     * Finds all files with a planted value, which must include the expected places. Checks the topmost directory of each,
     * because the permissions of a database's files depend on the umask.
     */
    private void assertThatOthersCannotRead(String... expected) throws IOException {
        List<Path> withValue = new ArrayList<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                if (new String(Files.readAllBytes(file), ISO_8859_1).contains(PLANTED)) {
                    withValue.add(directory.resolve(directory.relativize(file).getName(0)));
                }
            }
        }
        assertThat(withValue)
                .containsAll(Stream.of(expected).map(directory::resolve).toList());
        for (Path place : withValue) {
            assertThat(Files.getPosixFilePermissions(place))
                    .as("%s", place)
                    .doesNotContain(OTHERS_READ, OTHERS_EXECUTE);
        }
    }

    private static String quorate(Object... words) {
        StringWriter text = new StringWriter();
        PrintWriter both = new PrintWriter(text, true);
        Main.commandLine()
                .setOut(both)
                .setErr(both)
                .execute(Stream.of(words).map(Object::toString).toArray(String[]::new));
        return text.toString();
    }
}

package io.quorate.system.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.api.Subscriber;
import io.quorate.cli.Main;
import io.quorate.client.Clients;
import io.quorate.spi.LogStorage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StorageInMemoryTest extends StorageCluster {
    private static final String MEMORY =
            "storage = memory, autopilot.voters = 3, snapshots { entries = 50, step = 10, margin-entries = 10 }";

    private void startThree(String chosen) {
        protocol = chosen;
        List.of(1, 2, 3).forEach(node -> start(node, MEMORY));
        awaitService();
    }

    private void awaitAdvice(int node, String advice) {
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(nodes.get(node).health().detail()).contains(advice));
    }

    private String admin(int node, String... words) {
        StringWriter printed = new StringWriter();
        Main.commandLine()
                .setOut(new PrintWriter(printed, true))
                .setErr(new PrintWriter(printed, true))
                .execute(Stream.concat(Stream.of("admin", "--connect", addresses.get(node - 1)), Stream.of(words))
                        .toArray(String[]::new));
        return printed.toString();
    }

    private void saveTheStateAsAdvised(int survivor) throws IOException {
        awaitWaitingNodes(survivor, 2);
        for (String advice : List.of(admin(survivor, "status"), admin(survivor, "reconfigure", "--replace", "n1"))) {
            assertThat(advice)
                    .containsSubsequence("Only if", "backup --local", "stop all nodes")
                    .doesNotContain("quorate recover", "directory back");
        }
        Path file = Files.writeString(
                root.resolve("any.conf"), config(1, MEMORY).root().render());
        assertThat(admin(survivor, "--config", file.toString(), "status")).contains("quorate admin --config ");
        Path backup = root.resolve("backup");
        assertThat(admin(survivor, "backup", "--local", backup.toString())).contains("contains cluster c");
        assertThat(backup).isNotEmptyFile();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "omnipaxos"})
    @Tag("search")
    void aRollingRestartUnderLoadLosesNoWrite(String chosen) {
        startThree(chosen);
        AtomicLong last = new AtomicLong();
        try (Client<Sum> client = Clients.to(String.join(",", addresses)).connect(MACHINE)) {
            for (int node : List.of(1, 2, 3)) {
                List<CompletableFuture<Outcome<Long>>> open = Stream.generate(() -> client.propose(new Add()))
                        .limit(100)
                        .toList();
                start(node, MEMORY);
                open.stream()
                        .map(CompletableFuture::join)
                        .filter(Outcome.Decided.class::isInstance)
                        .forEach(outcome -> last.accumulateAndGet(outcome.orThrow(), Math::max));
                await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10)).until(() -> {
                    Outcome<Long> outcome = client.propose(new Add()).join();
                    if (outcome instanceof Outcome.Decided) {
                        assertThat(last.getAndSet(outcome.orThrow())).isLessThan(outcome.orThrow());
                    }
                    return nodes.get(node).status().canServe();
                });
            }
        }
        awaitService();
        assertThat(last.get()).isGreaterThan(100);
        assertThat(add(1)).isGreaterThan(last.get()).isEqualTo(sum(2)).isEqualTo(sum(3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "omnipaxos"})
    @Tag("search")
    void afterALostMajorityTheAdviceLeadsToANewClusterWhichClientsNotice(String chosen) throws IOException {
        startThree(chosen);
        try (Client<Sum> client = Clients.to(String.join(",", addresses)).connect(MACHINE)) {
            CompletableFuture<Long> applied = new CompletableFuture<>();
            CompletableFuture<Long> behind = new CompletableFuture<>();
            client.subscribe(0, new Subscriber() {
                @Override
                public void applied(long index, Command<?, ?> command) {
                    applied.complete(index);
                }

                @Override
                public void behind(long index) {
                    behind.complete(index);
                }
            });
            client.propose(new Add()).join().orThrow();
            assertThat(applied).succeedsWithin(TIMEOUT);
            stop(2);
            start(1, MEMORY);
            start(2, MEMORY);
            List.of(1, 2, 3).forEach(node -> awaitAdvice(node, "stop all nodes, and start them when none runs"));
            assertThat(nodes.get(3).propose(new Add()).join()).isNotInstanceOf(Outcome.Decided.class);
            saveTheStateAsAdvised(3);
            start(3, MEMORY);

            awaitService();
            assertThat(behind).succeedsWithin(TIMEOUT).isEqualTo(0L);
            assertThat(client.propose(new Add()).join().orThrow()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "omnipaxos"})
    @Tag("search")
    void theOnlyFirstMemberFormsNoSecondClusterAtItsRestart(String chosen) {
        protocol = chosen;
        firstMembers = 1;
        List.of(1, 2, 3).forEach(node -> start(node, "storage = memory"));
        awaitWaitingNodes(1, 2);
        Replica<Sum> first = nodes.get(1);
        first.reconfigure(first.status().configuration().orElseThrow().withVoters("n1", "n2", "n3"))
                .result()
                .toCompletableFuture()
                .join();
        awaitService();
        start(1, "storage = memory");
        awaitAdvice(1, "--replace n1");
        assertThat(nodes.get(1).status().configuration()).isEmpty();
    }

    /** The first member restarts while the others are in their longest pause, and they have a majority without it. */
    @ParameterizedTest
    @ValueSource(
            strings = {"transport = grpc", "transport = tcp", "transport-tcp { redial-min = 12s, redial-max = 12s }"})
    @Tag("search")
    void aFounderListensForLongerThanTheTransportPauses(String transport) {
        String settings = "storage = memory, " + transport;
        firstMembers = 1;
        List.of(1, 2, 3).forEach(node -> start(node, settings));
        awaitWaitingNodes(1, 2);
        Replica<Sum> first = nodes.get(1);
        await().atMost(TIMEOUT).until(() -> first.status().canServe());
        first.reconfigure(first.status().configuration().orElseThrow().withVoters("n1", "n2", "n3"))
                .result()
                .toCompletableFuture()
                .join();
        awaitService();
        stop(1);
        await().atMost(TIMEOUT).until(() -> nodes.get(2).propose(new Add()).join() instanceof Outcome.Decided);

        start(1, settings);

        awaitAdvice(1, "--replace n1");
        assertThat(nodes.get(1).status().configuration()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "omnipaxos"})
    void theCheckWarnsAndUnsafeSettingsAreRefused(String chosen) {
        protocol = chosen;
        assertThat(Quorate.builder().internal().risks(config(1, MEMORY)).toString())
                .contains("the loss of a majority");
        assertThat(Quorate.check(config(1, MEMORY + ", state.directory = state"))
                        .toString())
                .contains("a state in a database");
        StateMachine<Sum> stored = StateMachine.stored(directory -> {
            throw new AssertionError("the database is opened");
        });
        assertThatThrownBy(() -> builder.decorate(LogStorage.class, log -> log).start(config(1, MEMORY), stored))
                .hasMessageContaining("write storage = file");
        firstMembers = 1;
        assertThat(Quorate.check(config(1, MEMORY)).toString()).contains("second cluster");
        assertThat(Quorate.check(config(1, MEMORY + ", join = \"" + addresses.get(1) + "\"")))
                .isEmpty();
    }

    @Test
    void theCheckFailsOverTheDataOfAnotherStorage() {
        start(1, storage("file", "log"));
        stop(1);
        assertThat(Quorate.check(config(1, storage("file", "log") + MEMORY)).toString())
                .contains("choose the earlier storage again")
                .doesNotContain("remove the section");
    }

    @Test
    void aBackupIsNotRestoredIntoMemory() throws IOException {
        Path file = Files.writeString(
                root.resolve("n1.conf"), config(1, MEMORY).root().render());
        assertThatThrownBy(() -> Quorate.builder().internal().directory(file))
                .hasMessageContaining("keeps nothing while");
    }

    record Large(byte[] ballast) implements Command<Sum, Long> {
        @Override
        public Long apply(Sum sum, Context context) {
            return ++sum.value;
        }
    }

    @Test
    void theApplicationsDefaultsCountAsItsOwnSizes(@TempDir Path jar) throws IOException {
        Files.writeString(jar.resolve("reference.conf"), "quorate.snapshots.max-log-bytes = 100MiB");
        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()})) {
            assertThat(Quorate.with().classLoader(loader).check(config(1, "storage = memory")))
                    .singleElement()
                    .asString()
                    .contains("this is 100MiB, but must be 256MiB");
        }
    }

    @Test
    @Tag("slow")
    void theLogStaysShortUnlessTheUserSetsItsSize() {
        firstMembers = 1;
        assertThat(Quorate.check(config(1, "storage = memory, snapshots.bytes = 1GiB")))
                .isEmpty();
        nodes.put(
                1,
                builder.start(
                        config(1, "storage = memory").withFallback(ConfigFactory.defaultReferenceUnresolved()),
                        MACHINE.command(2, Large.class)));
        awaitService();
        for (int i = 0; i < 100; i++) {
            nodes.get(1).propose(new Large(new byte[1 << 19])).join().orThrow();
        }
        await().atMost(TIMEOUT).until(() -> nodes.get(1).status().base() > 0);
    }
}

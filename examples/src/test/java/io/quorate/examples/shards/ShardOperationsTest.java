package io.quorate.examples.shards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigUtil;
import io.quorate.Quorate;
import io.quorate.api.Role;
import io.quorate.cli.Main;
import io.quorate.examples.shards.Counters.Add;
import io.quorate.examples.shards.Counters.Count;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the procedures in the package's Javadoc, with the default {@code replace-after}. */
@Tag("search")
@Timeout(600)
class ShardOperationsTest {
    private static final int GROUPS = 3;
    private static final List<String> KEYS =
            IntStream.range(0, 30).mapToObj(n -> "key-" + n).toList();

    private final Map<String, String> list = new TreeMap<>();
    private final Map<String, ShardNode<Counters>> running = new TreeMap<>();
    private Duration timeout = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @AfterEach
    void stopAll() {
        running.values().forEach(ShardNode::close);
        running.clear();
    }

    private Path file(String name) throws IOException {
        String text =
                "quorate { cluster = shop, protocol = raft, clients.allow.anonymous = [Add, Count], node = " + name
                        + ", address = \"" + list.get(name) + "\", storage-file.directory = "
                        + ConfigUtil.quoteString(directory.resolve(name).toString()) + " }\n";
        return Files.writeString(directory.resolve(name + ".conf"), text);
    }

    /** Starts nodes as a shared script does, which always passes {@code --form}. */
    private void start(String... names) throws IOException {
        List.of(names).forEach(name -> list.computeIfAbsent(name, any -> FreePorts.address()));
        for (String name : names) {
            running.put(name, new ShardNode<>(Quorate.read(file(name)), GROUPS, Counters.MACHINE));
            running.get(name).form(list);
        }
    }

    private void formAndWrite(String... names) throws IOException {
        start(names);
        placeUntil(this::allReady);
        try (var client = new ShardClient<>(list.values(), GROUPS, Counters.MACHINE)) {
            KEYS.forEach(key -> client.of(key).propose(new Add(key, 1)).join().orThrow());
        }
        placeUntil(this::allReady);
    }

    private void assertAllKeysAreThere() {
        try (var client = new ShardClient<>(list.values(), GROUPS, Counters.MACHINE)) {
            assertThat(KEYS)
                    .allMatch(key -> client.of(key).query(new Count(key)).join().orThrow() == 1);
        }
    }

    private void placeUntil(BooleanSupplier condition) {
        placeUntil(Duration.ZERO, condition);
    }

    private void placeUntil(Duration holdsFor, BooleanSupplier condition) {
        Awaitility.await()
                .atMost(timeout)
                .during(holdsFor)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> {
                    for (var node : running.values()) {
                        node.place(list);
                    }
                    return condition.getAsBoolean();
                });
    }

    private boolean allReady() {
        return running.values().stream().allMatch(ShardNode::isReady);
    }

    private long servingVoters() {
        return running.values().stream()
                .flatMap(node -> node.replicas().values().stream())
                .filter(replica ->
                        replica.status().canServe() && replica.status().role() != Role.LEARNER)
                .count();
    }

    @Test
    void theOtherNodesStayReadyUntilADeadNodeIsReplaced() throws IOException {
        formAndWrite("n1", "n2", "n3", "n4");
        running.remove("n3").close();
        placeUntil(Duration.ofSeconds(4), this::allReady);
        list.remove("n3");
        placeUntil(Duration.ofSeconds(20), this::allReady);
        assertThat(servingVoters()).isLessThan(3 * GROUPS);

        timeout = Duration.ofMinutes(7);
        placeUntil(() -> servingVoters() == 3 * GROUPS);
        assertAllKeysAreThere();
    }

    @Test
    void aNodeOffTheListGivesItsReplicasAway() throws IOException {
        formAndWrite("n1", "n2", "n3", "n4");
        list.remove("n3");
        placeUntil(() -> running.get("n3").replicas().isEmpty() && servingVoters() == 3 * GROUPS);
        assertThat(directory.resolve("n3")).isEmptyDirectory();
        assertAllKeysAreThere();
    }

    @Test
    void damagedReplicasOnTwoNodesStopNoGroup() throws IOException {
        formAndWrite("n1", "n2", "n3");
        stopAll();
        for (String replica : List.of("n1/0", "n2/1")) {
            try (var files = Files.walk(directory.resolve(replica))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Files.writeString(file, "damage".repeat(1_000));
                }
            }
        }
        start("n1", "n2", "n3");
        placeUntil(() -> servingVoters() == 3 * GROUPS - 2);
        assertAllKeysAreThere();
        assertThat(running.get("n1").faults()).containsOnlyKeys(0);
        assertThat(running.get("n1").isReady()).isFalse();
    }

    @Test
    void newNodesFormNoSecondGroupWhileTheOldOnesAreDown() throws IOException {
        List<String> all = List.of("n1", "n2", "n3", "n4", "n5", "n6");
        List<String> added = Placement.owners(all, 0);
        String[] old = all.stream().filter(name -> !added.contains(name)).toArray(String[]::new);
        formAndWrite(old);
        stopAll();
        start(added.toArray(String[]::new));
        placeUntil(Duration.ofSeconds(8), () -> servingVoters() == 0);
        start(old);
        placeUntil(this::allReady);
        assertAllKeysAreThere();
    }

    @Test
    void aFormerMemberFormsNoGroupButAnInterruptedFirstStartGoesOn() throws IOException {
        start("n1");
        stopAll();
        formAndWrite("n1");
        stopAll();
        Files.move(directory.resolve("n1/0"), directory.resolve("elsewhere"));
        start("n1");
        placeUntil(Duration.ofSeconds(6), () -> servingVoters() == GROUPS - 1);
    }

    @Test
    void aClientWithAnotherNumberOfGroupsIsRefused() throws IOException {
        formAndWrite("n1");
        for (int groups : List.of(GROUPS - 1, GROUPS + 1)) {
            String key = KEYS.stream()
                    .filter(one -> Placement.group(one, groups) < GROUPS)
                    .findFirst()
                    .orElseThrow();
            try (var client = new ShardClient<>(list.values(), groups, Counters.MACHINE)) {
                assertThatThrownBy(() -> client.of(key)).hasMessageContaining("shards.groups is " + groups);
            }
        }
    }

    @Test
    void theProgramOutlivesATypingErrorInItsFile() throws Exception {
        formAndWrite("n1");
        stopAll();
        Path file = file("n1");
        String text =
                Files.readString(file) + "shards { groups = " + GROUPS + ", nodes.n1 = \"" + list.get("n1") + "\" }\n";
        Files.writeString(file, text);
        Thread program = new Thread(new FutureTask<>(() -> {
            CounterNode.main(file.toString());
            return null;
        }));
        program.start();
        try {
            assertAllKeysAreThere();
            Files.writeString(file, text + "shards.nodes.n2 = " + FreePorts.address());
            placeUntil(Duration.ofSeconds(3), program::isAlive);
            assertAllKeysAreThere();
        } finally {
            program.interrupt();
            program.join();
        }
    }

    @Test
    void anOperatorSeesAndBacksUpAllGroups() throws IOException {
        formAndWrite("n1", "n2", "n3", "n4", "n5", "n6");
        for (int group = 0; group < GROUPS; group++) {
            String suffix = "/" + group;
            String all = list.values().stream().map(node -> node + suffix).collect(Collectors.joining(","));
            String backup = directory.resolve("shop-" + group + ".backup").toString();
            assertThat(Main.execute(Quorate.builder(), "admin", "--connect", all, "status"))
                    .isZero();
            assertThat(Main.execute(Quorate.builder(), "admin", "--connect", all, "backup", backup))
                    .isZero();
            assertThat(Main.execute(Quorate.builder(), "restore", backup, "--inspect"))
                    .isZero();
        }
    }
}

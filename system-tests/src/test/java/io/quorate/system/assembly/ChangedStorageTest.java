package io.quorate.system.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Key;
import io.quorate.QuorateBuilder;
import io.quorate.QuorateModule;
import io.quorate.api.Replica;
import io.quorate.api.StartException;
import io.quorate.spi.LogStorage;
import io.quorate.storage.memory.internal.MemoryLog;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class ChangedStorageTest extends StorageCluster {
    private void writeAlone(String settings) {
        firstMembers = 1;
        start(1, settings);
        awaitService();
        add(1);
        stopAll();
    }

    private void assertRefused(String settings) {
        for (int attempt = 1; attempt <= 2; attempt++) {
            assertThatThrownBy(() -> start(1, settings))
                    .isInstanceOf(StartException.class)
                    .hasMessageContaining("withReplaced");
        }
    }

    private void assertKept(String settings) {
        start(1, settings);
        awaitService();
        assertThat(sum(1)).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "file, mvstore, old",
        "mvstore, file, old",
        "file, mvstore, new",
        "mvstore, file, new",
        "file, memory, new",
        "mvstore, memory, new"
    })
    void anotherStorageIsRefusedAndLeavesTheDataAlone(String before, String after, String directory) {
        String old = storage(before, "old");
        writeAlone(old + "snapshots { entries = 1, step = 1 }");
        String[] files = root.resolve("old").toFile().list();
        assertRefused((directory.equals("old") ? "" : old) + storage(after, directory));
        assertThat(root.resolve("old").toFile().list()).containsExactlyInAnyOrder(files);
        assertKept(storage(after, directory) + old);
    }

    @Test
    void theDefaultDirectoryOfTheEarlierStorageCounts() throws IOException {
        writeAlone(storage("mvstore", "old"));
        Files.writeString(
                root.resolve("reference.conf"),
                "quorate.storage-tape.directory = \"\"\"" + root.resolve("old") + "\"\"\"");
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {root.toUri().toURL()}, getClass().getClassLoader())) {
            builder = builder.classLoader(loader);
            assertRefused(storage("file", "new"));
        }
    }

    @Test
    void aStorageThatChecksNothingIsRefusedOverAKnownLog() {
        writeAlone(storage("file", "old"));
        builder = builder.decorate(LogStorage.class, tables -> new MemoryLog());
        assertRefused(storage("mvstore", "old"));
    }

    @ParameterizedTest
    @CsvSource({"file, mvstore", "mvstore, file"})
    void theFilesOfAFailedFirstStartAreNoEarlierData(String idle, String chosen) {
        firstMembers = 1;
        start(1, storage("memory", ""));
        String settings = storage(idle, "both") + storage(chosen, "both");
        assertThatThrownBy(() -> builder.start(config(1, settings), MACHINE)).hasMessageContaining("cannot listen");
        writeAlone(settings);
    }

    @Test
    void aStorageOfTheApplicationMayHavePreparedTheDirectoryOfFile() throws IOException {
        Files.createFile(root.resolve("log.db"));
        builder = builder.replace(LogStorage.class, MemoryLog::new);
        writeAlone(storage("file", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "mvstore"})
    void aStorageOfTheApplicationStartsBesideTheDataOfTheSettings(String configured) {
        String settings = storage(configured, "old");
        writeAlone(settings);
        QuorateBuilder replacing = builder.replace(LogStorage.class, MemoryLog::new);
        for (QuorateBuilder one : List.of(replacing, replacing.decorate(LogStorage.class, same -> same))) {
            nodes.put(1, one.start(config(1, settings), MACHINE));
            assertStartsEmpty();
        }
        Injector injector = Guice.createInjector(
                QuorateModule.of(Sum.class, MACHINE, config(1, settings)),
                binder -> binder.bind(LogStorage.class).toInstance(new MemoryLog()));
        nodes.put(1, injector.getInstance(new Key<Replica<Sum>>() {}));
        assertStartsEmpty();
        assertKept(settings);
    }

    @Test
    void aDecoratorMayDiscardTheFileStorageThatHasData() {
        writeAlone(storage("file", "old"));
        builder = builder.decorate(LogStorage.class, discarded -> new MemoryLog());
        start(1, storage("file", "old"));
        assertStartsEmpty();
    }

    private void assertStartsEmpty() {
        awaitService();
        assertThat(sum(1)).isZero();
        stopAll();
    }

    @Test
    void aDecoratedStorageOfTheSettingsIsStillRefused() {
        writeAlone(storage("file", "old"));
        builder = builder.decorate(LogStorage.class, same -> same);
        assertRefused(storage("file", "old") + storage("mvstore", "new"));
    }

    @Test
    void theFoldersOfOtherNodesAreNoEarlierData() {
        writeAlone(storage("file", "neighbour"));
        writeAlone(storage("mvstore", "") + storage("file", "own"));
    }

    @Test
    void tablesThatAlreadyHaveALogBesideAnotherOneStillOpen() throws IOException {
        writeAlone(storage("mvstore", "old"));
        Files.delete(root.resolve("old/quorate-tables"));
        Files.createFile(root.resolve("old/segment-0000000001.log"));
        assertKept(storage("file", "old") + storage("mvstore", "old"));
    }

    @ParameterizedTest
    @CsvSource({"raft, file, mvstore", "omnipaxos, mvstore, file", "omnipaxos, file, memory", "raft, file, memory"})
    @Tag("search")
    void theAdviceChangesTheStorageAndKeepsTheState(String chosen, String before, String after) {
        protocol = chosen;
        List.of(1, 2, 3).forEach(node -> start(node, storage(before, "old" + node)));
        awaitService();
        add(1);
        for (int node : List.of(1, 2, 3)) {
            assertThatThrownBy(() -> start(node, storage(before, "old" + node) + storage(after, "new" + node)))
                    .hasMessageContaining("withReplaced");
            start(node, storage(after, "new" + node));
            Replica<Sum> other = nodes.get(node % 3 + 1);
            await().atMost(TIMEOUT)
                    .until(() -> other.status().canServe()
                            && other.status().waiting().stream()
                                    .anyMatch(member -> member.id().text().equals("n" + node)));
            other.reconfigure(other.status().configuration().orElseThrow().withReplaced("n" + node))
                    .result()
                    .toCompletableFuture()
                    .join();
            awaitService();
            assertThat(add(node)).isEqualTo(node + 1);
        }
    }
}

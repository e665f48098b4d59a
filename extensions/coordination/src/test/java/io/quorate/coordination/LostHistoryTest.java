package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.coordination.internal.LeaseEnding;
import io.quorate.coordination.internal.LeaseEnding.Verdict;
import io.quorate.coordination.internal.LockTable;
import io.quorate.internal.admin.AdminClient;
import io.quorate.internal.admin.AdminRequest;
import io.quorate.internal.admin.BackupFile;
import io.quorate.internal.recovery.RestoredDirectory;
import io.quorate.internal.recovery.SurvivingDirectory;
import io.quorate.testkit.FreePorts;
import io.quorate.transport.tcp.TcpDialer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups, restores and recoveries, with real directories. */
@Tag("slow")
class LostHistoryTest {
    private static final Duration LEASE = Duration.ofMinutes(5);
    private static final StateMachine<?> SHARED =
            StateMachine.of(CoordinationTest.Empty::new).with(100, Coordination.MACHINE);

    @TempDir
    private Path directory;

    private final String address = FreePorts.address();
    private final List<Long> numbers = new ArrayList<>();

    private Path file(String cluster, String data) throws IOException {
        return Files.writeString(
                directory.resolve(data + ".conf"),
                "quorate { cluster = " + cluster + ", node = n1, protocol = omnipaxos, members.n1 = \"" + address
                        + "\", storage-file.directory = \"\"\"" + directory.resolve(data) + "\"\"\" }");
    }

    /** Takes a free lock, and then one that another lease hands over. */
    private void lock(Coordination node) throws InterruptedException {
        CompletableFuture<Lease> waiter;
        try (Lease first = node.lock("a").acquire(LEASE)) {
            numbers.add(first.number());
            waiter = node.lock("a").request(LEASE);
            node.counter("orders").add(1).join().orThrow();
        }
        try (Lease second = waiter.join()) {
            numbers.add(second.number());
        }
    }

    @Test
    void theDataOfTheShortStartOpensWithAFileAndNumbersRiseAcrossRepeatedRestores() throws Exception {
        Path backup = directory.resolve("backup");
        try (Coordination node = Coordination.start("n1", Map.of("n1", address), directory.resolve("old"))) {
            node.counter("orders").add(40).join().orThrow();
            new AdminClient(new TcpDialer(), address, Duration.ofMinutes(1))
                    .backup(new AdminRequest.Backup(false), backup, false, (done, all) -> {});
            lock(node);
        }
        try (Coordination node = Coordination.start(Quorate.read(file("quorate", "old")))) {
            lock(node);
            assertThat(node.counter("orders").get().join().orThrow()).isEqualTo(42);
        }
        assertThat(numbers).as("plain indexes").allMatch(number -> number < 100);
        for (String data : List.of("first", "second")) {
            Path file = file("copy", data);
            try (RestoredDirectory restored = new RestoredDirectory(
                    Quorate.builder().internal().directory(file), backup, BackupFile.read(backup))) {
                restored.restore();
            }
            try (Coordination node = Coordination.start(file)) {
                lock(node);
                assertThat(node.counter("orders").get().join().orThrow()).isEqualTo(41);
            }
        }
        assertThat(numbers).hasSize(8).isSorted().doesNotHaveDuplicates();
    }

    /** Both recoveries begin with the same old directory, so the second one knows nothing of the first. */
    @Test
    void numbersOfASharedReplicaRiseAcrossRepeatedRecoveries() throws Exception {
        lockOnSharedReplica("old");
        copy("old", "first");
        copy("old", "second");
        lockOnSharedReplica("old");
        for (String data : List.of("first", "second")) {
            try (SurvivingDirectory survivor =
                    SurvivingDirectory.open(Quorate.builder().internal().directory(file("shop", data)))) {
                survivor.recover();
            }
            lockOnSharedReplica(data);
        }
        assertThat(numbers).hasSize(8).isSorted().doesNotHaveDuplicates();
    }

    /** A listed number then contains the date of the list, and not that of the grant. */
    @Test
    void anOperatorEndsALeaseOfARecoveredClusterByItsNumber() throws Exception {
        lockOnSharedReplica("old");
        try (SurvivingDirectory survivor =
                SurvivingDirectory.open(Quorate.builder().internal().directory(file("shop", "old")))) {
            survivor.recover();
        }
        try (Replica<?> replica = Quorate.start(file("shop", "old"), SHARED);
                Coordination node = Coordination.of(replica)) {
            LockTable table = LockTable.of(replica);
            lock(node);
            long number = node.lock("a").acquire(LEASE).number();
            while (table.list("", 1).get(0).number() == number) {
                node.lock("b").acquire(LEASE).close();
            }

            assertThat(end(table, numbers.get(numbers.size() - 1))).isEqualTo(Verdict.OTHER_HOLDER);
            assertThat(end(table, number)).isEqualTo(Verdict.ENDED);
        }
    }

    /** The watch takes no real time, so the holder has no chance to renew. */
    private static Verdict end(LockTable table, long number) throws InterruptedException {
        LeaseEnding.Clock clock = new LeaseEnding.Clock() {
            private long now;

            @Override
            public long millis() {
                return now;
            }

            @Override
            public void pause(long millis) {
                now += millis;
            }
        };
        return new LeaseEnding(table, clock, "lock/a", number)
                .run(false, () -> {})
                .verdict();
    }

    private void lockOnSharedReplica(String data) throws IOException, InterruptedException {
        try (Replica<?> replica = Quorate.start(file("shop", data), SHARED);
                Coordination node = Coordination.of(replica)) {
            lock(node);
        }
    }

    private void copy(String from, String to) throws IOException {
        Path source = directory.resolve(from);
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve(to).resolve(source.relativize(file)));
            }
        }
    }
}

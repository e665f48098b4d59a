package io.quorate.system.limits;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.quorate.system.Repository;
import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every limit holds against ten times too much in a process with a small heap, and the replica continues to serve. */
class LimitsTest {
    /** The settings that limit a size or a number. */
    private static final Pattern LIMIT = Pattern.compile("(limits|sessions)\\..*|.*\\.max-.*|.*bytes|.*\\.transfer-.*");

    private static final List<String> MODULES = List.of(
            "runtime", "protocol-omnipaxos", "protocol-raft", "leader-election-ble", "storage-file", "transport-tcp");

    private static final String PEERS = "only other nodes can exceed it: ";
    private static final String FLOW = "it delays messages to other nodes, and refuses nothing: ";
    private static final String DISK = "it limits files, not memory: ";
    private static final String FLOW_TESTS = "FlowTest of Raft, ReplicationTest of OmniPaxos";

    /** The limits without a case in {@link Overloads}, each with the reason, and with the test that covers it. */
    private static final Map<String, String> WITHOUT_CASE = Map.ofEntries(
            entry("limits.deadline", "it is a time, which tests exceed in virtual time: ProposalsTest, ReadsTest"),
            entry("limits.inbox-bytes", PEERS + "RefusedFramesTest"),
            entry("snapshots.max-bytes", PEERS + "SnapshotTransfersTest"),
            entry("snapshots.transfer-rate", FLOW + "SnapshotTransfersTest"),
            entry("snapshots.transfer-window", FLOW + "SnapshotTransfersTest"),
            entry("snapshots.margin-bytes", DISK + "SnapshotSchedulerTest"),
            entry("snapshots.max-log-bytes", DISK + "SnapshotSchedulerTest"),
            entry("snapshots.max-log-entries", DISK + "SnapshotSchedulerTest"),
            entry("storage-file.segment-bytes", DISK + "SparesTest"),
            entry("storage-file.spare-bytes", DISK + "SparesTest"),
            entry("transport-tcp.max-frame-bytes", PEERS + "OverloadTest"),
            entry("transport-tcp.max-handshakes", PEERS + "OverloadTest"),
            entry("transport-tcp.max-connections", PEERS + "OverloadTest"),
            entry("transport-tcp.queue-bytes", FLOW + "OverloadTest"),
            entry("protocol.max-message-bytes", FLOW + FLOW_TESTS),
            entry("protocol.max-message-entries", FLOW + FLOW_TESTS),
            entry("protocol.max-in-flight-bytes", FLOW + FLOW_TESTS),
            entry("protocol.max-in-flight-messages", FLOW + FLOW_TESTS),
            entry("protocol.max-undecided-bytes", "commands wait at their origin, within limits.pending-bytes"),
            entry("protocol.max-pending-reads", "reads wait at their origin, within limits.waiting-reads"),
            entry("protocol.max-promotion-lag", "it is a condition for a change, and needs no memory"));

    @Test
    void everyLimitHasACaseOrAReason() {
        Set<String> limits = new TreeSet<>();
        MODULES.stream()
                .map(module -> Repository.module(module).resolve("src/main/resources/reference.conf"))
                .flatMap(file -> ConfigFactory.parseFile(file.toFile()).getConfig("quorate").entrySet().stream())
                .map(setting -> setting.getKey().replaceFirst("^protocol-[a-z]+", "protocol"))
                .filter(LIMIT.asMatchPredicate())
                .forEach(limits::add);
        Set<String> covered = new TreeSet<>(WITHOUT_CASE.keySet());
        Overloads.CASES.forEach(one -> covered.addAll(one.settings()));
        assertThat(covered)
                .as("give each limit a case in Overloads.CASES, or a reason in WITHOUT_CASE")
                .containsExactlyInAnyOrderElementsOf(limits);
    }

    @Test
    @Tag("process")
    void aReplicaWithASmallHeapSurvivesTenTimesTooMuch(@TempDir Path directory)
            throws IOException, InterruptedException {
        try (Child child = Child.java(
                        Overloads.class, "-Xmx48m", "-Xmn6m", "-XX:+ExitOnOutOfMemoryError", "-Dquorate.log=WARN")
                .add(directory.resolve("n1").toString())
                .start(directory.resolve("output"))) {
            Process process = child.process();
            boolean hasEnded = process.waitFor(5, TimeUnit.MINUTES);
            String printed = child.output();
            assertThat(printed)
                    .contains(Overloads.CASES.stream()
                            .map(one -> "passed: " + one.name())
                            .toList())
                    .contains("the heap has no room for a copy");
            assertThat(hasEnded && process.exitValue() == 0).as(printed).isTrue();
        }
    }
}

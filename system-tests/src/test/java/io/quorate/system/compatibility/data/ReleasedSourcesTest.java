package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.compatibility.Baseline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The present build finds a command in the log of a release, and restores the state before it from the release's backup. */
@Tag(Baseline.TAG)
@Tag("search")
class ReleasedSourcesTest {
    private static final String MARGINS = "quorate.snapshots { margin-entries = 10000, margin-bytes = 64MiB }\n";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    static Stream<Arguments> sources() {
        return Stream.of(
                Arguments.of(Application.EVERYDAY, "omnipaxos"),
                Arguments.of(Application.SQLITE, "raft"),
                Arguments.of(Application.ROCKSDB, "omnipaxos"));
    }

    @ParameterizedTest(name = "{0} under {1}")
    @MethodSource("sources")
    void aCopyHasTheStateBeforeACommand(Application application, String protocol) throws IOException {
        Build release = Build.of(Baseline.newest());
        Cluster original = Cluster.create(directory, "original", protocol, application, MARGINS);
        Node source = original.node(1);
        String log = source.file().toString();
        String backup = directory.resolve("original.backup").toString();
        try (HostProcess writer = new HostProcess(release, directory.resolve("writer.log"));
                HostProcess reader = new HostProcess(release.upgraded(), directory.resolve("reader.log"))) {
            writer.assertRuns(release);
            original.start(writer);
            original.awaitService();
            StoredContent inBackup = StoredContent.write(original, source, "a");
            writer.ask(List.of("quorate", "admin", "--connect", source.address(), "backup", backup));
            StoredContent inLog = StoredContent.write(original, source, "b");
            long bad = Line.parse(source.ask("append", "mistake")).index();
            source.ask("append", "later");
            List<Line> before =
                    source.lines().stream().filter(line -> line.index() < bad).toList();
            original.stop();

            assertThat(reader.ask(List.of(
                            "quorate", "log", "entries", "--config", log, "--details", "--from", Long.toString(bad))))
                    .contains("mistake");
            Node copy = RestoredCopy.singleNode(original);
            String until = Long.toString(bad - 1);
            reader.ask(List.of(
                    "quorate",
                    "restore",
                    backup,
                    "--copy",
                    "--log",
                    log,
                    "--until",
                    until,
                    "--config",
                    copy.file().toString()));

            holdTimers(copy, true);
            copy.start(reader);
            copy.await(
                    "holds its timers",
                    status -> status.serves() && status.health().contains("hold-timers"));
            assertThat(copy.lines()).isEqualTo(before);

            holdTimers(copy, false);
            copy.restart();
            copy.assertServes();
            inBackup.assertIsIn(copy);
            inLog.assertIsIn(copy);
        }
    }

    private static void holdTimers(Node node, boolean holds) {
        node.useSettings("quorate.hold-timers = " + holds + "\n");
    }
}

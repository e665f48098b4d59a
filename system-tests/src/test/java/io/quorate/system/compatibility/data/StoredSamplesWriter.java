package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.compatibility.Baseline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes the archive of the newest {@link Baseline} with that release's real code. It runs only by name:
 *
 * <pre>
 * ./quorate test StoredSamplesWriter
 * </pre>
 *
 * Then add the line that it prints to {@code StoredSamplesTest}. If the release has a new format, first make sure that some
 * {@link WrittenData} reaches it.
 */
class StoredSamplesWriter {
    private static final List<Application> WITH_WHOLE_LOG =
            List.copyOf(EnumSet.range(Application.EVERYDAY, Application.FAILING_ROCKSDB));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    @Timeout(900)
    void writeTheArchiveOfARelease() throws IOException {
        String release = Baseline.newest().name();
        StoredSamples samples = new StoredSamples(release);
        assertThat(samples.file()).as("samples never change").doesNotExist();
        Build build = Build.withExamples(Baseline.newest());
        // The protocols alternate among the applications, and from one release to the next.
        int turn = Integer.parseInt(release.split("\\.")[1]);

        List<Application> applications = new ArrayList<>(Application.usual());
        applications.addAll(EnumSet.range(Application.POINT, Application.EVENTS_SQLITE));
        List<WrittenCluster> all = new ArrayList<>();
        all.addAll(writeAndKill(build, applications, (application, writer) -> data(application, turn, writer)));
        all.addAll(writeAndKill(build, WITH_WHOLE_LOG, (application, writer) -> log(application, turn + 1, writer)));
        all.addAll(writeAndKill(
                build, List.of(Application.AUTOPILOT), (application, writer) -> data(application, turn + 1, writer)));
        all.add(InterruptedChange.write(directory.resolve("change"), build));

        samples.pack(all);
        System.out.println(release + " " + samples.checksum());
    }

    private interface Writing {
        WrittenCluster write(Application application, HostProcess writer) throws IOException;
    }

    private List<WrittenCluster> writeAndKill(Build build, List<Application> applications, Writing writing)
            throws IOException {
        try (HostProcess writer = new HostProcess(build, Files.createTempFile(directory, "writer", ".log"))) {
            writer.assertRuns(build);
            return Parallel.map(applications, application -> writing.write(application, writer));
        }
    }

    private WrittenCluster data(Application application, int turn, HostProcess writer) throws IOException {
        String protocol = protocol(application, turn);
        return WrittenCluster.write(directory.resolve(application + "-" + protocol), application, protocol, writer);
    }

    private WrittenCluster log(Application application, int turn, HostProcess writer) throws IOException {
        String protocol = protocol(application, turn);
        String name = "log-" + application;
        Cluster cluster = Cluster.create(
                directory.resolve(name + "-" + protocol), name, protocol, application, WholeLog.SETTINGS);
        return new WrittenCluster(cluster, WholeLog.write(cluster, writer));
    }

    private static String protocol(Application application, int turn) {
        return Cluster.PROTOCOLS.get((application.ordinal() + turn) % 2);
    }
}

package io.quorate.benchmarks.run;

import io.quorate.benchmarks.stored.BusyTrial;
import io.quorate.benchmarks.stored.Database;
import io.quorate.benchmarks.stored.StoredTrial;
import io.quorate.cli.UsageException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures a cluster whose application keeps it busy. */
@Command(
        name = "busy",
        footer = {
            "%nLOST means that a light client has lost its 10 s lease, a node has stopped being ready, or the "
                    + "leader has changed. NO RECOVERY means that retries still fail long after the stall. --seconds scales"
                    + " neither the lease nor the deadline, so a shorter run can miss a fault."
        },
        description = "Measures three processes with SQLite beside long reports, with too many commands or queries,"
                + " and with clients that retry after a stall. Takes about four minutes.")
final class BusyCommand implements Callable<Integer> {
    private static final int MEGABYTES = 20;
    private static final int COMMANDS_PER_SECOND = 200;
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--protocol",
            description = "The protocol to measure; ${DEFAULT-VALUE} by default.",
            defaultValue = "omnipaxos")
    private String protocol;

    @Option(
            names = "--seconds",
            description = "Seconds for the long report, and for each overload; 10 by default.",
            defaultValue = "10")
    private double seconds;

    @Option(
            names = "--directory",
            converter = DirectoryOption.class,
            description = "Directory for the logs and the databases. ${DEFAULT-VALUE} by default.",
            defaultValue = "benchmarks/target/bench-data")
    private Path directory;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Mistakes.checkSeconds(seconds);
        List<String> protocols = Candidates.protocols();
        UsageException.check(protocols.contains(protocol), Candidates.unknown("protocol", protocol, protocols));
        Duration round = Duration.ofMillis((long) (seconds * 1000));
        var settings = new StoredTrial.Settings(
                Database.SQLITE, MEGABYTES, protocol, 1, round, COMMANDS_PER_SECOND, LIMIT, 1, Duration.ZERO);
        Path place =
                Files.createTempDirectory(Files.createDirectories(directory).toAbsolutePath(), "busy");
        PrintWriter out = new PrintWriter(spec.commandLine().getOut(), true);
        try {
            BusyTrial.run(settings, place, out::println);
            return 0;
        } catch (IOException e) {
            out.println("FAILED: " + e.getMessage());
            return 1;
        } finally {
            TrialProcess.delete(place);
        }
    }
}

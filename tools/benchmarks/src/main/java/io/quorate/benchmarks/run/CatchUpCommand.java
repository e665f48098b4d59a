package io.quorate.benchmarks.run;

import io.quorate.benchmarks.cluster.CatchUp;
import io.quorate.benchmarks.cluster.CatchUp.Backlog;
import io.quorate.benchmarks.stats.Statistics;
import io.quorate.cli.UsageException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures the catch-up of a new node, and prints a table. */
@Command(
        name = "catch-up",
        description = "Adds a node to three idle voters, and measures the time until it has caught up and until it"
                + " votes: once from the log, and once from a snapshot.")
final class CatchUpCommand implements Callable<Integer> {
    private static final int MAX_ENTRIES = 5_000_000;
    private static final int MAX_MEBIBYTES = 4096;
    private static final int WARMUP_ENTRIES = 100_000;

    @Option(
            names = "--delay",
            split = ",",
            converter = DelayOption.class,
            description = "One-way delays of every link: 0.1ms to 1s, or 0 for none; ${DEFAULT-VALUE} by default.",
            defaultValue = "0.5ms,20ms")
    private List<Duration> delays;

    @Option(
            names = "--protocol",
            split = ",",
            description = "The protocols to measure; ${DEFAULT-VALUE} by default.",
            defaultValue = "omnipaxos,raft")
    private List<String> protocols;

    @Option(
            names = "--entries",
            description = "Commands of " + CatchUp.PAYLOAD + " bytes in the log; ${DEFAULT-VALUE} by default.",
            defaultValue = "500000")
    private int entries;

    @Option(
            names = "--snapshot-mib",
            description = "Size of the snapshot in MiB; ${DEFAULT-VALUE} by default.",
            defaultValue = "128")
    private int mebibytes;

    @Option(
            names = "--rounds",
            description = "New clusters for each row, which shows their median; ${DEFAULT-VALUE} by default.",
            defaultValue = "1")
    private int rounds;

    @Option(
            names = "--directory",
            converter = DirectoryOption.class,
            description = "Directory for the logs; ${DEFAULT-VALUE} by default.",
            defaultValue = "benchmarks/target/bench-data")
    private Path directory;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        checkOptions();
        Files.createDirectories(directory);
        PrintWriter out = spec.commandLine().getOut();
        out.println("| protocol | one-way delay | the new node lacks | caught up after | MiB/s | votes after |");
        out.println("| --- | --- | --- | --- | --- | --- |");
        for (String protocol : protocols) {
            // For the JIT compiler.
            measure(protocol, Duration.ZERO, Backlog.log(Math.min(entries, WARMUP_ENTRIES)));
            for (Duration delay : delays) {
                out.println(row(protocol, delay, Backlog.log(entries)));
                out.println(row(protocol, delay, Backlog.snapshot(mebibytes)));
            }
        }
        return 0;
    }

    private void checkOptions() {
        List<String> known = Candidates.protocols();
        protocols.forEach(
                name -> UsageException.check(known.contains(name), Candidates.unknown("protocol", name, known)));
        UsageException.check(
                entries >= 1 && entries <= MAX_ENTRIES,
                "--entries must be from 1 to " + MAX_ENTRIES + ", not " + entries);
        UsageException.check(
                mebibytes >= 1 && mebibytes <= MAX_MEBIBYTES,
                "--snapshot-mib must be from 1 to " + MAX_MEBIBYTES + ", not " + mebibytes);
        UsageException.check(rounds > 0, "--rounds must be 1 or more, not " + rounds);
    }

    private String row(String protocol, Duration delay, Backlog backlog) throws IOException {
        double[] caughtUp = new double[rounds];
        double[] voter = new double[rounds];
        for (int round = 0; round < rounds; round++) {
            CatchUp.Result result = measure(protocol, delay, backlog);
            caughtUp[round] = result.caughtUp().toNanos() / 1e9;
            voter[round] = result.voter().toNanos() / 1e9;
        }
        String lacks = backlog.isSnapshot()
                ? "a snapshot of " + backlog.snapshotMebibytes() + " MiB"
                : String.format(Locale.ROOT, "%,d entries of %d B", backlog.commands(), CatchUp.PAYLOAD);
        return String.format(
                Locale.ROOT,
                "| %s | %s ms | %s | %.2f s | %.1f | %.2f s |",
                protocol,
                DelayOption.millis(delay),
                lacks,
                Statistics.median(caughtUp),
                backlog.mebibytes() / Statistics.median(caughtUp),
                Statistics.median(voter));
    }

    private CatchUp.Result measure(String protocol, Duration delay, Backlog backlog) throws IOException {
        Path place = Files.createTempDirectory(directory.toAbsolutePath(), "replicas");
        try {
            return CatchUp.measure(protocol, delay, backlog, place);
        } finally {
            TrialProcess.delete(place);
        }
    }
}

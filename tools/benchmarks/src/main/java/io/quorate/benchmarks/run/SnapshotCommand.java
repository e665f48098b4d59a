package io.quorate.benchmarks.run;

import io.quorate.benchmarks.cluster.SnapshotPause;
import io.quorate.benchmarks.cluster.SnapshotWaits;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures how long a snapshot blocks commands. */
@Command(
        name = "snapshot",
        description =
                "Copies a large state as a snapshot does, and into a second map. Prints the time for which commands"
                        + " would wait, and the memory of each copy.")
final class SnapshotCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private SmallCluster cluster;

    @Option(
            names = "--waits",
            description =
                    "Runs three replicas instead, and prints the longest wait of a command during a snapshot and a"
                            + " check. They need about 2 GB of heap for a million entries.")
    private boolean waits;

    @Option(names = "--entries", description = "Entries of the state; 5000000 by default.", defaultValue = "5000000")
    private int entries;

    @Option(names = "--rounds", description = "Number of rounds; 5 by default.", defaultValue = "5")
    private int rounds;

    @Override
    public Integer call() throws Exception {
        Mistakes.checkMeasurable(List.of(entries, rounds));
        if (waits) {
            return measureWaits();
        }
        System.out.printf(Locale.ROOT, "%,d entries, medians of %d rounds%n", entries, rounds);
        for (SnapshotPause.Shape shape : SnapshotPause.Shape.values()) {
            SnapshotPause.Result result = SnapshotPause.measure(shape, entries, rounds);
            System.out.printf(
                    Locale.ROOT,
                    "%s%n  snapshot:   %s%n  second map: %s%n  ratio of the times: %.2f; of the copying alone: %.2f%n",
                    shape.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                    text(result.snapshot()),
                    text(result.secondMap()),
                    result.snapshot().millis() / result.secondMap().millis(),
                    result.snapshot().copying() / result.secondMap().copying());
        }
        return 0;
    }

    private int measureWaits() throws Exception {
        PrintWriter out = spec.commandLine().getOut();
        out.printf(Locale.ROOT, "%,d records, medians of %d rounds%n", entries, rounds)
                .flush();
        for (SnapshotWaits.Layout layout : SnapshotWaits.Layout.values()) {
            cluster.measure((protocol, directory) -> new SnapshotWaits(layout, protocol, directory), replicas -> {
                SnapshotWaits.Result result = replicas.measure(entries, rounds);
                out.printf(
                        Locale.ROOT,
                        "%s: snapshot %.0f ms, longest wait %.0f ms; check %.0f ms, longest wait %.0f ms%n",
                        layout.title(),
                        result.saving(),
                        result.snapshotWait(),
                        result.checking(),
                        result.checkWait());
                out.flush();
            });
        }
        return 0;
    }

    private static String text(SnapshotPause.Cost cost) {
        return String.format(
                Locale.ROOT,
                "%4.0f ms copying + %4.0f ms in the next garbage collection, %4.1f bytes an entry",
                cost.copying(),
                cost.collecting(),
                cost.bytes());
    }
}

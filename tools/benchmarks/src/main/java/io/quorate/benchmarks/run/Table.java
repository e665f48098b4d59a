package io.quorate.benchmarks.run;

import io.quorate.benchmarks.ideal.Ideal;
import io.quorate.benchmarks.stats.Statistics.Interval;
import io.quorate.benchmarks.trial.Candidate;
import io.quorate.benchmarks.trial.Load;
import io.quorate.benchmarks.trial.Measurement;
import io.quorate.benchmarks.trial.WarmUp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** Formats the rows of a cell, for Markdown and HTML. */
final class Table {
    private static final List<String> HEAD = List.of(
            "load",
            "candidate",
            "ops/s",
            "/ ideal",
            "p50 us",
            "/ ideal",
            "p99 us",
            "p99.9 us",
            "max us",
            "ops per CPU-second",
            "syncs / 1,000",
            "frames / 1,000",
            "socket writes / 1,000",
            "B allocated / op",
            "B allocated / op, with client",
            "MiB buffered",
            "MiB resident",
            "JIT %",
            "warm");

    /** The position of the column that only a cell with a delay has. */
    private static final int SHARE_COLUMN = HEAD.indexOf("ops/s") + 1;

    private static final String SECURITY =
            "Quorate runs with its default security, which is TLS over tcp and grpc, unless"
                    + " a candidate's name contains " + Candidate.PLAINTEXT + ". All other candidates run without TLS.";

    private Table() {}

    static List<String> head(Cell cell) {
        List<String> head = new ArrayList<>(HEAD);
        if (cell.isDelayed()) {
            head.add(SHARE_COLUMN, "share of what the distance allows");
        }
        return head;
    }

    static List<List<String>> rows(Summary summary, Cell cell) {
        List<List<String>> rows = new ArrayList<>();
        for (Summary.Key key : summary.keys(cell)) {
            List<String> row = new ArrayList<>(List.of(
                    key.load().label(),
                    key.candidate(),
                    number(summary.median(cell, key, Measurement.OPS)),
                    ratio(summary, cell, key, Measurement.OPS),
                    number(summary.median(cell, key, Measurement.P50)),
                    ratio(summary, cell, key, Measurement.P50),
                    number(summary.median(cell, key, Measurement.P99)),
                    number(summary.median(cell, key, Measurement.P999)),
                    number(summary.median(cell, key, Measurement.MAX)),
                    number(summary.median(cell, key, Measurement.OPS_PER_CPU)),
                    number(summary.median(cell, key, Measurement.SYNCS)),
                    number(summary.median(cell, key, Measurement.MESSAGES)),
                    number(summary.median(cell, key, Measurement.SOCKET_WRITES)),
                    number(summary.median(cell, key, Measurement.ALLOCATED)),
                    number(summary.median(cell, key, Measurement.ALLOCATED_WITH_CLIENT)),
                    mebibytes(summary.median(cell, key, Measurement.BUFFERED)),
                    mebibytes(summary.median(cell, key, Measurement.RSS)),
                    number(summary.median(cell, key, Measurement.JIT)),
                    warm(summary, cell, key)));
            if (cell.isDelayed()) {
                row.add(
                        SHARE_COLUMN,
                        summary.interval(cell, key, Distance.SHARE)
                                .map(Table::text)
                                .orElse(""));
            }
            rows.add(row);
        }
        return rows;
    }

    /** Returns the sentences below the table. */
    static List<String> comparisons(Summary summary, Cell cell) {
        List<String> legend = cell.isDelayed() ? List.of(Distance.EXPLANATION) : List.of();
        return Stream.of(
                        List.of(SECURITY),
                        legend,
                        notWarm(summary, cell),
                        variants(summary, cell),
                        peers(summary, cell),
                        reads(summary, cell),
                        growth(summary, cell))
                .flatMap(List::stream)
                .toList();
    }

    private static String warm(Summary summary, Cell cell, Summary.Key key) {
        int rounds = summary.numbers(cell, key, Measurement.WARM).length;
        long cold = coldRounds(summary, cell, key);
        return rounds == 0 ? "" : cold == 0 ? "yes" : "NO in " + cold + " of " + rounds;
    }

    private static long coldRounds(Summary summary, Cell cell, Summary.Key key) {
        return Arrays.stream(summary.numbers(cell, key, Measurement.WARM))
                .filter(warm -> warm == 0)
                .count();
    }

    /** Names the rows that were not warm in every round, because the charts and the ratios have no mark of their own. */
    private static List<String> notWarm(Summary summary, Cell cell) {
        List<String> rows = summary.keys(cell).stream()
                .filter(key -> coldRounds(summary, cell, key) > 0)
                .map(key -> key.candidate() + " (" + key.load().label() + ")")
                .toList();
        return rows.isEmpty()
                ? List.of()
                : List.of("Not warm: " + String.join(", ", rows)
                        + ". In at least one round, the JIT compiler worked for more than " + WarmUp.QUIET_PERCENT
                        + " % of the measurement, which distorts these figures and their ratios. Raise --max-warmup.");
    }

    /** Compares the throughput of {@code raft-cached} or {@code raft storage=memory} with that of {@code raft}, one sentence each. */
    private static List<String> variants(Summary summary, Cell cell) {
        List<String> lines = new ArrayList<>();
        for (Summary.Key key : summary.keys(cell)) {
            String name = Candidates.nameIn(key.candidate());
            String plain = name.equals(key.candidate()) ? Candidates.plainOf(name) : name;
            if (Candidates.isPlaintext(name)) {
                String withTls = key.candidate().replace(Candidate.PLAINTEXT, "");
                throughput(summary, cell, new Summary.Key(withTls, key.load()), key.candidate())
                        .ifPresent(lines::add);
            } else if (!plain.equals(key.candidate())) {
                throughput(summary, cell, key, plain).ifPresent(lines::add);
            }
        }
        return lines;
    }

    private static Optional<String> throughput(Summary summary, Cell cell, Summary.Key key, String other) {
        return summary.ratio(cell, key, new Summary.Key(other, key.load()), Measurement.OPS)
                .map(ratio -> key.candidate() + ", " + key.load().label() + ": " + text(ratio)
                        + " of the throughput of " + other);
    }

    /** Compares Quorate's followers and remote clients with those of each peer, one sentence each. */
    private static List<String> peers(Summary summary, Cell cell) {
        List<String> lines = new ArrayList<>();
        for (Summary.Key key : summary.keys(cell)) {
            String entry = Candidates.entryIn(key.candidate());
            if (!entry.isEmpty() && !Candidates.isPeer(key.candidate())) {
                summary.candidates(cell).stream()
                        .filter(peer -> Candidates.isPeer(peer)
                                && Candidates.entryIn(peer).equals(entry))
                        .forEach(peer -> againstPeer(summary, cell, key, peer).ifPresent(lines::add));
            }
        }
        return lines;
    }

    private static Optional<String> againstPeer(Summary summary, Cell cell, Summary.Key key, String peer) {
        Summary.Key theirs = new Summary.Key(peer, key.load());
        return summary.ratio(cell, key, theirs, Measurement.OPS)
                .flatMap(rate -> summary.ratio(cell, key, theirs, Measurement.P50)
                        .map(latency -> key.candidate() + ", " + key.load().label() + ": " + text(rate)
                                + " of the throughput and " + text(latency) + " of the median latency of " + peer));
    }

    /** Compares the throughput of reads and commands of the same candidate, one sentence each. */
    private static List<String> reads(Summary summary, Cell cell) {
        List<String> lines = new ArrayList<>();
        for (Summary.Key key : summary.keys(cell)) {
            Summary.Key commands =
                    new Summary.Key(key.candidate(), Load.closed(key.load().amount()));
            if (key.load().kind() == Load.Kind.READS) {
                summary.ratio(cell, key, commands, Measurement.OPS)
                        .ifPresent(ratio ->
                                lines.add(key.candidate() + ", W=" + key.load().amount() + ": " + text(ratio)
                                        + " linearizable reads in the time of one command"));
            }
        }
        return lines;
    }

    /** Compares the cell with the otherwise equal cell that has the fewest replicas, one sentence per row. */
    private static List<String> growth(Summary summary, Cell cell) {
        Cell fewest = summary.cells().stream()
                .filter(other -> other.withReplicas(cell.replicas()).equals(cell))
                .min(Comparator.comparingInt(Cell::replicas))
                .orElse(cell);
        List<String> lines = new ArrayList<>();
        for (Summary.Key key : fewest.equals(cell) ? List.<Summary.Key>of() : summary.keys(cell)) {
            summary.ratio(cell, fewest, key, Measurement.OPS)
                    .ifPresent(ratio ->
                            lines.add(key.candidate() + ", " + key.load().label() + ": " + text(ratio)
                                    + " of what it does with " + fewest.replicas() + " replicas"));
        }
        return lines;
    }

    private static String ratio(Summary summary, Cell cell, Summary.Key key, String figure) {
        if (key.candidate().equals(Ideal.NAME)) {
            return "1";
        }
        Optional<Interval> ratio = summary.ratio(cell, key, new Summary.Key(Ideal.NAME, key.load()), figure);
        return ratio.map(Table::text).orElse("");
    }

    private static String text(Interval ratio) {
        return String.format(Locale.ROOT, "%.2f [%.2f, %.2f]", ratio.median(), ratio.low(), ratio.high());
    }

    private static String mebibytes(OptionalDouble bytes) {
        return bytes.isEmpty() ? "" : String.format(Locale.ROOT, "%,.1f", bytes.getAsDouble() / (1 << 20));
    }

    static String number(OptionalDouble value) {
        if (value.isEmpty()) {
            return "";
        }
        return String.format(Locale.ROOT, value.getAsDouble() < 100 ? "%.1f" : "%,.0f", value.getAsDouble());
    }
}

package io.quorate.benchmarks.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.stats.Statistics.Interval;
import io.quorate.benchmarks.trial.Load;
import io.quorate.benchmarks.trial.Measurement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReportsTest {
    private static final Load LOAD = Load.closed(16);

    private static Round round(int number, String candidate, double ops, double p50) {
        return round(number, candidate, LOAD, ops, p50);
    }

    private static Round round(int number, String candidate, Load load, double ops, double p50) {
        Map<String, Double> figures = new LinkedHashMap<>();
        figures.put(Measurement.OPS, ops);
        figures.put(Measurement.P50, p50);
        return new Round(number, Cell.BASE, candidate, new Measurement(load, figures));
    }

    private static Summary summary() {
        List<Round> rounds = new ArrayList<>();
        // The machine is ten times slower in the second round, but the ratio stays the same.
        rounds.add(round(1, "raft", 6000, 200));
        rounds.add(round(1, "ideal", 10000, 100));
        rounds.add(round(2, "ideal", 1000, 1000));
        rounds.add(round(2, "raft", 600, 2000));
        rounds.add(round(3, "raft", 7000, 300));
        return new Summary(rounds);
    }

    @Test
    void ratiosAreTakenWithinRounds() {
        Summary.Key raft = new Summary.Key("raft", LOAD);
        assertThat(summary().ratio(Cell.BASE, raft, new Summary.Key("ideal", LOAD), Measurement.OPS))
                .contains(new Interval(0.6, 0.6, 0.6));
        assertThat(summary().ratio(Cell.BASE, raft, new Summary.Key("ideal", LOAD), Measurement.P50))
                .contains(new Interval(2, 2, 2));
        assertThat(summary().ratio(Cell.BASE, raft, new Summary.Key("nobody", LOAD), Measurement.P50))
                .isEmpty();
        assertThat(summary().median(Cell.BASE, raft, Measurement.OPS)).hasValue(6000);
    }

    @Test
    void markdownHasARowForEachCandidateTheYardstickLast() {
        String text = MarkdownReport.of(summary(), List.of("jraft, round 1: two states"));
        assertThat(text.lines())
                .filteredOn(line -> line.startsWith("| W=16"))
                .extracting(line -> line.split("\\|", -1)[2].strip())
                .containsExactly("raft", "ideal");
        assertThat(text).contains("0.60 [0.60, 0.60]").contains("Void: jraft, round 1: two states");
    }

    @Test
    void readsAreComparedWithCommandsOfTheSameCandidateAndWindow() {
        Load reads = Load.reads(16);
        List<Round> rounds = new ArrayList<>(summary().rounds());
        rounds.add(round(1, "raft", reads, 24000, 100));
        rounds.add(round(2, "raft", reads, 2400, 1000));
        rounds.add(round(3, "raft", Load.reads(8), 2400, 1000));
        assertThat(MarkdownReport.of(new Summary(rounds), List.of()))
                .contains("| reads W=16 | raft | 13,200 |")
                .contains("raft, W=16: 4.00 [4.00, 4.00] linearizable reads in the time of one command")
                .doesNotContain("raft, W=8:");
        assertThat(Load.parse(reads.toString())).isEqualTo(reads);
    }

    @Test
    void moreReplicasAreComparedWithTheFewestRoundByRound() {
        List<Round> rounds = new ArrayList<>(summary().rounds());
        for (Round round : summary().rounds()) {
            Measurement half = new Measurement(
                    LOAD, Map.of(Measurement.OPS, round.measurement().figure(Measurement.OPS) / 2));
            rounds.add(new Round(round.number(), Cell.BASE.withReplicas(5), round.candidate(), half));
        }
        assertThat(MarkdownReport.of(new Summary(rounds), List.of()))
                .contains("raft, W=16: 0.50 [0.50, 0.50] of what it does with 3 replicas");
        assertThat(MarkdownReport.of(summary(), List.of())).doesNotContain("of what it does");
    }

    @Test
    void aVariantIsComparedWithItsProtocol() {
        List<Round> rounds = new ArrayList<>(summary().rounds());
        rounds.add(round(1, "raft-metrics", 5400, 200));
        rounds.add(round(2, "raft-metrics", 540, 2000));
        assertThat(MarkdownReport.of(new Summary(rounds), List.of()).lines())
                .filteredOn(line -> line.contains("of the throughput"))
                .containsExactly("raft-metrics, W=16: 0.90 [0.90, 0.90] of the throughput of raft");
    }

    @Test
    void theDefaultIsComparedWithItsTwinWithoutTls() {
        List<Round> rounds = List.of(round(1, "raft-remote", 4500, 200), round(1, "raft-plaintext-remote", 5000, 200));
        assertThat(MarkdownReport.of(new Summary(rounds), List.of()).lines())
                .anyMatch(line -> line.startsWith("Quorate runs with its default security"))
                .filteredOn(line -> line.contains("of the throughput"))
                .containsExactly("raft-remote, W=16: 0.90 [0.90, 0.90] of the throughput of raft-plaintext-remote");
    }

    @Test
    void aRemoteClientIsComparedWithTheLocalRateAndWithTheClientsOfPeers() {
        List<Round> rounds = List.of(
                round(1, "raft", 6000, 200),
                round(1, "raft-remote", 4200, 300),
                round(1, "etcd-remote", 600, 1200),
                round(1, "aeron", 1000, 500));
        assertThat(MarkdownReport.of(new Summary(rounds), List.of()).lines())
                .filteredOn(line -> line.contains("of the throughput"))
                .containsExactly(
                        "raft-remote, W=16: 0.70 [0.70, 0.70] of the throughput of raft",
                        "raft-remote, W=16: 7.00 [7.00, 7.00] of the throughput and 0.25 [0.25, 0.25] of the median"
                                + " latency of etcd-remote");
    }

    @Test
    void aFollowerIsComparedOnlyWithTheFollowersOfPeers() {
        List<Round> rounds = List.of(
                round(1, "raft-follower", 6000, 200),
                round(1, "raft-follower-remote", 3000, 400),
                round(1, "jgroups-raft-follower", 3000, 400),
                round(1, "etcd-follower-remote", 2000, 600),
                round(1, "etcd-remote", 3000, 400));
        assertThat(MarkdownReport.of(new Summary(rounds), List.of()).lines())
                .filteredOn(line -> line.contains("of the median latency"))
                .map(line -> line.replaceAll(",.* of ", " / "))
                .containsExactlyInAnyOrder(
                        "raft-follower / jgroups-raft-follower", "raft-follower-remote / etcd-follower-remote");
    }

    @Test
    void csvHasEveryRound() {
        List<String> lines = CsvReport.of(summary()).lines().toList();
        assertThat(lines).hasSize(6);
        assertThat(lines.get(0)).isEqualTo("round,candidate,layout,replicas,mode,payload,load,ops_per_s,p50_us");
        assertThat(lines.get(4)).isEqualTo("2,raft,one-process,3,durable,128,closed-16,600.0,2000.0");
    }

    private static Round compiling(int number, String candidate, double percent) {
        Measurement plain = round(number, candidate, 1000, 100).measurement();
        return new Round(number, Cell.BASE, candidate, plain.withJit(percent, 7_000_000_000L));
    }

    @Test
    void everyReportMarksARowThatWasNotWarmInOneRound() {
        Summary summary = new Summary(List.of(
                compiling(1, "raft", 1), compiling(2, "raft", 40), compiling(3, "raft", 2), compiling(1, "ideal", 0)));
        assertThat(MarkdownReport.of(summary, List.of()))
                .contains("| MiB resident | JIT % | warm |\n", "| 2.0 | NO in 1 of 3 |\n", "| 0.0 | yes |\n")
                .contains("Not warm: raft (W=16). ");
        assertThat(HtmlReport.of(summary, List.of())).contains("NO in 1 of 3", "Not warm: raft (W=16). ");
        assertThat(CsvReport.of(summary)).contains(",1.0,1.0,7.0\n", ",40.0,0.0,7.0\n");
    }

    @Test
    void aWarmRunHasNoWarning() {
        assertThat(MarkdownReport.of(new Summary(List.of(compiling(1, "raft", 5))), List.of()))
                .doesNotContain("Not warm");
    }

    @Test
    void theCompilerHasTheLastColumnsOfTheCsv() {
        Round later = new Round(1, Cell.BASE, "ideal", new Measurement(LOAD, Map.of(Distance.SHARE, 1.0)));
        assertThat(CsvReport.of(new Summary(List.of(compiling(1, "raft", 1), later))))
                .contains(",p50_us,share_of_distance,jit_percent,warm,load_warmup_s\n");
    }

    @Test
    void thePageNeedsNothingElse() {
        String page = HtmlReport.of(summary(), List.of("<b> & more"));
        assertThat(page)
                .contains("drawChart(document")
                .contains("&lt;b&gt; &amp; more")
                .contains("raft");
        assertThat(page)
                .doesNotContain("src=")
                .doesNotContainPattern("href=\"(?!data:)")
                .doesNotContain("url(");
    }

    @Test
    void syncsAreCountedInTheTableOfStrace() {
        String table = """
                % time     seconds  usecs/call     calls    errors syscall
                ------ ----------- ----------- --------- --------- ----------------
                 90.00    0.100000         100      1000           fdatasync
                 10.00    0.010000         100       100         2 fsync
                ------ ----------- ----------- --------- --------- ----------------
                100.00    0.110000         100      1100         2 total
                """;
        assertThat(SyncCheck.calls(table)).isEqualTo(1100);
        assertThat(SyncCheck.problem(table, 550)).isEmpty();
        assertThat(SyncCheck.problem(table, 1100)).get().asString().contains("1.00 syncs");
    }

    @Test
    void unknownFiguresStayEmpty() {
        assertThat(Table.rows(summary(), Cell.BASE).get(0)).contains("");
    }
}

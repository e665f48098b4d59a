package io.quorate.examples.regions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.Quorate;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class RegionsTest {
    private static final long LOSS_MILLIS = 20_000;
    private static final Map<Set<String>, Long> TRIPS =
            Map.of(Set.of("america", "europe"), 91L, Set.of("america", "asia"), 146L, Set.of("europe", "asia"), 238L);

    private record Row(String region, String firstLeader, long sent, String latency) {
        static Row parse(String line) {
            String[] cells = line.split(",", -1);
            return new Row(cells[0], cells[1], Long.parseLong(cells[2]), cells[3]);
        }
    }

    private static List<Row> run(String protocol, long seed) {
        ByteArrayOutputStream csv = new ByteArrayOutputStream();
        Regions.run(protocol, seed, new PrintStream(csv, true, UTF_8));
        return csv.toString(UTF_8).lines().skip(1).map(Row::parse).toList();
    }

    private static long trip(Collection<String> regions) {
        return TRIPS.get(Set.copyOf(regions));
    }

    private static List<String> others(String region) {
        return Regions.REGIONS.values().stream()
                .filter(other -> !other.equals(region))
                .toList();
    }

    /** The leader waits for its nearest follower. A follower is a quorum together with the leader. */
    private static long predicted(String region, String leader) {
        return region.equals(leader)
                ? others(leader).stream()
                        .mapToLong(other -> trip(List.of(leader, other)))
                        .min()
                        .orElseThrow()
                : trip(List.of(region, leader));
    }

    private static void assertMedian(List<Row> rows, String region, long from, long to, long trip) {
        List<Long> latencies = rows.stream()
                .filter(row -> row.region.equals(region) && row.sent >= from && row.sent < to)
                .map(row -> Long.valueOf(row.latency))
                .sorted()
                .toList();
        assertThat(latencies.get(latencies.size() / 2)).as(region).isBetween(trip, trip + 8);
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, 1", "omnipaxos, 2", "raft, 1", "raft, 2", "raft, 3"})
    void aWriteTakesTheRoundTripOfItsQuorum(String protocol, long seed) {
        List<Row> rows = run(protocol, seed);
        String leader = rows.get(0).firstLeader;

        assertThat(rows).hasSize(600);
        for (String region : Regions.REGIONS.values()) {
            assertMedian(rows, region, 0, LOSS_MILLIS - 1_000, predicted(region, leader));
        }
        for (String region : others(leader)) {
            assertMedian(rows, region, LOSS_MILLIS + 5_000, Long.MAX_VALUE, trip(others(leader)));
        }
        assertThat(rows)
                .filteredOn(row -> row.region.equals(leader) && row.sent >= LOSS_MILLIS)
                .hasSize(100)
                .allMatch(row -> row.latency.isEmpty());
    }

    @Test
    void aWrongLinkIsRefused() {
        SimCluster cluster = new SimCluster(SimSetup.of(Quorate.with().protocol("raft"), 1));

        assertThatIllegalArgumentException().isThrownBy(() -> cluster.roundTrip("n1", "n1", 10));
        assertThatIllegalArgumentException().isThrownBy(() -> cluster.roundTrip("n1", "n2", -1));
        assertThatIllegalArgumentException().isThrownBy(() -> cluster.roundTrip("n1", "n9", 10));
    }
}

package io.quorate.system.sim.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Metric;
import io.quorate.api.NodeId;
import io.quorate.ble.BleFactory;
import io.quorate.ble.BleSettings;
import io.quorate.omnipaxos.OmniPaxosFactory;
import io.quorate.omnipaxos.OmniPaxosSettings;
import io.quorate.spi.Admission;
import io.quorate.spi.ElectionFactory;
import io.quorate.spi.ElectionSetup;
import io.quorate.spi.LeaderElection;
import io.quorate.spi.support.Randomness;
import io.quorate.spi.wire.MessageCodec;
import io.quorate.system.sim.Level;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Fault.Kind;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failover counts as one leader change on every node, in at least 97 of 100 cases. Each seed has a crashed and a silent leader. */
@Tag("slow")
class OneLeaderChangeTest {
    private static final int SEEDS = Level.seeds(1, 1, 50);
    private static final int ROUND_MILLIS = 450;

    enum Setting {
        PLAIN(0),
        LATER_EPOCH(0),
        PRIORITIES(0),
        REGION(40),
        CONTINENTS(150);

        final int roundTripMillis;

        Setting(int roundTripMillis) {
            this.roundTripMillis = roundTripMillis;
        }
    }

    /** Gives the nodes the priorities 0, 1 and 2 in turn. */
    private record Prioritized() implements ElectionFactory {
        @Override
        public LeaderElection create(ElectionSetup setup) {
            int priority = Integer.parseInt(setup.self().text().substring(1)) % 3;
            return new BleFactory(new BleSettings(BleSettings.DEFAULTS.heartbeatTicks(), priority)).create(setup);
        }

        @Override
        public boolean hasAutomaticTimeouts() {
            return true;
        }

        @Override
        public MessageCodec codec() {
            return new BleFactory(BleSettings.DEFAULTS).codec();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "omnipaxos, PLAIN",
        "omnipaxos, LATER_EPOCH",
        "omnipaxos, PRIORITIES",
        "omnipaxos, REGION",
        "omnipaxos, CONTINENTS",
        "raft, PLAIN",
        "raft, LATER_EPOCH",
        "raft, REGION",
        "raft, CONTINENTS"
    })
    void aFailoverIsOneLeaderChange(String protocol, Setting setting) {
        for (int voters : List.of(3, 5, 7)) {
            List<String> outliers = new ArrayList<>();
            for (int seed = 1; seed <= SEEDS; seed++) {
                for (Kind fault : List.of(Kind.CRASH, Kind.DEAD_MACHINE)) {
                    long changes = leaderChanges(serving(protocol, setting, voters, seed), fault);
                    if (changes != 1) {
                        outliers.add(changes + " after " + fault + " with seed " + seed);
                    }
                }
            }
            assertThat(outliers)
                    .as("the leader changes of %d voters", voters)
                    .hasSizeLessThanOrEqualTo(2 * SEEDS * 3 / 100);
        }
    }

    private static SimCluster serving(String protocol, Setting setting, int voters, long seed) {
        SimSetup setup = setting == Setting.PRIORITIES
                ? SimSetup.of(new OmniPaxosFactory(OmniPaxosSettings.DEFAULTS, new Prioritized()), seed)
                : SimSetup.of(Quorate.with().protocol(protocol), seed);
        SimCluster cluster = new SimCluster(setup.withNodes(voters));
        cluster.names().forEach(node -> cluster.world.network.roundTrip(NodeId.of(node), setting.roundTripMillis));
        cluster.await(() -> "a leader", cluster::converged, 30_000);
        if (setting == Setting.LATER_EPOCH) {
            cluster.runFor(1_000);
            assertThat(cluster.epochs().handOver(UnaryOperator.identity())).isEqualTo(Admission.ACCEPTED);
            cluster.await(() -> "the next epoch", () -> cluster.epochs().converged(cluster.names(), 1), 30_000);
        }
        cluster.runFor(3_000 + Randomness.of(seed, "phase").below(ROUND_MILLIS));
        return cluster;
    }

    /** Returns the highest count of the other nodes, some rounds after a new leader has decided a command. */
    private static long leaderChanges(SimCluster cluster, Kind fault) {
        String leader = cluster.leader().orElseThrow();
        List<String> others = cluster.others(leader);
        List<Long> before = others.stream().map(node -> counted(cluster, node)).toList();
        cluster.begin(new Fault(0, fault, 60_000, List.of(leader), 0));
        Operation command = cluster.propose(others.get(0), "during the failover");
        cluster.await(() -> "an outcome", () -> command.outcome().isPresent(), 10_000);
        cluster.await(
                () -> "a new leader",
                () -> cluster.leader().filter(others::contains).isPresent(),
                30_000);
        cluster.runFor(4 * ROUND_MILLIS);
        return others.stream()
                .mapToLong(node -> counted(cluster, node) - before.get(others.indexOf(node)))
                .max()
                .orElseThrow();
    }

    private static long counted(SimCluster cluster, String node) {
        return (long) cluster.replica(node).orElseThrow().metrics().value(Metric.LEADER_CHANGES);
    }
}

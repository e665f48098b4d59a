package io.quorate.system.sim.members;

import static io.quorate.testkit.sim.SimNetwork.ANY_NODE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.NodeId;
import io.quorate.internal.setup.MemberSettings;
import io.quorate.system.sim.autopilot.Fleet;
import io.quorate.testkit.internal.life.SimMachines;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** New directories with {@code members} and {@code join}, in processes that cache a failed lookup as a JVM does. */
@Tag("slow")
class CachedLookupTest {
    private static final long CACHE_MILLIS = 10_000;
    private static final long MICROS = 1_000;

    /** A name server that knows the name of {@code join} from some time on, and no other name. */
    private static final class Names implements BiPredicate<NodeId, String> {
        private final SimWorld world;
        private final long knownFrom;
        private final Map<String, Long> failures = new HashMap<>();
        private int cachedAnswers;

        Names(SimWorld world, long delayMillis) {
            this.world = world;
            knownFrom = world.scheduler.now() + delayMillis * MICROS;
        }

        @Override
        public boolean test(NodeId place, String address) {
            String question = place + " " + address;
            long now = world.scheduler.now();
            if (now < failures.getOrDefault(question, 0L)) {
                cachedAnswers += address.equals(ANY_NODE) ? 1 : 0;
                return false;
            }
            boolean isKnown = address.equals(ANY_NODE) && now >= knownFrom;
            if (!isKnown) {
                failures.put(question, now + CACHE_MILLIS * MICROS);
            }
            return isKnown;
        }
    }

    private static SimSetup setup(int nodes) {
        return SimSetup.of(Quorate.with().protocol("raft"), 1).withNodes(nodes);
    }

    @Test
    void aFirstMemberThatReturnsEmptyOutwaitsAFailedLookup() {
        Fleet fleet = new Fleet(setup(1), node -> Fleet.settings(3, "", 1));
        SimCluster cluster = fleet.cluster;
        List.of("n2", "n3", "n4").forEach(fleet::start);
        cluster.await(() -> "three voters", () -> fleet.isWhole(3), 60_000);
        NodeId first = NodeId.of("n1");
        fleet.machines.lose(cluster.node("n1"));
        cluster.await(
                () -> "the removal of n1", () -> fleet.latest().member(first).isEmpty(), 60_000);
        cluster.runFor(30_000); // The members dial a removed node for a while.
        Names names = new Names(cluster.world, 700);
        cluster.world.network.names = names;

        SimNode back = fleet.machines.start(first, first, new TreeMap<>(Map.of(first, "n1:7400")));
        cluster.runFor(CACHE_MILLIS - 1_000);

        assertThat(names.cachedAnswers).isGreaterThan(3);
        assertThat(SimMachines.isBlank(back)).isTrue();
        assertThat(back.replicaStatus().orElseThrow().health().detail()).contains("could not look up [any-node:7400]");
        cluster.runFor(CACHE_MILLIS);
        assertThat(SimMachines.isBlank(back)).isTrue();
        assertThat(back.replicaStatus().orElseThrow().health().detail()).contains("waits to become a member");
        cluster.checkHistory();
    }

    /** The name may exist from the start, appear with the pods, or appear only when a pod is ready. */
    @ParameterizedTest
    @CsvSource({"1, 0, 3", "3, 0, 3", "3, 2000, 10", "1, 3600000, 10", "3, 3600000, 10"})
    void aNewClusterFormsWheneverItsNameAppears(int nodes, long delayMillis, int minSeconds) {
        SimWorld world = SimWorld.ofLedger(setup(nodes));
        world.membership = node -> new MemberSettings(List.of(ANY_NODE), Optional.empty());
        world.network.names = new Names(world, delayMillis);
        SimCluster cluster = new SimCluster(world);
        List<SimNode> all = new SimMachines(cluster).all();

        assertThat(cluster.runUntil(() -> all.stream().noneMatch(SimMachines::isBlank), 60_000))
                .isTrue();

        long slack = delayMillis == 0 ? 500 : 2_500;
        assertThat(cluster.nowMillis()).isBetween(minSeconds * 1_000L - 100, minSeconds * 1_000L + slack);
        assertThat(cluster.runUntil(() -> all.stream().allMatch(Fleet::serves), 10_000))
                .isTrue();
    }
}

package io.quorate.system.sim.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.system.sim.Hang;
import io.quorate.system.sim.failing.Shop;
import io.quorate.system.sim.overload.BusyCluster.Shape;
import io.quorate.system.sim.overload.BusyCluster.Touch;
import io.quorate.system.sim.overload.BusyCluster.Work;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A caller sends three times too much, and gets no answer for longer than its deadline. */
@Tag("slow")
class OverloadAfterAStallTest {
    private static final int WORK_MICROS = 30_000;
    private static final int STALL_MILLIS = 7_000;
    private static final int WATCHED_MILLIS = 6_000;

    enum Stall {
        SLOW_QUERY,
        CUT_OFF,
        NO_QUORUM
    }

    @ParameterizedTest
    @CsvSource({
        "raft, false, SLOW_QUERY",
        "omnipaxos, false, CUT_OFF",
        "raft, false, NO_QUORUM",
        "omnipaxos, true, SLOW_QUERY",
        "raft, true, CUT_OFF",
        "omnipaxos, true, NO_QUORUM"
    })
    void theClusterReturnsToItsCapacity(String protocol, boolean isRemote, Stall stall) {
        try (BusyCluster cluster = new BusyCluster(SimSetup.of(Quorate.with().protocol(protocol), 1), Shape.PLAIN)) {
            String node = cluster.follower();
            Client<Shop> importer = cluster.client(node, isRemote);
            Client<Shop> payer = cluster.client(cluster.leader(), false);
            Calls imports =
                    new Calls(cluster.sim).every(WORK_MICROS / 3, () -> importer.propose(new Work(WORK_MICROS)));
            cluster.sim.runFor(2_000);
            stall(cluster.sim, node, stall);
            cluster.sim.runFor(5_000);

            imports.forgetOutcomes();
            Calls payments = new Calls(cluster.sim).every(200_000, () -> payer.propose(new Touch()));
            cluster.sim.runFor(WATCHED_MILLIS);

            assertThat(imports.count(Outcome.Unknown.class)).as("%s", imports).isZero();
            assertThat(imports.count(Outcome.Decided.class))
                    .as("%s", imports)
                    .isGreaterThan(900L * WATCHED_MILLIS / WORK_MICROS);
            assertThat(payments.finish().losses()).isEmpty();
        }
    }

    private static void stall(SimCluster sim, String node, Stall stall) {
        switch (stall) {
            case SLOW_QUERY -> Hang.applier(sim.node(node), STALL_MILLIS * 1_000L);
            case CUT_OFF -> sim.isolate(node);
            case NO_QUORUM -> sim.names().forEach(sim::isolate);
        }
        sim.runFor(STALL_MILLIS);
        sim.heal();
    }
}

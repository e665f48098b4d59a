package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.system.sim.failing.Shop.Release;
import io.quorate.testkit.sim.SimSetup;
import org.junit.jupiter.api.Test;

/** Follows the manual's way to another version of a store's library. The two versions compute different results. */
class LibraryChangeTest {
    private final ShopCluster cluster =
            new ShopCluster(SimSetup.of(Quorate.with().protocol("raft"), 1), with("Shelf 1"));

    /** Has an effect that depends on the library. */
    record Round() implements Command<Shop, Void> {
        @Override
        public Void apply(Shop shop, Context context) {
            shop.lines.add(shop.release.name());
            return null;
        }
    }

    private static StateMachine<Shop> with(String library) {
        Release results = library.equals("Shelf 1") ? Release.BUGGY : Release.FIXED;
        return StateMachine.<Shop>stored(directory -> new ShopStore(directory, new Shop(results), library))
                .command(1, Round.class);
    }

    private void round() {
        cluster.untilAllServe();
        cluster.result(cluster.replica("n1").propose(new Round()));
    }

    private void upgrade(String node) {
        cluster.sim.runFor(2_000);
        cluster.upgrade(node, with("Shelf 2"));
        cluster.untilAllServe();
    }

    @Test
    void theHealthNamesTheDifferenceUntilAllHaveTheSameVersion() {
        round();
        upgrade("n1");
        cluster.sim.runFor(2_000);
        assertThat(cluster.health("n2").detail()).startsWith("n2 has Shelf 1, but n1 has Shelf 2");
        upgrade("n2");
        upgrade("n3");
        long before = cluster.sim.decided();
        cluster.sim.runFor(60_000);
        assertThat(cluster.sim.decided() - before)
                .as("one check, with its time stamps")
                .isBetween(1L, 3L);
        cluster.sim
                .names()
                .forEach(node -> assertThat(cluster.health(node).detail()).isEmpty());
    }

    @Test
    void databasesThatHaveDivergedMeanwhileAreReported() {
        round();
        upgrade("n1");
        round();
        upgrade("n2");
        upgrade("n3");
        cluster.until(
                "the alarm", () -> cluster.health("n1").detail().contains("the state of n1 differs from that of n2"));
    }

    @Test
    void aRestartOfAllNodesAtOnceIsCheckedToo() {
        round();
        cluster.sim.runFor(2_000);
        round();
        cluster.sim.crash("n1");
        cluster.sim.runFor(2_000);
        cluster.sim.names().forEach(cluster.sim::crash);
        cluster.sim.names().forEach(node -> cluster.sim.restart(node, with("Shelf 2")));
        cluster.until("the alarm", () -> cluster.health("n1").detail().contains("the state of n1 differs"));
    }
}

package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.CommandFailedException;
import io.quorate.api.Metric;
import io.quorate.api.Outcome;
import io.quorate.api.StateMachine;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.data.Trust;
import io.quorate.system.sim.Hang;
import io.quorate.system.sim.failing.Shop.Put;
import io.quorate.testkit.internal.oracle.ObservedDisk;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Three nodes that run a {@link Shop} with default settings, and have applied the command "first". */
final class TrustCluster {
    static final long FOR_EVER_MICROS = 600_000_000;

    final ShopCluster shop;
    final SimCluster sim;
    final String leader;
    final String follower;
    final String third;

    TrustCluster(String protocol, StateMachine<Shop> machine) {
        this(protocol, machine, node -> {});
    }

    /** Lets {@code atSetUp} change each node before its first start. */
    TrustCluster(String protocol, StateMachine<Shop> machine, Consumer<SimNode> atSetUp) {
        shop = new ShopCluster(SimSetup.of(Quorate.with().protocol(protocol), 1), machine, atSetUp);
        sim = shop.sim;
        shop.untilAllServe();
        leader = shop.leader();
        follower = sim.others(leader).get(0);
        third = sim.others(leader).get(1);
        put(follower, "first");
        sim.runFor(2_100);
    }

    CompletableFuture<Outcome<Integer>> propose(String node, String name) {
        return shop.replica(node).propose(new Put(name));
    }

    void put(String node, String name) {
        shop.result(propose(node, name));
    }

    void assertFails(CompletableFuture<?> future) {
        assertThat(shop.done(future).handle((result, failure) -> failure).join())
                .isInstanceOf(CommandFailedException.class);
    }

    void assertViews(List<String> nodes, String... lines) {
        nodes.forEach(node -> assertThat(shop.view(node)).as(node).containsExactly(lines));
    }

    void hang(String node, long micros) {
        Hang.applier(sim.node(node), micros);
    }

    /** Returns the entries of one kind that leaders have written into the present leader's log. */
    <T extends SystemEntry> List<T> logged(Class<T> kind) {
        ObservedDisk disk = sim.node(shop.leader()).disk;
        return LongStream.rangeClosed(disk.base().index() + 1, disk.last())
                .mapToObj(disk::entry)
                .filter(entry -> entry.isOfSession(0) && entry.sequence(0) == SystemEntry.OF_LEADER)
                .flatMap(entry -> SystemEntry.find(entry.payload(0)).stream())
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    Trust lastTrust() {
        List<Trust> all = logged(Trust.class);
        return all.get(all.size() - 1);
    }

    /** Returns the nodes on the last list. */
    List<String> named() {
        return lastTrust().processes().stream().map(one -> one.node().text()).toList();
    }

    /** Waits until the list has exactly some nodes, and all running nodes have applied it. */
    void untilNamed(List<String> nodes) {
        shop.until(
                "the trust in " + nodes,
                () -> sim.leader().isPresent() && named().size() == nodes.size() && named().containsAll(nodes));
        sim.runFor(100);
    }

    boolean needsVerdicts(String node) {
        return shop.replica(node).metrics().value(Metric.VERDICTS_NEEDED) > 0;
    }
}

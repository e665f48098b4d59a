package io.quorate.examples.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Metrics;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.StateMachine;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** A simulated cluster that Prometheus scrapes whenever virtual time passes. All nodes that are not switched off are targets. */
final class ScrapedCluster {
    /** An application that is cheap enough for thousands of commands a second. */
    static final StateMachine<Count> COUNTER = StateMachine.of(Count::new).command(1, Add.class);

    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int LOAD_STEP_MILLIS = 10;

    final SimCluster sim;
    final Samples samples = new Samples();
    private long nextScrape;

    static final class Count {
        long value;
    }

    record Add() implements Command<Count, Long> {
        @Override
        public Long apply(Count count, Context context) {
            return ++count.value;
        }
    }

    /** Begins to scrape once the cluster has formed. */
    ScrapedCluster(SimCluster sim) {
        this.sim = sim;
        await("a cluster", () -> sim.names().stream().allMatch(this::serves));
        scheduleScrape();
    }

    /** Starts a cluster of the {@link #COUNTER}, whose nodes also have the other protocol. */
    static ScrapedCluster counting(String protocol, int nodes, long seed) {
        SimSetup setup = SimSetup.of(Quorate.with().protocol(protocol), seed)
                .withNodes(nodes)
                .withLater(0, Quorate.with().protocol(other(protocol)));
        return new ScrapedCluster(new SimCluster(setup, Optional.of(COUNTER)));
    }

    static String other(String protocol) {
        return protocol.equals("raft") ? "omnipaxos" : "raft";
    }

    private void scheduleScrape() {
        nextScrape = sim.nowMillis() + Samples.SECONDS * 1_000;
        sim.at(nextScrape, () -> {
            Map<String, Optional<Metrics>> targets = new TreeMap<>();
            sim.names().forEach(node -> targets.put(node, sim.replica(node).map(Replica::metrics)));
            samples.scrape(targets);
            scheduleScrape();
        });
    }

    long millisUntilScrape() {
        return nextScrape - sim.nowMillis();
    }

    /** Proposes commands of the {@link #COUNTER} in the background, on the current leader. */
    void load(int perSecond, int seconds) {
        long begin = sim.nowMillis();
        for (int millis = 0; millis < seconds * 1_000; millis += LOAD_STEP_MILLIS) {
            int commands = perSecond * LOAD_STEP_MILLIS / 1_000;
            sim.at(begin + millis, () -> sim.leader().flatMap(sim::replica).ifPresent(leader -> add(leader, commands)));
        }
    }

    @SuppressWarnings("unchecked") // The simulator types every replica as one of its own ledger
    private static void add(Replica<?> replica, int commands) {
        Replica<Count> counter = (Replica<Count>) replica;
        for (int i = 0; i < commands; i++) {
            counter.propose(new Add());
        }
    }

    /** Moves a node away from all others. */
    void distance(String node, long roundTripMillis) {
        sim.others(node).forEach(other -> sim.roundTrip(node, other, roundTripMillis));
    }

    void runSeconds(int seconds) {
        sim.runFor(seconds * 1_000L);
    }

    void await(String what, BooleanSupplier done) {
        assertThat(sim.runUntil(done, TIMEOUT_MILLIS))
                .as(() -> what + sim.statuses())
                .isTrue();
    }

    boolean serves(String node) {
        return sim.replicaStatus(node).filter(ReplicaStatus::canServe).isPresent();
    }

    String leader() {
        await("a leader", () -> sim.leader().isPresent());
        return sim.leader().orElseThrow();
    }

    String follower() {
        return sim.others(leader()).get(0);
    }

    /** Returns the alerts that have fired so far. */
    List<String> alerts() throws IOException {
        return Promtool.alerts(samples);
    }
}

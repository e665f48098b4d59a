package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Outcome;
import io.quorate.coordination.CoordinationState.Place;
import io.quorate.coordination.CoordinationState.Renew;
import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Locks of workers that are no members, in the simulator. */
@Tag("slow")
class RemoteLocksTest {
    private static final int SEEDS =
            Integer.getInteger("simulator.seeds", "deep".equals(System.getProperty("tests.level")) ? 200 : 4);
    private static final long FIRST = Long.getLong("quorate.seed", 1);
    private static final Duration LEASE = Duration.ofSeconds(5);

    private SimCluster cluster;
    private RemoteWorker holder;
    private Lease lease;
    private CompletableFuture<Lease> next;

    /** Lets one worker hold the lock for longer than a lease, while another one waits. */
    private void start(String protocol) {
        cluster = new SimCluster(
                SimSetup.of(Quorate.with().protocol(protocol), 1), Optional.of(CoordinationState.MACHINE));
        holder = new RemoteWorker(cluster, 1, 1_000);
        CompletableFuture<Lease> first = holder.coordination.lock("a").request(LEASE);
        assertThat(cluster.runUntil(first::isDone, 10_000)).isTrue();
        lease = first.join();
        next = new RemoteWorker(cluster, 2, 1_000).coordination.lock("a").request(LEASE);
        cluster.runFor(LEASE.toMillis() + 1_000);
        assertThat(lease.held()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, true", "omnipaxos, false", "raft, true", "raft, false"})
    void aDeadOrCutOffWorkerLosesItsLease(String protocol, boolean dies) {
        start(protocol);

        if (dies) {
            holder.kill();
        } else {
            holder.process.cutOff(60_000);
        }

        assertThat(cluster.runUntil(next::isDone, LEASE.toMillis() + 500)).isTrue();
        assertThat(lease.held()).isFalse();
        assertThat(next.join().number()).isGreaterThan(lease.number());
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aWorkerKeepsItsLeaseWhenItsNodeDies(String protocol) {
        start(protocol);

        cluster.crash(holder.process.node().orElseThrow());
        cluster.runFor(2 * LEASE.toMillis());

        assertThat(lease.held()).isTrue();
        assertThat(next).isNotDone();
    }

    @Test
    void aHolderKeepsItsLeaseWhileItsClientImportsOverADistance() {
        SimSetup setup = SimSetup.of(Quorate.with().protocol("raft"), 1);
        cluster = new SimCluster(setup.withNodes(1).withDeadline(6_000), Optional.of(CoordinationState.MACHINE));
        holder = new RemoteWorker(cluster, 1, 1_000);
        // Even the widest window needs longer than the lease to send the import over this distance.
        holder.process.moveAway(150);
        CompletableFuture<Lease> request = holder.coordination.lock("a").request(Duration.ofSeconds(10));
        assertThat(cluster.runUntil(request::isDone, 10_000)).isTrue();
        long begin = cluster.nowMillis();

        SharedCounter rows = holder.coordination.counter("rows");
        CompletableFuture<Outcome<Long>> last = rows.add(1);
        for (int i = 1; i < 210_000; i++) {
            last = rows.add(1);
        }
        assertThat(cluster.runUntil(last::isDone, 60_000)).isTrue();

        assertThat(last.join().orThrow()).isEqualTo(210_000);
        assertThat(cluster.nowMillis() - begin).as("longer than the lease").isGreaterThan(10_000);
        assertThat(request.join().held()).isTrue();
    }

    @Test
    void aRenewalHasRoomWhenTheMemoryOfItsClientIsFull() {
        start("raft");
        holder.process.stall(1_000);
        for (int letters : new int[] {60_000, 1}) {
            SharedCounter counter = holder.coordination.counter("x".repeat(letters));
            assertThat(Stream.generate(() -> counter.add(1))
                            .filter(CompletableFuture::isDone)
                            .findFirst())
                    .hasValueSatisfying(refused -> assertThat(refused.join()).isInstanceOf(Outcome.Overloaded.class));
        }

        Renew renewal = new Renew(new Place("a long name for a lock", 1), 1_000);

        assertThat(holder.coordination.replica().propose(renewal)).isNotDone();
    }

    @Test
    void omnipaxos() {
        search("omnipaxos");
    }

    @Test
    void raft() {
        search("raft");
    }

    private static void search(String protocol) {
        ProtocolFactory factory = Quorate.with().protocol(protocol);
        int grants = 0;
        int losses = 0;
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            try {
                RemoteLockTrial trial = new RemoteLockTrial(SimSetup.swarm(factory, seed));
                trial.run();
                grants += trial.grants;
                losses += trial.losses;
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        e.getMessage() + "\nreplay it with ./quorate test 'RemoteLocksTest#" + protocol
                                + "' -Dsimulator.seeds=1 -Dquorate.seed=" + seed,
                        e);
            }
        }
        System.out.println(protocol + ": " + SEEDS + " seeds, " + grants + " grants, " + losses + " lost leases");
        assertThat(grants).isGreaterThan(SEEDS);
    }
}

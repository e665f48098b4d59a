package io.quorate.system.sim.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.system.sim.Level;
import io.quorate.system.sim.clients.ClientFailoverTest.Containing;
import io.quorate.system.sim.clients.ClientFailoverTest.Journal;
import io.quorate.testkit.internal.life.UserProcess;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.SimBalancer;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** A client was given one name, which is not a member's own address. It may stand for a load balancer or for one machine. */
@Tag("slow")
@ParameterizedClass
@MethodSource("seeds")
class BalancerTest {
    private final SimSetup setup;
    private SimulatedService service;
    private SimCluster cluster;
    private List<String> backends;
    private SimClient<Journal> process;

    BalancerTest(long seed) {
        setup = SimSetup.of(Quorate.with().protocol(seed % 2 == 0 ? "omnipaxos" : "raft"), seed);
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Level.seeds(1, 1, 20));
    }

    private void start(SimSetup chosen) {
        service = new SimulatedService(chosen);
        cluster = service.cluster;
    }

    private void connect(List<String> nodes, boolean hidesMembers) {
        backends = nodes;
        SimBalancer balancer = new SimBalancer(
                () -> backends.stream().map(name -> cluster.node(name).place).toList(), hidesMembers);
        process = new SimClient<>(cluster, SimulatedService.MACHINE, balancer);
        millisOfWrite();
        cluster.runFor(1_500);
    }

    private void connectThroughBalancer(SimSetup chosen) {
        start(chosen);
        connect(cluster.names(), true);
    }

    /** Returns the follower for which the name stands. */
    private String connectToOneMachine() {
        start(setup);
        connect(cluster.others(service.leader()).subList(0, 1), false);
        return backends.get(0);
    }

    private void freeze(String node) {
        cluster.begin(new Fault(0, Fault.Kind.PAUSE, 60_000, List.of(node), 0));
    }

    private long millisOfWrite() {
        long began = cluster.nowMillis();
        service.write(process.client(), "a");
        return cluster.nowMillis() - began;
    }

    @Test
    void closedConnectionsCostNoCommandAndNoLease() {
        connectThroughBalancer(setup);
        Coordination coordination =
                Coordination.of(UserProcess.offeredBy(process.client(), cluster, () -> 1, () -> true));
        Lease lease = service.await(coordination.lock("job").request(Duration.ofSeconds(10)));

        for (long pause : List.of(3_000, 100, 100, 100, 100, 100, 4_000, 4_000)) {
            process.breakConnection();
            assertThat(millisOfWrite()).isLessThan(300);
            cluster.runFor(pause);
        }
        assertThat(lease.held()).isTrue();
    }

    @Test
    void theClientReturnsSoonAfterTheBalancerHasRestarted() {
        connectThroughBalancer(setup);
        backends = List.of();
        process.breakConnection();
        cluster.runFor(3_000);

        backends = cluster.names();

        assertThat(millisOfWrite()).isLessThan(1_200);
    }

    @Test
    void theClientLeavesASilentBackend() {
        connectThroughBalancer(setup);

        freeze(process.node().orElseThrow());

        assertThat(millisOfWrite()).isLessThan(2_000);
    }

    @Test
    void theClientFindsTheLeaderIfNodesDoNotForward() {
        connectThroughBalancer(ClientFailoverTest.withoutForwarding(setup));

        process.breakConnection();
        assertThat(millisOfWrite()).isLessThan(300);
        cluster.crash(service.leader());
        assertThat(millisOfWrite()).isLessThan(2_000);
    }

    @Test
    void aCommandLeavesASilentMachineEarly() {
        String machine = connectToOneMachine();

        freeze(machine);

        assertThat(millisOfWrite()).isLessThan(600);
    }

    @Test
    void aCommandLeavesACrashedProcessAtOnce() {
        String machine = connectToOneMachine();

        cluster.crash(machine);

        assertThat(millisOfWrite()).isLessThan(100);
    }

    @Test
    void aSecondDeadMachineDoesNotHideTheLiveOnes() {
        start(setup.withNodes(5));
        List<String> followers = cluster.others(service.leader());
        connect(followers.subList(0, 1), false);
        freeze(followers.get(1));

        cluster.crash(followers.get(0));

        assertThat(millisOfWrite()).isLessThan(100);
    }

    @Test
    void aWatchDoesNotWaitForASecondAttemptAtADeadMachine() {
        String machine = connectToOneMachine();
        CompletableFuture<String> watch = process.client().watch(new Containing("b"));
        cluster.runFor(100);
        freeze(machine);
        long died = cluster.nowMillis();

        service.write(service.replica(service.leader()), "b");

        assertThat(service.await(watch)).isEqualTo("ab");
        assertThat(cluster.nowMillis() - died).isLessThan(1_700);
    }
}

package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change;
import io.quorate.api.Change.Result;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimDirectories;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.provider.ArgumentsProvider;

/**
 * The common part of tests with whole replicas in the simulator: a cluster, its clients, and a limit in virtual time.
 */
abstract class ClusterScenarios implements ArgumentsProvider {
    /** The longest time to wait, in virtual milliseconds. */
    static final int TIMEOUT = 60_000;

    /** Takes a snapshot every 20 entries. The log keeps no more entries, even if a member needs them. */
    static final SnapshotPolicy SHORT_LOG = new SnapshotPolicy(20, 1 << 20, 10, 0, 0, 20, 1 << 20);

    SimCluster cluster;
    private int number;

    /**
     * Returns the factory of the protocol's cores.
     *
     * @return a factory with its usual settings
     */
    protected abstract ProtocolFactory factory();

    @AfterEach
    final void checkHistory() {
        cluster.checkHistory();
    }

    final void form(SimSetup setup) {
        cluster = new SimCluster(setup);
        until("a leader", () -> cluster.leader().isPresent());
    }

    final void until(String what, BooleanSupplier done) {
        assertThat(cluster.runUntil(done, TIMEOUT))
                .as(() -> what + cluster.statuses())
                .isTrue();
    }

    final String leader() {
        until("a leader", () -> cluster.leader().isPresent());
        return cluster.leader().orElseThrow();
    }

    final String follower() {
        String leader = leader();
        return cluster.others(leader).get(0);
    }

    /** Proposes one command after the other at the current leader, until the given number is decided. */
    final void write(int count) {
        for (int decided = 0; decided < count; ) {
            Operation one = cluster.propose(leader(), command());
            until("an outcome", () -> one.outcome().isPresent());
            decided += one.isDecided() ? 1 : 0;
        }
    }

    final Operation decides(String node, String command) {
        Operation operation = cluster.propose(node, command);
        until("an outcome", () -> operation.outcome().isPresent());
        assertThat(operation.isDecided()).as(operation::toString).isTrue();
        return operation;
    }

    final Operation serves(String node) {
        return decides(node, command());
    }

    /** Waits until all nodes agree, and again after new commands. */
    final void allAgree() {
        until("agreement", cluster::converged);
        write(3);
        until("agreement again", cluster::converged);
    }

    /** Starts new nodes, and waits until all members that are up know them. */
    final void join(String... names) {
        for (String name : names) {
            cluster.join(name);
            until(
                    name + " to wait",
                    () -> current(leader()).voterIds().stream()
                            .map(NodeId::text)
                            .filter(node -> cluster.isUp(node) && !node.equals(name))
                            .allMatch(node -> waits(node, name)));
        }
    }

    private boolean waits(String node, String name) {
        return cluster.replicaStatus(node).stream()
                .flatMap(status -> status.waiting().stream())
                .anyMatch(member -> member.id().equals(NodeId.of(name)));
    }

    /** Switches nodes off that are no members. The remaining nodes continue without them. */
    final void goOnWithout(String... names) {
        for (String name : names) {
            cluster.switchOff(name);
        }
        allAgree();
    }

    final SimDirectories directories() {
        return cluster.directories();
    }

    /** Waits until each member has told the others how far its log is durable. */
    final void settle() {
        cluster.runFor(1_500);
    }

    /**
     * Lets three of four members form a new cluster with new directories, under the same name. The fourth one, n4, is down
     * and still has the directory of the earlier cluster.
     */
    final List<String> beginAgainWithoutN4() {
        form(SimSetup.of(factory(), 14).withLater(1));
        List<String> first = List.of("n1", "n2", "n3");
        until("n4 waits", () -> status("n1").waiting().size() == 1);
        write(20);
        done(replica("n1").reconfigure(current("n1").withVoters("n1", "n2", "n3", "n4")));
        directories().loseData();
        cluster.names().forEach(cluster::crash);
        first.forEach(directories()::delete);
        first.forEach(this::serves);
        return first;
    }

    /** Returns a command that no other client proposes. */
    final String command() {
        return "c" + ++number;
    }

    final Replica<Ledger> replica(String node) {
        return cluster.replica(node).orElseThrow();
    }

    final ReplicaStatus status(String node) {
        return cluster.replicaStatus(node).orElseThrow();
    }

    final Configuration current(String node) {
        return status(node).configuration().orElseThrow();
    }

    final Change reconfigure(String asked, UnaryOperator<Configuration> request) {
        return replica(asked).reconfigure(request.apply(current(asked)));
    }

    final Change changeVoters(String asked, List<String> voters) {
        return reconfigure(asked, now -> now.withVoters(voters.toArray(String[]::new)));
    }

    final String refusal(Change change) {
        Result result = result(change);
        assertThat(result).isInstanceOf(Result.Refused.class);
        return ((Result.Refused) result).reason();
    }

    final Result result(Change change) {
        until(
                "an end of " + change.progress(),
                () -> change.result().toCompletableFuture().isDone());
        return change.result().toCompletableFuture().join();
    }

    final Configuration done(Change change) {
        Result result = result(change);
        assertThat(result).isInstanceOf(Result.Done.class);
        return ((Result.Done) result).configuration();
    }
}

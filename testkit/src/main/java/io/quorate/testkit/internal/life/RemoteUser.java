package io.quorate.testkit.internal.life;

import io.quorate.api.Client;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import io.quorate.spi.support.Invariant;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.Ledger.View;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimBalancer;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimRelease;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** An application with a remote client. Checks that no answer is older than what it had seen before it asked. */
final class RemoteUser {
    /** A watch waits for at most so many further commands. */
    static final int MAX_AWAITED = 4;

    /** A watch for a number of commands. */
    private record Watch(CompletableFuture<View> answer, long count) {}

    final SimClient<Ledger> process;
    final Client<Ledger> client;
    private final SimCluster cluster;
    private final RemoteHistory history;
    private final List<String> proposed;
    final SimRelease release;
    /** The addresses that the client was given. */
    final List<NodeId> seeds;

    final boolean isBalanced;

    private final List<Watch> watches = new ArrayList<>();

    private long seen;

    private int queries;

    /** Starts a client, which is given the address of the balancer if there is one, and otherwise those of the named nodes. */
    RemoteUser(
            SimCluster cluster,
            RemoteHistory history,
            SimRelease release,
            List<String> names,
            Optional<SimBalancer> balancer) {
        StateMachine<Ledger> machine = new Ledger(NodeId.of("client"), release, cluster.world).machine();
        this.release = release;
        this.isBalanced = balancer.isPresent();
        this.seeds = isBalanced
                ? List.of()
                : names.stream().map(name -> cluster.node(name).place).toList();
        this.cluster = cluster;
        this.history = history;
        this.process = balancer.map(one -> new SimClient<>(cluster, machine, one))
                .orElseGet(() -> new SimClient<>(cluster, machine, names));
        this.client = process.client();
        this.proposed = history.newOrder(true);
    }

    void saw(long index) {
        seen = Math.max(seen, index);
        history.highest = Math.max(history.highest, index);
    }

    /** The watches go on, except those that wait for more commands than the run may still have. */
    void lost(long kept) {
        seen = Math.min(seen, kept);
        long reachable = cluster.world.applied.viewAt(kept).count() + MAX_AWAITED;
        watches.stream().filter(watch -> watch.count > reachable).forEach(watch -> watch.answer.cancel(false));
    }

    Operation propose(String command) {
        proposed.add(command);
        Operation operation = history.begin(process.name, Optional.of(command));
        history.expect(process.name, "a command", client.propose(Ledger.command(command)), outcome -> {
            history.count("command " + outcome.getClass().getSimpleName());
            ended(operation, outcome);
        });
        return operation;
    }

    void query() {
        Operation operation = history.begin(process.name, Optional.empty());
        Query<Ledger, View> question = ++queries % 3 == 0 ? new Ledger.Summary() : new Ledger.Look();
        history.expect(process.name, "a query", client.query(question), outcome -> {
            history.count("query " + outcome.getClass().getSimpleName());
            ended(operation, outcome);
        });
    }

    void ended(Operation operation, Outcome<View> outcome) {
        history.end(operation, outcome);
        saw(operation.index());
    }

    /** Asks for a state that is at least as new as an index, which some client has seen. */
    CompletableFuture<Outcome<View>> query(long atLeast) {
        long floor = Math.max(seen, atLeast);
        CompletableFuture<Outcome<View>> answer = client.query(new Ledger.Look(), atLeast);
        history.expect(process.name, "a local query", answer, outcome -> {
            if (outcome instanceof Outcome.Decided<View> state) {
                Invariant.check(
                        state.index() >= floor,
                        () -> process.name + " goes back in time from " + floor + " to " + state);
                cluster.world.applied.read(state.index(), state.result());
                history.count("local query");
                saw(state.index());
            }
        });
        return answer;
    }

    /** Waits until the state has some more commands than this client has seen. The number may be negative. */
    CompletableFuture<View> watch(long more) {
        long known = cluster.world.applied.viewAt(seen).count();
        CompletableFuture<View> answer = client.watch(new Ledger.Reached(known + more));
        watches.add(new Watch(answer, known + more));
        history.expect(process.name, "a watch", answer, view -> {
            Invariant.check(
                    view.count() >= known + Math.max(0, more),
                    () -> process.name + " knew " + known + " commands and waited for " + more + " more, but got "
                            + view);
            history.count("watch");
            saw(cluster.world.applied.indexOf(view));
        });
        return answer;
    }
}

package io.quorate.testkit.internal.life;

import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.spi.support.Invariant;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimWorld;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Records the calls of remote clients. {@code HistoryCheck} judges their outcomes, and this class their order and end. */
final class RemoteHistory {
    private final SimCluster cluster;
    private final SimWorld world;
    private final Map<CompletionStage<?>, String> open = new LinkedHashMap<>();
    private final List<Order> orders = new ArrayList<>();
    /** Counts the situations that this run has reached. */
    private final Consumer<String> counter;
    /** The highest index that any client has seen. */
    long highest;
    /** How often the cluster has lost history. */
    int losses;

    /** Commands that must be applied in this order. */
    private record Order(List<String> commands, boolean allowsGaps) {}

    RemoteHistory(SimCluster cluster, Consumer<String> counter) {
        this.counter = counter;
        this.cluster = cluster;
        this.world = cluster.world;
    }

    void count(String situation) {
        counter.accept(situation);
    }

    /** Returns a list for commands that must be applied in its order. */
    List<String> newOrder(boolean allowsGaps) {
        Order order = new Order(new ArrayList<>(), allowsGaps);
        orders.add(order);
        return order.commands;
    }

    /** Begins a command, or else a linearizable query. */
    Operation begin(String client, Optional<String> command) {
        command.ifPresent(world.times::sent);
        Operation operation = new Operation(NodeId.of(client), command, world.scheduler.now());
        cluster.operations.add(operation);
        return operation;
    }

    void end(Operation operation, Outcome<Ledger.View> outcome) {
        operation.complete(world.scheduler.now(), outcome);
        world.trace.add(23, operation::toString);
    }

    /** Expects that a future completes without a failure, and judges its value. */
    <T> void expect(String client, String what, CompletionStage<T> future, Consumer<T> judge) {
        expect(client, what, future, failure -> false, judge);
    }

    /** Expects that a future completes. Its value is not judged if history is lost meanwhile, because it may be of either one. */
    <T> void expect(
            String client, String what, CompletionStage<T> future, Predicate<Throwable> mayFail, Consumer<T> judge) {
        String call = client + ": " + what + " of " + cluster.nowMillis() + " ms";
        int before = losses;
        open.put(future, call);
        future.whenComplete((value, failure) -> {
            boolean counts = open.remove(future) != null;
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (counts && cause == null && before == losses) {
                world.checked(() -> judge.accept(value));
            } else if (counts && cause != null && !(cause instanceof CancellationException) && !mayFail.test(cause)) {
                world.failed(call + " has failed: " + cause, cause);
            }
        });
    }

    /** Notes that the cluster has lost the entries after an index. Calls without an answer may get one of either history. */
    void lost(long kept) {
        losses++;
        highest = Math.min(highest, kept);
        cluster.operations.removeIf(operation -> operation.outcome().isEmpty() || operation.index() > kept);
    }

    /** Forgets the calls of a process that is killed. */
    void killed(String client) {
        open.values().removeIf(call -> call.startsWith(client + ": "));
    }

    /** Describes the futures that are not complete. */
    List<String> open() {
        return List.copyOf(open.values());
    }

    void checkOrders() {
        orders.forEach(this::check);
    }

    private void check(Order order) {
        long last = 0;
        boolean hasGap = false;
        for (String command : order.commands) {
            long place = world.applied.place(command);
            if (place > 0) {
                long before = last;
                Invariant.check(
                        place > before,
                        () -> command + " is applied at " + place + ", but an earlier command of its client at "
                                + before);
                Invariant.check(order.allowsGaps || !hasGap, () -> "a session has a gap before " + command);
                last = place;
            }
            hasGap |= place == 0;
        }
    }
}

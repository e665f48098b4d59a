package io.quorate.system.stored;

import static io.quorate.system.stored.BankFiles.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Client;
import io.quorate.api.CommandFailedException;
import io.quorate.api.Outcome;
import io.quorate.client.Clients;
import io.quorate.store.sqlite.Sql;
import io.quorate.system.stored.OrdersNode.Order;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Sends up to 1,000 {@link Order}s a second through several remote clients, and remembers the answers. */
final class Buyers implements AutoCloseable {
    /** The orders pause while this many have no answer, so that a slow machine gets less load. */
    private static final int MAX_OPEN = 32;

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final List<Client<Sql>> clients = new ArrayList<>();
    private final NavigableSet<Long> acknowledged = new ConcurrentSkipListSet<>();
    private final Set<Long> unknown = new ConcurrentSkipListSet<>();
    private final Queue<String> wrongAnswers = new ConcurrentLinkedQueue<>();
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicLong dropped = new AtomicLong();
    private final boolean hasBadOrders;
    private final Future<?> work;

    /** Connects one client to each node. Without {@code hasBadOrders}, it leaves out the ids of the orders that may fail. */
    Buyers(BankFiles files, boolean hasBadOrders) {
        this.hasBadOrders = hasBadOrders;
        for (String node : files.nodes()) {
            clients.add(Clients.to(files.address(node)).deadline(TIMEOUT).connect(OrdersNode.MACHINE));
        }
        work = thread.scheduleWithFixedDelay(this::send, 0, 1, TimeUnit.MILLISECONDS);
    }

    private void send() {
        if (open.get() < MAX_OPEN) {
            Order order = new Order(sent.incrementAndGet());
            if (order.mayFail() && !hasBadOrders) {
                return;
            }
            open.incrementAndGet();
            var unused = clients.get((int) (order.id() % clients.size()))
                    .propose(order)
                    .whenComplete((outcome, thrown) -> answered(order, outcome, thrown));
        }
    }

    private void answered(Order order, Outcome<Void> outcome, Throwable thrown) {
        Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
        if (outcome instanceof Outcome.Decided && !order.isInvalid()) {
            acknowledged.add(order.id());
        } else if (cause instanceof CommandFailedException && order.mayFail()) {
            failed.incrementAndGet();
        } else if (outcome instanceof Outcome.Unknown) {
            unknown.add(order.id());
        } else if (outcome == null || !outcome.isRetryable()) {
            wrongAnswers.add(order + " has ended with " + (outcome == null ? cause : outcome));
        } else {
            dropped.incrementAndGet();
        }
        open.decrementAndGet();
    }

    /** Returns the id of the last order that was sent. */
    long sent() {
        return sent.get();
    }

    /** Returns the acknowledged orders after an id. Throws if the load has ended with an exception. */
    Set<Long> acknowledgedAfter(long id) throws Exception {
        if (work.isDone() && !work.isCancelled()) {
            work.get();
        }
        return acknowledged.tailSet(id, false);
    }

    /** Sends no further order. */
    void stop() throws Exception {
        // The last order is sent on the same thread, and so before this task.
        thread.submit(() -> work.cancel(false)).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    /** Returns the number of orders that were dropped, or whose outcome is unknown. */
    long lost() {
        return dropped.get() + unknown.size();
    }

    boolean hasAllAnswers() {
        return open.get() == 0;
    }

    /** Checks the answers, and that the rows are the acknowledged orders. Only an order with an unknown outcome may differ. */
    void assertFits(String node, List<Long> rows) {
        assertThat(wrongAnswers).isEmpty();
        assertThat(failed.get() > 0).as("orders have failed").isEqualTo(hasBadOrders);
        Set<Long> present = Set.copyOf(rows);
        assertThat(acknowledged.stream().filter(id -> !present.contains(id)))
                .as("acknowledged orders that %s lacks", node)
                .isEmpty();
        assertThat(rows.stream().filter(id -> !acknowledged.contains(id) && !unknown.contains(id)))
                .as("failed or dropped orders that %s has", node)
                .isEmpty();
    }

    @Override
    public String toString() {
        return sent + " orders: " + acknowledged.size() + " acknowledged, " + failed + " failed, " + unknown.size()
                + " unknown";
    }

    @Override
    public void close() {
        thread.shutdownNow();
        clients.forEach(Client::close);
    }
}

package io.quorate.testkit;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.internal.lanes.UrgentCommand;
import io.quorate.internal.lanes.VirtualProcess;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The background work of one library in a {@link TestCluster}, such as the renewal of leases. It runs on the thread of the
 * test, between the events of the cluster.
 *
 * <p>Its clock moves with {@link TestCluster#advance}. It also runs while the test waits for this process, because a retry
 * would never be due otherwise. A clock that is ahead is safe for a lease.
 */
final class SimulatedProcess<S> implements VirtualProcess<S> {
    private record Repeated(BooleanSupplier task, BooleanSupplier isIdle) {}

    private final SimulatedCalls calls;
    private final long identity;
    private final Client<S> client;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Queue<Repeated> repeated = new ConcurrentLinkedQueue<>();
    private final List<TaskThread> threads = new CopyOnWriteArrayList<>();
    private final AtomicLong now = new AtomicLong();
    private final AtomicLong maxLeap = new AtomicLong(Long.MAX_VALUE);

    /** The part of the newest replica, which is closed while its node is stopped. */
    private Client<S> target;

    private boolean isAwaited;
    private long lastRepetition;
    private int openCommands;
    /** The time since which urgent commands wait for a decision, also over retries. */
    private OptionalLong undecidedSince = OptionalLong.empty();

    /**
     * Starts a process.
     *
     * @param part gives the present part of the state machine, or throws if its node is stopped
     */
    @SuppressWarnings("unchecked") // The proxy has the interface of the part.
    SimulatedProcess(SimulatedCalls calls, long identity, Supplier<Client<S>> part) {
        this.calls = calls;
        this.identity = identity;
        this.target = part.get();
        Class<?> type = target instanceof Replica ? Replica.class : Client.class;
        this.client = (Client<S>) Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> TaskThread.onTestThread(() -> call(part, method, arguments)));
    }

    private Object call(Supplier<Client<S>> part, Method method, Object[] arguments) {
        Object result = SimulatedCalls.call(newest(part), method, arguments);
        if (result instanceof CompletionStage<?> outcome
                && arguments != null
                && arguments[0] instanceof UrgentCommand) {
            follow(outcome);
        }
        return calls.running(result);
    }

    private Client<S> newest(Supplier<Client<S>> part) {
        try {
            target = part.get();
            return target;
        } catch (IllegalStateException stopped) {
            return target;
        }
    }

    private void follow(CompletionStage<?> outcome) {
        openCommands++;
        undecidedSince = OptionalLong.of(undecidedSince.orElse(millis()));
        outcome.whenComplete((result, failure) -> {
            openCommands--;
            if (result instanceof Outcome.Decided) {
                undecidedSince = openCommands == 0 ? OptionalLong.empty() : OptionalLong.of(millis());
            }
        });
    }

    /**
     * Returns how far the clocks may leap now. They must not outrun a renewal that is under way, or a client that looks for
     * another node. A process that stays cut off no longer slows the test down.
     */
    long maxLeapMillis() {
        boolean waits = undecidedSince.isPresent() && millis() - undecidedSince.getAsLong() < SimulatedCalls.TIMEOUT;
        return waits ? 0 : maxLeap.get();
    }

    /** True if the process has no lease, request, timeout or thread that needs its clock. */
    boolean isIdle() {
        return tasks.isEmpty() && threads.isEmpty() && repeated.stream().allMatch(one -> one.isIdle.getAsBoolean());
    }

    void move(long millis) {
        now.addAndGet(millis);
    }

    /** Does the due work, after the cluster has run for a millisecond. */
    void work() {
        move(isAwaited ? 1 : 0);
        if (millis() != lastRepetition || calls.isTick()) {
            lastRepetition = millis();
            repeated.removeIf(one -> !one.task.getAsBoolean());
        }
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
        threads.forEach(TaskThread::offerTurn);
        threads.removeIf(thread -> thread.getState() == Thread.State.TERMINATED);
    }

    void catchUp() {
        threads.forEach(TaskThread::catchUp);
    }

    @Override
    public Client<S> client() {
        return client;
    }

    @Override
    public long identity() {
        return identity;
    }

    @Override
    public long millis() {
        return now.get();
    }

    @Override
    public void limitLeaps(long maxMillis) {
        maxLeap.accumulateAndGet(maxMillis, Math::min);
    }

    @Override
    public void repeat(BooleanSupplier task) {
        repeat(task, () -> false);
    }

    @Override
    public void repeat(BooleanSupplier task, BooleanSupplier isIdle) {
        repeated.add(new Repeated(task, isIdle));
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    @Override
    public Thread newThread(Runnable task, String name) {
        TaskThread thread = new TaskThread(task, name);
        threads.add(thread);
        return thread;
    }

    @Override
    public void await(BooleanSupplier done, long maxMillis) {
        TaskThread.calling()
                .ifPresentOrElse(
                        thread -> thread.waitUntil(calls.orAfter(done, maxMillis), false),
                        () -> runUntil(done, maxMillis));
    }

    private boolean runUntil(BooleanSupplier done, long maxMillis) {
        boolean before = isAwaited;
        isAwaited = true;
        try {
            return calls.runUntil(done, maxMillis);
        } finally {
            isAwaited = before;
        }
    }

    @Override
    public <T> CompletableFuture<T> newFuture(String advice) {
        return new OwnFuture<>(advice);
    }

    /** A future that this process completes. Its timeouts follow the clock of the process. */
    private class OwnFuture<T> extends RunningFuture<T> {
        private final String advice;

        OwnFuture(String advice) {
            super(calls);
            this.advice = advice;
        }

        @Override
        public <U> CompletableFuture<U> newIncompleteFuture() {
            return new OwnFuture<>(advice);
        }

        @Override
        boolean runCluster(long maxMillis) {
            return runUntil(this::isDone, maxMillis);
        }

        @Override
        IllegalStateException endlessWait() {
            return new IllegalStateException(advice + calls.statuses());
        }

        @Override
        public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
            return after(unit.toMillis(timeout), () -> completeExceptionally(new TimeoutException()));
        }

        @Override
        public CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
            return after(unit.toMillis(timeout), () -> complete(value));
        }

        private CompletableFuture<T> after(long millis, Runnable completion) {
            long begin = millis();
            repeat(() -> {
                boolean isDue = millis() - begin >= millis;
                if (isDue) {
                    execute(completion);
                }
                return !isDue && !isDone();
            });
            return this;
        }

        /** The stage of the JDK would give futures that do not know the cluster. */
        @Override
        public CompletionStage<T> minimalCompletionStage() {
            CompletableFuture<T> source = this;
            CompletableFuture<T> stage = new OwnFuture<>(advice) {
                @Override
                public CompletableFuture<T> toCompletableFuture() {
                    return source.copy();
                }
            };
            CompletableFuture<T> unused = whenComplete((value, failure) -> {
                if (failure == null) {
                    stage.complete(value);
                } else {
                    stage.completeExceptionally(failure);
                }
            });
            return stage;
        }
    }
}

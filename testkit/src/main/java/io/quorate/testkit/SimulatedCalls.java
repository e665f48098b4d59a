package io.quorate.testkit;

import io.quorate.api.Change;
import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.Session;
import io.quorate.api.StateMachine;
import io.quorate.internal.lanes.VirtualProcess;
import io.quorate.testkit.sim.SimCluster;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Passes the calls of a test to a simulated cluster. The futures that they return run the cluster while the test waits. */
final class SimulatedCalls {
    /** The longest time to wait, in virtual milliseconds. Every request of a client ends earlier. */
    static final long TIMEOUT = 30_000;

    private static final long TICK_MILLIS = 10;

    private static final String SIZE_LIMIT = "limits.command-bytes";
    private static final String SIZE_ADVICE =
            ". A TestCluster reads no settings: pass this limit to TestCluster.withCommandBytes";

    private final SimCluster cluster;
    private final List<SimulatedProcess<?>> processes = new CopyOnWriteArrayList<>();
    /** The time for the timeouts of tasks. It follows the events of the cluster or its clocks, whichever are faster. */
    private final AtomicLong taskMillis = new AtomicLong();
    /** The futures without a result, and the time of the events at which each one began. */
    private final Map<Object, Long> open = new ConcurrentHashMap<>();
    /** The calls whose futures the application has completed. {@code orTimeout} does that on a thread of the JDK. */
    private final Queue<Future<?>> unwanted = new ConcurrentLinkedQueue<>();
    /** True while the cluster runs and calls code of the application. */
    private boolean runs;

    SimulatedCalls(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Runs the cluster for some virtual time. */
    void run(long millis) {
        if (processes.isEmpty()) {
            guarded(() -> {
                cluster.runFor(millis);
                return true;
            });
        } else {
            runWithProcesses(() -> false, millis);
        }
    }

    /** Runs the cluster until a condition is true. Returns false if this takes too long. */
    boolean runUntil(BooleanSupplier done, long maxMillis) {
        if (processes.isEmpty()) {
            return guarded(() -> cluster.runUntil(done, maxMillis));
        }
        processes.forEach(SimulatedProcess::catchUp);
        return runWithProcesses(done, maxMillis);
    }

    private boolean runWithProcesses(BooleanSupplier done, long maxMillis) {
        long begin = cluster.nowMillis();
        while (!done.getAsBoolean() && cluster.nowMillis() - begin < maxMillis) {
            guarded(() -> {
                cluster.runFor(1);
                return true;
            });
            taskMillis.incrementAndGet();
            processes.forEach(SimulatedProcess::work);
        }
        return done.getAsBoolean();
    }

    /** True in one of ten milliseconds of the events. */
    boolean isTick() {
        return cluster.nowMillis() % TICK_MILLIS == 0;
    }

    /**
     * Moves all clocks forward, as far as the processes allow, and runs the cluster.
     *
     * @param turnMillis the time for the events. The clocks may always move by as much
     * @return the time by which the clocks have moved
     */
    long leap(long maxMillis, long turnMillis) {
        long allowed = processes.stream()
                .mapToLong(SimulatedProcess::maxLeapMillis)
                .min()
                .orElse(maxMillis);
        long millis = Math.min(maxMillis, Math.max(allowed, turnMillis));
        move(millis);
        taskMillis.addAndGet(Math.max(0, millis - turnMillis));
        run(turnMillis);
        return millis;
    }

    /** Moves the clocks of all nodes and processes forward. */
    void move(long millis) {
        cluster.time().move(millis);
        processes.forEach(process -> process.move(millis));
    }

    /** True if no process has work, and no request may still reach its deadline. */
    boolean areIdle() {
        open.values().removeIf(began -> cluster.nowMillis() - began >= TIMEOUT);
        return open.isEmpty() && processes.stream().allMatch(SimulatedProcess::isIdle);
    }

    /** Returns a condition for the wait of a task that also becomes true after a timeout. */
    BooleanSupplier orAfter(BooleanSupplier done, long millis) {
        long begin = taskMillis.get();
        return () -> done.getAsBoolean() || taskMillis.get() - begin >= millis;
    }

    private boolean guarded(BooleanSupplier work) {
        if (runs) {
            throw new IllegalStateException(
                    "this code runs on the thread of the state machine, and must not wait there:"
                            + " a real replica would stand still. Use thenCompose, or an Async method of the future");
        }
        runs = true;
        try {
            for (Future<?> call = unwanted.poll(); call != null; call = unwanted.poll()) {
                call.cancel(false);
            }
            return work.getAsBoolean();
        } finally {
            runs = false;
        }
    }

    /** Runs the cluster until a condition is true. */
    void await(String what, BooleanSupplier done) {
        if (!runUntil(done, TIMEOUT)) {
            throw missing(what);
        }
    }

    IllegalStateException missing(String what) {
        return new IllegalStateException(
                "no " + what + " within " + TIMEOUT / 1_000 + " seconds of the cluster:" + statuses());
    }

    String statuses() {
        return cluster.statuses();
    }

    /** Runs a task like another thread of the application would. It may wait for answers. */
    void execute(Runnable task) {
        TaskThread.onTestThread(() -> {
            cluster.at(cluster.nowMillis(), () -> runUnguarded(task));
            return true;
        });
    }

    private void runUnguarded(Runnable task) {
        boolean before = runs;
        runs = false;
        try {
            task.run();
        } finally {
            runs = before;
        }
    }

    /** Returns an object that passes all calls to the present target, and whose futures run the cluster. */
    <T> T through(Class<T> type, Supplier<? extends T> target) {
        Class<?>[] types = Client.class.isAssignableFrom(type)
                ? new Class<?>[] {type, VirtualProcess.Source.class}
                : new Class<?>[] {type};
        return type.cast(Proxy.newProxyInstance(
                VirtualProcess.class.getClassLoader(),
                types,
                (proxy, method, arguments) -> TaskThread.onTestThread(() -> pass(target, method, arguments))));
    }

    private Object pass(Supplier<?> target, Method method, Object[] arguments) {
        if (method.getDeclaringClass() == VirtualProcess.Source.class) {
            return startProcess(target, (StateMachine<?>) arguments[0]);
        }
        Object result = call(target.get(), method, arguments);
        // A part is asked for again in each call, so that it stays valid when its node is restarted.
        return result instanceof Replica<?>
                ? through(Replica.class, () -> part((Replica<?>) target.get(), arguments[0]))
                : running(result);
    }

    private <S> VirtualProcess<S> startProcess(Supplier<?> whole, StateMachine<S> part) {
        SimulatedProcess<S> process =
                new SimulatedProcess<>(this, processes.size() + 1, () -> ((Client<?>) whole.get()).part(part));
        processes.add(process);
        return process;
    }

    private static Replica<?> part(Replica<?> whole, Object machine) {
        return whole.part((StateMachine<?>) machine);
    }

    static Object call(Object target, Method method, Object[] arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new UndeclaredThrowableException(e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a result in a form whose futures run the cluster. */
    Object running(Object result) {
        Object running = result;
        if (result instanceof CompletionStage<?> stage) {
            running = following(stage);
        } else if (result instanceof Session<?> session) {
            running = through(Session.class, () -> session);
        } else if (result instanceof Client<?> part) {
            running = through(Client.class, () -> part);
        } else if (result instanceof Change change) {
            running = through(Change.class, () -> change);
        } else if (result instanceof Outcome.Dropped<?> dropped && exceedsSetting(dropped.reason())) {
            running = new Outcome.Dropped<>(dropped.reason() + SIZE_ADVICE);
        } else if (result instanceof Session.Answer.Refused<?> refused && exceedsSetting(refused.reason())) {
            running = new Session.Answer.Refused<>(refused.reason() + SIZE_ADVICE);
        }
        return running;
    }

    /** No setting lifts the limit of a remote client. */
    private static boolean exceedsSetting(String reason) {
        return reason.contains(SIZE_LIMIT) && !reason.contains("whatever " + SIZE_LIMIT);
    }

    private CompletableFuture<Object> following(CompletionStage<?> stage) {
        RunningFuture<Object> future = new RunningFuture<>(this);
        open.put(future, cluster.nowMillis());
        stage.whenComplete((value, failure) -> {
            open.remove(future);
            if (failure == null) {
                future.complete(running(value));
            } else {
                future.completeExceptionally(failure);
            }
        });
        if (stage instanceof Future<?> source) { // A watch that is cancelled or has timed out must free its place.
            CompletionStage<Object> end = future;
            end.whenComplete((value, failure) -> {
                if (future.isCancelled()) {
                    TaskThread.onTestThread(() -> source.cancel(false));
                } else if (!source.isDone()) {
                    unwanted.add(source);
                }
            });
        }
        return future;
    }
}

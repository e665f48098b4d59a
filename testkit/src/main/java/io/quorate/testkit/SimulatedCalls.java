package io.quorate.testkit;

import io.quorate.api.Change;
import io.quorate.api.Client;
import io.quorate.api.Replica;
import io.quorate.api.Session;
import io.quorate.api.StateMachine;
import io.quorate.testkit.sim.SimCluster;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Passes the calls of a test to a simulated cluster. The futures that they return run the cluster while the test waits. */
final class SimulatedCalls {
    /** The longest time to wait, in virtual milliseconds. Every request of a client ends earlier. */
    static final long PATIENCE = 30_000;

    private final SimCluster cluster;
    /** True while the cluster runs and calls code of the application. */
    private boolean runs;

    SimulatedCalls(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Runs the cluster for some virtual time. */
    void run(long millis) {
        guarded(() -> {
            cluster.runFor(millis);
            return true;
        });
    }

    /** Runs the cluster until a condition is true. Returns false if this takes too long. */
    boolean runUntil(BooleanSupplier done, long mostMillis) {
        return guarded(() -> cluster.runUntil(done, mostMillis));
    }

    private boolean guarded(BooleanSupplier work) {
        if (runs) {
            throw new IllegalStateException(
                    "this code runs on the thread of the state machine, and must not wait there:"
                            + " a real replica would stand still. Use thenCompose, or an Async method of the future");
        }
        runs = true;
        try {
            return work.getAsBoolean();
        } finally {
            runs = false;
        }
    }

    /** Runs the cluster until a condition is true. */
    void await(String what, BooleanSupplier done) {
        if (!runUntil(done, PATIENCE)) {
            throw new IllegalStateException(
                    "no " + what + " within " + PATIENCE / 1_000 + " seconds of the cluster:" + cluster.statuses());
        }
    }

    /** Runs a task like another thread of the application would. It may wait for answers. */
    private void execute(Runnable task) {
        cluster.at(cluster.nowMillis(), () -> {
            boolean before = runs;
            runs = false;
            try {
                task.run();
            } finally {
                runs = before;
            }
        });
    }

    /** Returns an object that passes all calls to the present target, and whose futures run the cluster. */
    <T> T through(Class<T> type, Supplier<? extends T> target) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    Object result = call(target.get(), method, arguments);
                    // A part is asked for again in each call, so that it stays valid when its node is restarted.
                    return result instanceof Replica<?>
                            ? through(Replica.class, () -> part((Replica<?>) target.get(), arguments[0]))
                            : running(result);
                }));
    }

    private static Replica<?> part(Replica<?> whole, Object machine) {
        return whole.part((StateMachine<?>) machine);
    }

    private static Object call(Object target, Method method, Object... arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private Object running(Object result) {
        Object running = result;
        if (result instanceof CompletionStage<?> stage) {
            running = following(stage);
        } else if (result instanceof Session<?> session) {
            running = through(Session.class, () -> session);
        } else if (result instanceof Client<?> part) {
            running = through(Client.class, () -> part);
        } else if (result instanceof Change change) {
            running = through(Change.class, () -> change);
        }
        return running;
    }

    private CompletableFuture<Object> following(CompletionStage<?> stage) {
        RunningFuture<Object> future = new RunningFuture<>();
        stage.whenComplete((value, failure) -> {
            if (failure == null) {
                future.complete(running(value));
            } else {
                future.completeExceptionally(failure);
            }
        });
        if (stage instanceof Future<?> source) { // A cancelled watch must free its place.
            CompletionStage<Object> end = future;
            end.whenComplete((value, failure) -> {
                if (future.isCancelled()) {
                    source.cancel(false);
                }
            });
        }
        return future;
    }

    /** A future that runs the cluster while the test waits for it. */
    private final class RunningFuture<T> extends CompletableFuture<T> {
        @Override
        public <U> CompletableFuture<U> newIncompleteFuture() {
            return new RunningFuture<>();
        }

        @Override
        public Executor defaultExecutor() {
            return SimulatedCalls.this::execute;
        }

        private void await() {
            if (!isDone()) {
                SimulatedCalls.this.await("answer", this::isDone);
            }
        }

        @Override
        public T join() {
            await();
            return super.join();
        }

        @Override
        public T get() throws InterruptedException, ExecutionException {
            await();
            return super.get();
        }

        @Override
        public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
            if (!isDone() && !runUntil(this::isDone, unit.toMillis(timeout))) {
                throw new TimeoutException("no answer within " + timeout + " " + unit + " of the cluster");
            }
            return super.get();
        }
    }
}

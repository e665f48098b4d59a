package io.quorate.coordination;

import io.quorate.api.Replica;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

/**
 * Injects errors into all tasks of a coordination, without knowing them. A task may fail before it begins, and each of its
 * calls of the clock, the threads or the replica may throw before or after its effect. Callbacks may fail before they begin.
 */
final class FailingHost implements ClientThread {
    private final ClientThread thread;
    private final BooleanSupplier fails;
    private final Thread owner = Thread.currentThread();
    private boolean isInTask;
    int errors;

    FailingHost(ClientThread thread, BooleanSupplier fails) {
        this.thread = thread;
        this.fails = fails;
    }

    @SuppressWarnings("unchecked") // The proxy implements the interface.
    Coordination coordination(Replica<CoordinationState> replica, long client) {
        Object failing = Proxy.newProxyInstance(
                Replica.class.getClassLoader(), new Class<?>[] {Replica.class}, (proxy, method, arguments) -> {
                    mayFail();
                    Object result = method.invoke(replica, arguments);
                    if (method.getName().equals("propose")) {
                        mayFail();
                    }
                    return result;
                });
        return new Coordination((Replica<CoordinationState>) failing, this, client);
    }

    private void mayFail() {
        if (owner.equals(Thread.currentThread()) && isInTask && fails.getAsBoolean()) {
            if (errors++ % 2 == 0) {
                throw new OutOfMemoryError("the test says so");
            }
            throw new UnsupportedOperationException("the test says so");
        }
    }

    /** Returns nothing if the task has failed. */
    private Optional<Boolean> run(BooleanSupplier task) {
        isInTask = true;
        try {
            mayFail();
            return Optional.of(task.getAsBoolean());
        } catch (OutOfMemoryError | UnsupportedOperationException e) {
            return Optional.empty();
        } finally {
            isInTask = false;
        }
    }

    @Override
    public long millis() {
        mayFail();
        return thread.millis();
    }

    @Override
    public void repeat(long pauseMillis, BooleanSupplier task) {
        thread.repeat(pauseMillis, () -> run(task).orElse(true));
    }

    @Override
    public void soon(Runnable task) {
        mayFail();
        thread.soon(() -> run(() -> {
            task.run();
            return true;
        }));
        mayFail();
    }

    @Override
    public void callback(Runnable task) {
        mayFail();
        thread.callback(() -> {
            if (!fails.getAsBoolean()) {
                task.run();
            }
        });
        mayFail();
    }

    @Override
    public void await(Future<?> done, long maxMillis) {
        thread.await(done, maxMillis);
    }
}

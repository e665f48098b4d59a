package io.quorate.testkit.internal.life;

import io.quorate.api.Client;
import io.quorate.api.StateMachine;
import io.quorate.internal.lanes.VirtualProcess;
import io.quorate.testkit.sim.SimCluster;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** The process of a library, such as coordination, in the virtual time of a cluster. Nothing in it waits. */
public final class UserProcess<S> implements VirtualProcess<S> {
    private static final long PERIOD_MILLIS = 40;

    private final SimCluster cluster;
    private final Client<S> client;
    private final long identity;
    private final BooleanSupplier isAlive;

    private UserProcess(SimCluster cluster, Client<S> client, long identity, BooleanSupplier isAlive) {
        this.cluster = cluster;
        this.client = client;
        this.identity = identity;
        this.isAlive = isAlive;
    }

    /** Returns a client that a library can also ask for the threads and the clock of its process, directly or through a part. */
    public static Client<?> offeredBy(
            Client<?> client, SimCluster cluster, LongSupplier identities, BooleanSupplier isAlive) {
        VirtualProcess.Source source = new VirtualProcess.Source() {
            @Override
            public <S> VirtualProcess<S> startProcess(StateMachine<S> machine) {
                return new UserProcess<>(cluster, client.part(machine), identities.getAsLong(), isAlive);
            }
        };
        return (Client<?>) Proxy.newProxyInstance(
                Client.class.getClassLoader(),
                new Class<?>[] {Client.class, VirtualProcess.Source.class},
                (proxy, method, arguments) -> {
                    Object result =
                            method.invoke(method.getDeclaringClass().isInstance(source) ? source : client, arguments);
                    return result instanceof Client<?> part ? offeredBy(part, cluster, identities, isAlive) : result;
                });
    }

    /** Runs a task periodically, until it returns false. */
    static void repeat(SimCluster cluster, BooleanSupplier task) {
        cluster.at(cluster.nowMillis() + PERIOD_MILLIS, () -> {
            if (task.getAsBoolean()) {
                repeat(cluster, task);
            }
        });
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
        return cluster.nowMillis();
    }

    @Override
    public void limitLeaps(long maxMillis) {
        // The clock never leaps.
    }

    @Override
    public void repeat(BooleanSupplier task) {
        repeat(cluster, () -> isAlive.getAsBoolean() && task.getAsBoolean());
    }

    @Override
    public void execute(Runnable task) {
        cluster.world.scheduler.after(1, () -> {
            if (isAlive.getAsBoolean()) {
                cluster.world.checked(task);
            }
        });
    }

    @Override
    public Thread newThread(Runnable task, String name) {
        throw new UnsupportedOperationException("the users of a part in a search have no threads; use callbacks");
    }

    @Override
    public void await(BooleanSupplier done, long maxMillis) {
        // The caller goes on, as after a timeout.
    }

    @Override
    public <T> CompletableFuture<T> newFuture(String advice) {
        return new CompletableFuture<>();
    }
}

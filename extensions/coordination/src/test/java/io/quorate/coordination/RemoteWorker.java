package io.quorate.coordination;

import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import java.util.concurrent.Future;

/** A process that is no member, and uses the coordination of a simulated cluster. */
final class RemoteWorker implements VirtualClientThread {
    final SimClient<?> process;
    final Coordination coordination;
    private final SimCluster cluster;
    /** The speed of the clock, in thousandths. */
    private final long speed;

    private long pausedUntil;
    private boolean isDead;

    RemoteWorker(SimCluster cluster, long identity, long speed) {
        this(cluster, new SimClient<>(cluster, CoordinationState.MACHINE, cluster.names()), identity, speed);
    }

    RemoteWorker(SimCluster cluster, SimClient<?> process, long identity, long speed) {
        this.cluster = cluster;
        this.speed = speed;
        this.process = process;
        this.coordination = new Coordination(process.client().part(CoordinationState.MACHINE), this, identity);
    }

    void kill() {
        isDead = true;
        process.kill();
    }

    void pause(long millis) {
        pausedUntil = Math.max(pausedUntil, cluster.nowMillis() + millis);
        process.pause(millis);
    }

    @Override
    public long millis() {
        return cluster.nowMillis() * speed / 1_000;
    }

    @Override
    public void after(long millis, Runnable task) {
        cluster.at(cluster.nowMillis() + millis, () -> {
            if (pausedUntil > cluster.nowMillis()) {
                after(pausedUntil - cluster.nowMillis(), task);
            } else if (!isDead) {
                task.run();
            }
        });
    }

    @Override
    public void await(Future<?> done, long maxMillis) {
        throw new UnsupportedOperationException("a worker only ends with its process");
    }
}

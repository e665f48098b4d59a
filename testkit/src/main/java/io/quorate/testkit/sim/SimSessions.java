package io.quorate.testkit.sim;

import io.quorate.internal.session.SessionBounds;
import io.quorate.spi.support.Randomness;
import java.util.ArrayList;
import java.util.List;

/**
 * Clients with sessions in a simulated cluster. They change their replicas and repeat commands without an answer.
 * Each command must be applied exactly once and in order, and have one answer.
 */
public final class SimSessions {
    private final SimCluster cluster;
    private final Randomness random;
    private final List<SimSession> clients = new ArrayList<>();
    private boolean more = true;
    private boolean isStopped;
    private int steps;

    /**
     * Creates a few clients that begin immediately. If the limits on sessions are small, there are more clients than
     * remembered sessions.
     *
     * @param cluster the cluster that the clients use
     * @hidden
     */
    public SimSessions(SimCluster cluster) {
        this(cluster, "s");
    }

    /**
     * Creates such clients, whose commands begin with a prefix.
     *
     * @hidden
     */
    public SimSessions(SimCluster cluster, String prefix) {
        this(cluster, prefix, isForgetful(cluster) ? 4 : 2, isForgetful(cluster));
    }

    private static boolean isForgetful(SimCluster cluster) {
        return !cluster.world.setup.sessions().equals(SessionBounds.DEFAULT);
    }

    /**
     * Creates clients that begin immediately.
     *
     * @param cluster the cluster that the clients use
     * @param count the number of clients
     * @param mayBeForgotten true if the limits are so small that the cluster may forget active sessions
     */
    public SimSessions(SimCluster cluster, int count, boolean mayBeForgotten) {
        this(cluster, "s", count, mayBeForgotten);
    }

    private SimSessions(SimCluster cluster, String prefix, int count, boolean mayBeForgotten) {
        this.cluster = cluster;
        this.random = Randomness.of(cluster.world.setup.seed(), "sessions");
        for (int i = 1; i <= count; i++) {
            clients.add(new SimSession(
                    cluster, prefix + i, mayBeForgotten, Randomness.of(cluster.world.setup.seed(), "session " + i)));
        }
        later();
    }

    private void later() {
        cluster.at(cluster.nowMillis() + random.between(20, 500), () -> {
            if (!isStopped) {
                clients.get(steps++ % clients.size()).step(more);
                later();
            }
        });
    }

    /**
     * Ends the clients at once.
     *
     * @hidden
     */
    public void stop() {
        isStopped = true;
    }

    /** Ends new commands. The clients only wait for the open answers. */
    public void finish() {
        more = false;
    }

    /**
     * True if every command has an answer.
     *
     * @return true if no client waits
     */
    public boolean isSettled() {
        return clients.stream().allMatch(SimSession::isSettled);
    }

    /**
     * Checks that answered commands were applied in the order of their session, and forgotten ones were not.
     *
     * @throws SimFailure if a check fails
     */
    public void check() {
        cluster.world.judged(() -> clients.forEach(SimSession::check));
        cluster.world.rethrow();
    }

    /**
     * Returns the number of answered commands.
     *
     * @return the total of all clients
     */
    public int answered() {
        return clients.stream().mapToInt(SimSession::answered).sum();
    }

    /**
     * Returns the number of forgotten sessions.
     *
     * @return the total of all clients
     */
    public int forgotten() {
        return clients.stream().mapToInt(SimSession::lives).sum();
    }

    @Override
    public String toString() {
        return clients.toString();
    }
}

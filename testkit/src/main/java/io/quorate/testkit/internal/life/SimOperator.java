package io.quorate.testkit.internal.life;

import io.quorate.api.NodeId;
import io.quorate.internal.admin.AdminClient;
import io.quorate.spi.Hello;
import io.quorate.spi.Reception;
import io.quorate.spi.plugin.Dialer;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimTransport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/** The connection of an operator to a simulated node. The cluster runs while it waits for an answer. */
public final class SimOperator implements Dialer.Conversation, Reception.Visitor {
    private final SimCluster cluster;
    private final NodeId place;
    private final SimTransport listener;
    private final Reception reception;
    private final Queue<ByteBuffer> answers = new ArrayDeque<>();

    private SimOperator(SimCluster cluster, String node) throws IOException {
        this.cluster = cluster;
        this.place = NodeId.of(node);
        this.listener = cluster.world.network.listener(place).orElseThrow(() -> new IOException(node + " is down"));
        this.reception = listener.reception();
    }

    private boolean isBroken() {
        return !cluster.world.network.listener(place).equals(Optional.of(listener));
    }

    public static AdminClient at(SimCluster cluster, String node) {
        return at(cluster, node, Duration.ofMinutes(6));
    }

    static AdminClient at(SimCluster cluster, String node, Duration limit) {
        return new AdminClient((address, timeout) -> new SimOperator(cluster, address), node, limit);
    }

    @Override
    public Hello host() {
        return listener.hello();
    }

    @Override
    public void say(ByteBuffer request) {
        reception.asked(this, request);
    }

    @Override
    public Optional<ByteBuffer> hear(Duration timeout) throws IOException {
        cluster.runUntil(() -> !answers.isEmpty() || isBroken(), timeout.toMillis());
        if (answers.isEmpty() && isBroken()) {
            throw new IOException("the connection to " + place + " has ended");
        }
        return Optional.ofNullable(answers.poll());
    }

    @Override
    public void close() {
        if (!isBroken()) {
            reception.left(this);
        }
    }

    @Override
    public boolean answer(ByteBuffer frame) {
        return answers.add(frame);
    }

    @Override
    public boolean isLocal() {
        return true;
    }

    @Override
    public String place() {
        return "an operator";
    }
}

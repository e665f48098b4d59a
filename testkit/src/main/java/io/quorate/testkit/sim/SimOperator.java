package io.quorate.testkit.sim;

import io.quorate.api.NodeId;
import io.quorate.internal.admin.AdminClient;
import io.quorate.spi.Hello;
import io.quorate.spi.Reception;
import io.quorate.spi.plugin.Dialer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/** The connection of an operator to a simulated node. The cluster runs while it waits for an answer. */
final class SimOperator implements Dialer.Conversation, Reception.Visitor {
    private final SimCluster cluster;
    private final Reception reception;
    private final Queue<ByteBuffer> answers = new ArrayDeque<>();

    private SimOperator(SimCluster cluster, String node) {
        this.cluster = cluster;
        this.reception =
                cluster.world.network.listener(NodeId.of(node)).orElseThrow().reception();
    }

    static AdminClient at(SimCluster cluster, String node) {
        return new AdminClient((address, patience) -> new SimOperator(cluster, address), node, Duration.ofMinutes(6));
    }

    @Override
    public Hello host() {
        throw new AssertionError("the node has not answered" + cluster.statuses());
    }

    @Override
    public void say(ByteBuffer request) {
        reception.asked(this, request);
    }

    @Override
    public Optional<ByteBuffer> hear(Duration patience) {
        cluster.runUntil(() -> !answers.isEmpty(), patience.toMillis());
        return Optional.ofNullable(answers.poll());
    }

    @Override
    public void close() {
        reception.left(this);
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

package io.quorate.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.StateMachine;
import io.quorate.internal.format.RequestFormats;
import io.quorate.spi.Hello;
import io.quorate.spi.plugin.Dialer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls the network in place of the core, and decides when each dial returns. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class DialerNetworkTest {
    private static final Duration TIMEOUT = Duration.ofHours(1);

    private final Node paused = new Node("paused:1");
    private final Node dead = new Node("dead:1");
    private final Node next = new Node("next:1");
    private final Map<String, Node> nodes = Map.of("paused:1", paused, "dead:1", dead, "next:1", next);
    private DialerNetwork network;

    @AfterEach
    void close() {
        nodes.values().forEach(Node::answer);
        network.hangUp(next.link);
        network.close();
    }

    @Test
    void anAbandonedDialDelaysNoOtherEvenIfTheKnockEndedJustBeforeIt() {
        start(true);
        paused.answer();
        synchronized (network.core) {
            network.knockInBackground(paused.link, true);
            paused.closed.join();
            awaitBlocked(paused.dialler.join());
            network.dial(dead.link);
        }

        assertThat(dead.dialler.join().getName()).doesNotEndWith("reader");
        network.hangUp(dead.link);
        network.dial(next.link);
        assertThat(next.dialler.join()).isNotSameAs(dead.dialler.join());
    }

    @Test
    void aConnectionThatOpensAfterTheClientHasClosedIsClosedToo() throws InterruptedException {
        start(true);
        Thread reader = visit(next);
        network.knockInBackground(paused.link, true);
        paused.dialler.join();
        network.dial(dead.link);
        dead.dialler.join();
        network.hangUp(dead.link);
        network.close();
        reader.join();

        dead.answer();

        assertThat(dead.closed.join()).isSameAs(dead.dialler.join());
    }

    @Test
    void aCustomDialerGetsOneCallAtATimeAndAShortTimeoutForAKnock() {
        start(false);
        Thread reader = visit(dead);
        network.knockInBackground(paused.link, true);

        network.dial(next.link);

        assertThat(paused.dialler.join()).isSameAs(reader);
        assertThat(next.dialler).isNotDone();
        assertThat(paused.timeout).isLessThan(TIMEOUT);
        paused.answer();
        assertThat(next.dialler.join()).isSameAs(reader);
        assertThat(next.timeout).isEqualTo(TIMEOUT);
    }

    @Test
    void aLongSearchWithACustomDialerWaitsForADistantNodeAndThenKnocksNoFurther() {
        start(false);
        paused.answer();

        network.knockInBackground(paused.link, false);
        network.knockInBackground(dead.link, false);
        network.dial(next.link);

        next.dialler.join();
        assertThat(paused.timeout).isEqualTo(TIMEOUT);
        assertThat(dead.dialler).isNotDone();
    }

    private void start(boolean dialsInParallel) {
        Dialer dialer = (address, timeout) -> nodes.get(address).dial(timeout);
        RequestFormats formats = RequestFormats.of(StateMachine.of(Object::new));
        network = new DialerNetwork(formats, List.copyOf(nodes.keySet()), TIMEOUT, dialer, dialsInParallel);
    }

    /** Connects and hangs up. Returns the thread that has dialled. */
    private Thread visit(Node node) {
        node.answer();
        network.dial(node.link);
        Thread dialler = node.dialler.join();
        network.hangUp(node.link);
        node.closed.join();
        return dialler;
    }

    private static void awaitBlocked(Thread thread) {
        while (thread.getState() != Thread.State.BLOCKED
                && !Thread.currentThread().isInterrupted()) {
            Thread.onSpinWait();
        }
    }

    /** A node with a single connection, on which it says nothing. */
    private static final class Node implements Dialer.Conversation {
        private final NodeLink link;
        private final CompletableFuture<Thread> dialler = new CompletableFuture<>();
        private final CompletableFuture<Node> answered = new CompletableFuture<>();
        private final CompletableFuture<Thread> closed = new CompletableFuture<>();
        private volatile Duration timeout;

        Node(String address) {
            link = new NodeLink(address, TIMEOUT);
        }

        Node dial(Duration given) {
            timeout = given;
            dialler.complete(Thread.currentThread());
            return answered.join();
        }

        void answer() {
            answered.complete(this);
        }

        @Override
        public Hello host() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void say(ByteBuffer request) {}

        @Override
        public Optional<ByteBuffer> hear(Duration wait) {
            closed.join();
            return Optional.empty();
        }

        @Override
        public boolean isDuplex() {
            return true;
        }

        @Override
        public void close() {
            closed.complete(Thread.currentThread());
        }
    }
}

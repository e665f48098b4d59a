package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.spi.Reception;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.plugin.Dialer.Conversation;
import io.quorate.spi.plugin.Dialer.RefusedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** The part of {@link TransportContract} about visitors and their {@link Dialer}. */
abstract class VisitContract extends TransportCase {
    private final Guests guests = new Guests();
    private Dialer dialer;

    /**
     * Returns the visitor's side of the transport.
     *
     * @return a dialer of the transport; empty if it accepts no visitors, which skips the clauses about them
     * @throws IOException if the dialer cannot be created
     */
    protected abstract Optional<Dialer> dialer() throws IOException;

    private Dialer requiredDialer() throws IOException {
        return dialer().orElseGet(() -> Assumptions.abort("the test names no dialer for visitors"));
    }

    /**
     * Tells if the transport can confirm that a visitor runs on the same machine.
     *
     * @return true by default
     */
    protected boolean knowsLocalVisitors() {
        return true;
    }

    /** Answers each request twice, and notes what a transport must not do. */
    private static final class Guests implements Reception {
        private final Set<Visitor> present = ConcurrentHashMap.newKeySet();
        private final Queue<String> mistakes = new ConcurrentLinkedQueue<>();
        private final Semaphore left = new Semaphore(0);
        private final Semaphore asked = new Semaphore(0);
        private volatile CountDownLatch gate = new CountDownLatch(0);
        private volatile Visitor last;
        private volatile String no = "";

        @Override
        public Optional<String> refusal(Visitor visitor) {
            last = visitor;
            if (no.isEmpty()) {
                present.add(visitor);
            }
            return Optional.of(no).filter(why -> !why.isEmpty());
        }

        @Override
        public void asked(Visitor visitor, ByteBuffer request) {
            asked.release();
            try {
                gate.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            if (!present.contains(visitor)) {
                mistakes.add("passed on a request with another visitor object than before");
            }
            String text = StandardCharsets.UTF_8.decode(request).toString();
            visitor.answer(buffer("first " + text));
            visitor.answer(buffer("second " + text));
        }

        @Override
        public void left(Visitor visitor) {
            if (!present.remove(visitor)) {
                mistakes.add("reported the end of a visit with another visitor object than before");
            }
            if (visitor.answer(buffer("too late"))) {
                mistakes.add("accepted an answer for a visitor that it had just reported as gone");
            }
            left.release();
        }
    }

    private TransportNode host() throws IOException {
        dialer = requiredDialer();
        TransportNode host = node(N1, "orders", freeAddress(), 1);
        host.transport().receive(guests);
        return host.start();
    }

    private Conversation visit(TransportNode host) throws IOException {
        return dialer.dial(host.hello().address(), patience());
    }

    private String heard(Conversation conversation) throws IOException {
        return StandardCharsets.UTF_8
                .decode(conversation
                        .hear(patience())
                        .orElseThrow(() -> new AssertionError("not within " + patience() + ": an answer")))
                .toString();
    }

    /** A visitor knows only an address, and learns the name of the node. The node answers its requests in order. */
    @Test
    public void whatAVisitorAsksIsAnsweredInOrder() throws IOException {
        TransportNode host = host();
        try (Conversation visitor = visit(host)) {
            assertThat(visitor.host()).as("the hello that the visitor received").isEqualTo(host.hello());
            assertThat(guests.last.isLocal()).as("a visitor is local").isEqualTo(knowsLocalVisitors());
            assertThat(visitor.hear(Duration.ofMillis(1)))
                    .as("an answer without a request")
                    .isEmpty();
            visitor.say(buffer("a"));
            visitor.say(buffer(""));
            assertThat(List.of(heard(visitor), heard(visitor), heard(visitor), heard(visitor)))
                    .as("the answers to the first visitor")
                    .containsExactly("first a", "second a", "first ", "second ");
        }
    }

    /** Each visitor receives the answers to its own requests. */
    @Test
    public void eachVisitorHearsItsOwnAnswers() throws IOException {
        TransportNode host = host();
        try (Conversation one = visit(host);
                Conversation other = visit(host)) {
            one.say(buffer("a"));
            other.say(buffer("b"));
            assertThat(List.of(heard(one), heard(one)))
                    .as("the answers to the first visitor")
                    .containsExactly("first a", "second a");
            assertThat(List.of(heard(other), heard(other)))
                    .as("the answers to the second visitor")
                    .containsExactly("first b", "second b");
        }
    }

    /** A request over the limit ends the visit. Other visitors stay. */
    @Test
    public void aRequestOverTheLimitEndsOnlyItsVisit() throws IOException {
        TransportNode host = host();
        try (Conversation greedy = visit(host);
                Conversation modest = visit(host)) {
            assertThatThrownBy(
                            () -> {
                                greedy.say(ByteBuffer.allocate(Reception.MAX_REQUEST_BYTES + 1));
                                greedy.hear(patience());
                            },
                            "a request over the limit")
                    .isInstanceOf(IOException.class);
            modest.say(buffer("a"));
            assertThat(heard(modest)).as("the answers to the second visitor").isEqualTo("first a");
        }
    }

    /** Memory for a visitor that does not read is limited. */
    @Test
    public void aVisitorThatDoesNotReadCostsBoundedMemory() throws IOException {
        TransportNode host = host();
        try (Conversation visitor = visit(host)) {
            visitor.say(buffer("a"));
            heard(visitor);
            ByteBuffer large = ByteBuffer.allocate(Reception.MAX_ANSWER_BYTES);
            assertThat(IntStream.range(0, 1_000).allMatch(i -> guests.last.answer(large)))
                    .as("1,000 answers of 1 MiB wait at the same time")
                    .isFalse();
        }
    }

    /** The largest request and the largest answer arrive complete. A larger answer is lost. */
    @Test
    public void theLargestRequestAndAnswerArrive() throws IOException {
        TransportNode host = host();
        try (Conversation visitor = visit(host)) {
            visitor.say(ByteBuffer.wrap(new byte[Reception.MAX_REQUEST_BYTES]));
            assertThat(heard(visitor).length())
                    .as("the size of the answer to the largest request")
                    .isEqualTo("first ".length() + Reception.MAX_REQUEST_BYTES);
            visitor.hear(patience());
            byte[] large = pattern(Reception.MAX_ANSWER_BYTES);
            assertThat(guests.last.answer(ByteBuffer.allocate(large.length + 1)))
                    .as("an answer over the limit is sent")
                    .isFalse();
            assertThat(guests.last.answer(ByteBuffer.wrap(large)))
                    .as("the largest answer is accepted")
                    .isTrue();
            assertThat(visitor.hear(patience())).as("the largest answer").contains(ByteBuffer.wrap(large));
        }
    }

    /**
     * A visitor never counts as a peer. The transport does not report its connection, and does not pass on its frames
     * as those of a peer.
     */
    @Test
    public void aVisitorIsNoPeer() throws IOException {
        TransportNode host = host();
        TransportNode peer = start(N2);
        connect(host, peer);
        connect(peer, host);
        try (Conversation visitor = visit(host)) {
            chat(peer, host, () -> {
                try {
                    visitor.say(buffer("x"));
                    heard(visitor);
                    heard(visitor);
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            });
        }
        assertThat(host.texts())
                .as("the frames of peers, while a visitor sends x")
                .doesNotContain("x");
        assertThat(host.events())
                .as("the connections (+) and disconnections (-) of n1")
                .containsExactly("+n2");
        assertThat(peer.events())
                .as("the connections (+) and disconnections (-) of n2")
                .containsExactly("+n1");
    }

    /** A refused visitor receives the reason, and does not count as a visitor that left. Its connection ends. */
    @Test
    public void whoIsNotLetInIsToldWhy() throws IOException {
        TransportNode host = host();
        guests.no = "closed today";
        long before = threadsAndFiles();
        for (int i = 0; i < 100; i++) {
            assertThatThrownBy(() -> visit(host), "a visit that the reception refuses")
                    .isInstanceOf(RefusedException.class)
                    .hasMessageContaining("closed today");
        }
        awaitAtMost(before + 50);
        assertThat(guests.left.availablePermits())
                .as("calls of Reception.left for refused visitors")
                .isZero();
    }

    /** The node learns that a visitor left. A later answer to the visitor is lost without an error. */
    @Test
    public void theEndOfAVisitIsTold() throws Exception {
        TransportNode host = host();
        Conversation visitor = visit(host);
        visitor.say(buffer("a"));
        heard(visitor);
        heard(visitor); // If this answer failed, the transport would end the visit for that reason.
        visitor.close();
        awaitCall(guests.left, "the end of the visit is reported");
        assertThat(guests.mistakes).as("mistakes of the transport").isEmpty();
        assertThat(guests.last.answer(buffer("too late")))
                .as("an answer reaches a visitor that left")
                .isFalse();
        try (Conversation next = visit(host)) {
            next.say(buffer("b"));
            assertThat(heard(next)).as("the answers to the second visitor").isEqualTo("first b");
        }
        awaitCall(guests.left, "the end of a visit with an unread answer is reported");
    }

    /** Visitors notice that the node is closed. */
    @Test
    public void theEndOfTheNodeIsNoticed() throws IOException {
        TransportNode host = host();
        try (Conversation visitor = visit(host)) {
            visitor.say(buffer("a"));
            heard(visitor);
            heard(visitor);
            host.close();
            assertThatThrownBy(() -> visitor.hear(patience()), "a wait for an answer of a closed node")
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> visitor.hear(patience()))
                    .as("another call")
                    .isInstanceOf(IOException.class);
            long deadline = System.nanoTime() + patience().toNanos();
            assertThatThrownBy(() -> {
                        while (System.nanoTime() < deadline) {
                            visitor.say(buffer("a"));
                        }
                    })
                    .as("requests for %s after the end of the node", patience())
                    .isInstanceOf(IOException.class);
        }
    }

    /** A close waits until the reception has returned from its current call. */
    @Test
    public void closeWaitsForTheReception() throws Exception {
        TransportNode host = host();
        guests.gate = new CountDownLatch(1);
        try (Conversation visitor = visit(host)) {
            visitor.say(buffer("a"));
            awaitCall(guests.asked, "a request arrives");
            Thread closer = closing(host);
            assertThat(closer.isAlive())
                    .as("the reception is called, so close waits")
                    .isTrue();
            guests.gate.countDown();
            closer.join(patience().toMillis());
            assertThat(closer.isAlive()).as("close still waits after the call").isFalse();
        } finally {
            guests.gate.countDown();
        }
    }

    /** Visits that have ended hold no threads, sockets, memory, or places for new visitors. */
    @Test
    public void endedVisitsLeaveNothingBehind() throws Exception {
        TransportNode host = host();
        long before = threadsAndFiles();
        long heap = usedHeap();
        for (int i = 0; i < 100; i++) {
            try (Conversation visitor = visit(host)) {
                visitor.say(ByteBuffer.allocate(Reception.MAX_REQUEST_BYTES));
                visitor.hear(patience());
            }
            awaitCall(guests.left, "the end of visit " + i + " is reported");
        }
        guests.last = null;
        awaitAtMost(before + 50);
        assertNoLeak(heap, "100 visits have ended");
    }

    private void awaitCall(Semaphore calls, String what) throws InterruptedException {
        assertThat(calls.tryAcquire(patience().toMillis(), TimeUnit.MILLISECONDS))
                .as("within %s, %s", patience(), what)
                .isTrue();
    }

    /** A missing or silent listener is not a refusal. */
    @Test
    public void whereNobodyListensNobodyRefuses() throws Exception {
        dialer = requiredDialer();
        for (String address : List.of(freeAddress(), silentAddress())) {
            AtomicReference<Throwable> failure = new AtomicReference<>();
            within(
                    "a dial with a limit of 300 ms ends",
                    () -> failure.set(catchThrowable(() -> dialer.dial(address, Duration.ofMillis(300)))));
            assertThat(failure.get())
                    .as("the failure of a dial that gets no answer")
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(RefusedException.class);
        }
    }
}

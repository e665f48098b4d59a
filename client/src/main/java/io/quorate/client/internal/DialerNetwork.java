package io.quorate.client.internal;

import io.quorate.api.StateMachine;
import io.quorate.internal.format.RequestFormats;
import io.quorate.internal.lanes.ClientLanes;
import io.quorate.internal.lanes.Guard;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.plugin.Dialer.Conversation;
import io.quorate.spi.stream.StreamDialer;
import io.quorate.spi.support.Randomness;
import io.quorate.spi.support.Ticks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Runs a core on the connections of a {@link Dialer}. The reader dials and reads, and the writer sends, so that no caller
 * waits for the network. The reader itself sends what its callbacks have proposed: that is one frame and no wake-up.
 */
public final class DialerNetwork implements ClientNetwork {
    private static final Duration LONG_WAIT = Duration.ofSeconds(10);
    /** The wait for answers if nothing can be sent meanwhile. */
    private static final Duration SHORT_WAIT = Duration.ofMillis(2);

    private static final Duration HANDSHAKE_MARGIN = Duration.ofMillis(150);
    private static final int CLOSE_SECONDS = 10;

    final ClientCore core;

    private final Dialer dialer;
    /** True for the built-in dialers. Any other dialer need not be thread-safe. */
    private final boolean dialsInParallel;

    private final ClientLanes lanes = new ClientLanes("quorate-client");
    private final AtomicBoolean isClosed = new AtomicBoolean();
    /** The connection that the core has dialled last. Guarded by its lock. */
    private Line line;

    /** Guarded by the lock of the core. */
    private int knocksInBackground;
    /** True if no further knock may come before the next dial. Only for dials that take turns. */
    private volatile boolean isDialDue;

    private volatile Duration lastHandshake = Duration.ZERO;
    /** The duration of the last successful dial of each address, unless dials run in parallel. */
    private final Map<String, Duration> handshakes = new ConcurrentHashMap<>();

    DialerNetwork(
            RequestFormats formats, List<String> seeds, Duration deadline, Dialer dialer, boolean dialsInParallel) {
        this.dialer = dialer;
        this.dialsInParallel = dialsInParallel;
        ClientCore.Setup setup = new ClientCore.Setup(
                seeds,
                (int) (deadline.toMillis() / Ticks.MILLIS),
                new Randomness(ThreadLocalRandom.current().nextLong()),
                lanes.callbacks(),
                lanes.subscribers());
        this.core = new ClientCore(formats, setup, this);
    }

    /** Creates a client, which begins to connect. */
    public static <S> RemoteClient<S> start(
            StateMachine<S> machine, List<String> seeds, Duration deadline, Dialer dialer) {
        boolean isBuiltIn = dialer instanceof ClientDialer || dialer instanceof StreamDialer;
        DialerNetwork network = new DialerNetwork(RequestFormats.of(machine), seeds, deadline, dialer, isBuiltIn);
        network.core.start();
        network.lanes.start(network.core::tick);
        return new RemoteClient<>(machine, network.core, network::close);
    }

    @Override
    public void dial(NodeLink link) {
        line = new Line(link);
        // The core may give up this attempt for the node at which it knocks, so the reader must stay free.
        if (knocksInBackground == 0 || !startThread(line::connect)) {
            lanes.reader().execute(line::connect);
        }
    }

    @Override
    public boolean dialsInTurn() {
        return !dialsInParallel;
    }

    @Override
    public void wake(NodeLink link) {
        if (!lanes.isReader() && line.isDuplex) {
            lanes.writer().execute(line::sendAll);
        }
    }

    @Override
    public void hangUp(NodeLink link) {
        line.hangUp();
    }

    @Override
    public void knock(NodeLink link) {
        knock(link, () -> {});
    }

    @Override
    public void knockInBackground(NodeLink link, boolean isBrief) {
        if (dialsInParallel) {
            knocksInBackground++;
            knock(link, () -> knocksInBackground--);
        } else {
            lanes.reader().execute(() -> core.knocked(link, admitsInTurn(link, isBrief)));
        }
    }

    /** If dials must take turns, a dead node holds up the others. So the knocks before a dial end with the first slow one, or the first answer. */
    private boolean admitsInTurn(NodeLink link, boolean isBrief) {
        if (isDialDue) {
            return false;
        }
        Duration timeout = isBrief
                ? handshakes.getOrDefault(link.address(), lastHandshake).plus(HANDSHAKE_MARGIN)
                : link.timeout();
        long began = System.nanoTime();
        boolean isAdmitted = admits(link.address(), timeout);
        isDialDue = isAdmitted || System.nanoTime() - began > timeout.toNanos() / 2;
        return isAdmitted;
    }

    private void knock(NodeLink link, Runnable atEnd) {
        Consumer<Boolean> report = isAdmitted -> {
            synchronized (core) { // No dial may come in between, because the report can make the core give it up.
                atEnd.run();
                core.knocked(link, isAdmitted);
            }
        };
        if (!startThread(() -> report.accept(admits(link.address(), link.timeout())))) {
            lanes.writer().execute(() -> report.accept(false));
        }
    }

    private boolean startThread(Runnable task) {
        try {
            lanes.subscribers().execute(task);
            return true;
        } catch (OutOfMemoryError e) { // The system allows no more threads.
            return false;
        }
    }

    private boolean admits(String address, Duration timeout) {
        try {
            open(address, timeout).close();
            return true;
        } catch (IOException | RuntimeException e) {
            return false;
        }
    }

    private Conversation open(String address, Duration timeout) throws IOException {
        return dialsInParallel ? dialer.dial(address, timeout) : openInTurn(address, timeout);
    }

    private synchronized Conversation openInTurn(String address, Duration timeout) throws IOException {
        long began = System.nanoTime();
        Conversation opened = dialer.dial(address, timeout);
        handshakes.put(address, Duration.ofNanos(System.nanoTime() - began));
        lastHandshake = handshakes.get(address);
        return opened;
    }

    void close() {
        if (isClosed.compareAndSet(false, true)) {
            CountDownLatch completed = new CountDownLatch(2);
            CompletionStage<Void> hungUp = core.close();
            hungUp.thenRun(completed::countDown);
            lanes.callbacks().execute(completed::countDown);
            lanes.callbacks().callerWaits(true);
            try {
                // A callback on the reader would wait for itself, until it counts as blocked.
                var unused = lanes.isReader() || completed.await(CLOSE_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                lanes.callbacks().callerWaits(false);
                hungUp.thenRun(lanes::end);
            }
        }
    }

    /** One connection. */
    private final class Line {
        private final NodeLink link;
        /** Keeps the frames in the order in which the core has made them. */
        private final Lock sending = new ReentrantLock();

        private volatile Conversation conversation;
        private volatile boolean isDuplex;
        private volatile boolean isOver;

        Line(NodeLink link) {
            this.link = link;
        }

        void connect() {
            isDialDue = false;
            try {
                if (!isOver) {
                    conversation = open(link.address(), link.timeout());
                    isDuplex = conversation.isDuplex();
                    if (isOver && !lanes.isReader()) { // The reader may have found nothing to close.
                        conversation.close();
                        return;
                    }
                    core.opened(link, member());
                    lanes.reader().execute(this::exchange);
                }
            } catch (Dialer.RefusedException e) {
                core.refused(link, e.getMessage());
            } catch (Throwable e) {
                core.failed(link, Guard.reason(e));
            }
        }

        /** A dialer that was written only for clients may lack the introduction. */
        private String member() {
            try {
                return conversation.host().address();
            } catch (RuntimeException e) {
                return "";
            }
        }

        /** Sends and receives one frame. The callbacks that it has caused run before the next call. */
        private void exchange() {
            if (isOver) {
                return;
            }
            try {
                sendFromReader();
                Optional<ByteBuffer> frame = conversation.hear(isDuplex ? LONG_WAIT : SHORT_WAIT);
                frame.ifPresent(bytes -> core.received(link, bytes));
            } catch (Throwable e) {
                core.failed(link, Guard.reason(e));
            }
            lanes.reader().execute(this::exchange);
        }

        private void sendFromReader() throws IOException {
            if (!isDuplex) {
                sendAll();
                return;
            }
            boolean isDone = false;
            if (sending.tryLock()) {
                try {
                    isDone = !sendOne();
                } finally {
                    sending.unlock();
                }
            }
            if (!isDone) {
                lanes.writer().execute(this::sendAll);
            }
        }

        void sendAll() {
            sending.lock();
            try {
                boolean hasMore = true;
                while (hasMore) {
                    hasMore = sendOne();
                }
            } catch (Throwable e) {
                core.failed(link, Guard.reason(e));
            } finally {
                sending.unlock();
            }
        }

        /** Sends a frame if there is one. Returns true if more requests wait. */
        private boolean sendOne() throws IOException {
            Optional<ByteBuffer> frame = core.poll(link);
            if (frame.isPresent()) {
                conversation.say(frame.get());
            }
            return frame.isPresent() && link.hasMore();
        }

        /** Only a duplex conversation can be closed while threads wait in it. */
        void hangUp() {
            isOver = true;
            if (isDuplex) {
                conversation.close();
            } else {
                lanes.reader().execute(() -> Optional.ofNullable(conversation).ifPresent(Conversation::close));
            }
        }
    }
}

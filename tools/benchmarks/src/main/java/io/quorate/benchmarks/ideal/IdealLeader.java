package io.quorate.benchmarks.ideal;

import io.quorate.benchmarks.trial.Completion;
import io.quorate.benchmarks.trial.Counter;
import io.quorate.benchmarks.trial.HashState;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.NodeSpec;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.LongAdder;

/**
 * Sends commands to all followers and to its own disk. The client's thread sends them, one thread writes to the disk,
 * and one thread for each follower receives its answers. Commands that arrive during a sync form the next batch.
 *
 * <p>A command is decided when a majority of nodes has it on disk. The leader counts as one of these nodes.
 */
final class IdealLeader implements Node {
    private static final int BUFFER = 1 << 20;

    private final NodeSpec spec;
    private final DurableFile file;
    private final HashState state = new HashState();
    private final List<Socket> followers = new CopyOnWriteArrayList<>();
    private final LongAdder messages = new LongAdder();
    private final ByteBuffer batched = ByteBuffer.allocate(BUFFER);
    private final BlockingQueue<ByteBuffer> unwritten = new LinkedBlockingQueue<>();
    /** The position after the last command of each node's disk. It also guards the pending commands. */
    private final long[] durable;

    private final Queue<Pending> pending = new ArrayDeque<>();
    private long newest;

    /** A command with the position after its last byte. */
    private record Pending(ByteBuffer command, Completion completion, long end) {}

    /** The work of a thread, which ends with an exception when the node is closed. */
    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    IdealLeader(NodeSpec spec) throws IOException {
        this.spec = spec;
        durable = new long[spec.nodes()];
        file = new DurableFile(spec.directory(), spec.durable());
        start("ideal-1-writer", this::write);
    }

    private static void start(String name, Work work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (IOException | InterruptedException e) {
                        // The node was closed. If the disk failed, the driver gets no answers and reports that.
                        return;
                    }
                },
                name);
        thread.setDaemon(true);
        thread.start();
    }

    /** Connects to the followers. Returns false while one of them does not listen yet. */
    @Override
    public boolean leads() {
        try {
            while (followers.size() + 1 < spec.nodes()) {
                int node = followers.size() + 1;
                Socket socket = new Socket(
                        InetAddress.getLoopbackAddress(), spec.ports().get(node));
                socket.setTcpNoDelay(true);
                followers.add(socket);
                start("ideal-1-loop", () -> listen(node, new DataInputStream(socket.getInputStream())));
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void submit(byte[] command, Completion completion) {
        int size = Integer.BYTES + command.length;
        if (batched.remaining() < size) {
            flush();
        }
        batched.putInt(command.length).put(command);
        newest += size;
        synchronized (durable) {
            pending.add(new Pending(ByteBuffer.wrap(command), completion, newest));
        }
    }

    @Override
    public void flush() {
        if (batched.position() == 0) {
            return;
        }
        byte[] batch = Arrays.copyOf(batched.array(), batched.position());
        batched.clear();
        try {
            for (Socket follower : followers) {
                follower.getOutputStream().write(batch);
                messages.increment();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        unwritten.add(ByteBuffer.wrap(batch));
    }

    private void write() throws IOException, InterruptedException {
        List<ByteBuffer> batches = new ArrayList<>();
        for (long end = 0; ; batches.clear()) {
            batches.add(unwritten.take());
            unwritten.drainTo(batches);
            end += batches.stream().mapToLong(ByteBuffer::remaining).sum();
            file.write(batches);
            decide(0, end);
        }
    }

    private void listen(int node, DataInputStream answers) throws IOException {
        while (true) {
            decide(node, answers.readLong());
            messages.increment();
        }
    }

    private void decide(int node, long position) {
        synchronized (durable) {
            durable[node] = position;
            long[] sorted = durable.clone();
            Arrays.sort(sorted);
            long decided = sorted[(sorted.length - 1) / 2];
            while (!pending.isEmpty() && pending.peek().end() <= decided) {
                Pending next = pending.remove();
                state.apply(next.command());
                next.completion().done(true);
            }
        }
    }

    @Override
    public State state() {
        return state.state();
    }

    @Override
    public Map<Counter, Long> counts() {
        return Map.of(
                Counter.SYNCS, file.syncs.sum(), Counter.LOG_BYTES, file.bytes.sum(), Counter.MESSAGES, messages.sum());
    }

    @Override
    public void close() {
        try {
            for (Socket follower : followers) {
                follower.close();
            }
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

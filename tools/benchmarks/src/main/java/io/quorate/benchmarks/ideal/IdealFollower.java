package io.quorate.benchmarks.ideal;

import io.quorate.benchmarks.trial.Completion;
import io.quorate.benchmarks.trial.Counter;
import io.quorate.benchmarks.trial.HashState;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.NodeSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;

/** A follower with one thread. It reads all available bytes, writes them, syncs, and acknowledges the new position. */
final class IdealFollower implements Node {
    private static final int BUFFER = 1 << 21;

    private final DurableFile file;
    private final ServerSocketChannel listening;
    private final HashState state = new HashState();
    private final Thread thread;

    IdealFollower(NodeSpec spec) throws IOException {
        file = new DurableFile(spec.directory(), spec.durable());
        listening = ServerSocketChannel.open();
        listening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), spec.port()));
        thread = new Thread(this::run, "ideal-" + spec.number() + "-loop");
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        try (SocketChannel leader = listening.accept()) {
            leader.setOption(StandardSocketOptions.TCP_NODELAY, true);
            follow(leader);
        } catch (IOException e) {
            // The leader has disconnected, or this node was closed.
            return;
        }
    }

    private void follow(SocketChannel leader) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocateDirect(BUFFER);
        ByteBuffer answer = ByteBuffer.allocateDirect(Long.BYTES);
        long position = 0;
        int written = 0;
        while (leader.read(bytes) >= 0) {
            position += bytes.position() - written;
            file.write(List.of(bytes.slice(written, bytes.position() - written)));
            leader.write(answer.clear().putLong(position).flip());
            bytes.flip();
            while (bytes.remaining() >= Integer.BYTES
                    && bytes.remaining() - Integer.BYTES >= bytes.getInt(bytes.position())) {
                int length = bytes.getInt();
                state.apply(bytes.slice(bytes.position(), length));
                bytes.position(bytes.position() + length);
            }
            written = bytes.compact().position();
        }
    }

    @Override
    public boolean leads() {
        return false;
    }

    @Override
    public void submit(byte[] command, Completion completion) {
        completion.done(false);
    }

    @Override
    public State state() {
        return state.state();
    }

    @Override
    public Map<Counter, Long> counts() {
        return Map.of(Counter.SYNCS, file.syncs.sum(), Counter.LOG_BYTES, file.bytes.sum());
    }

    @Override
    public void close() {
        try {
            listening.close();
            thread.join(1000);
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

package io.quorate.examples.kv.redis;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.redis.RedisEncoder;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.quorate.api.Replica;
import io.quorate.examples.kv.KvStore;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Serves Redis clients from one replica. Closing the server does not close the replica. */
public final class RedisServer implements AutoCloseable {
    /** One thread gives the replica larger batches than two. More threads need idle processors to help. */
    private static final int THREADS = 1;

    /** The time for open requests when the server closes. It exceeds the default deadline of a command. */
    private static final long DRAIN_SECONDS = 7;

    private static final byte[] FULL = "-ERR max number of clients reached\r\n".getBytes(StandardCharsets.US_ASCII);

    private final Replica<KvStore> replica;
    private final Limits limits;
    private final Optional<String> password;
    private final CommandTable table;
    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(THREADS, NioIoHandler.newFactory());
    private final ChannelGroup clients = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final RequestMemory memory;
    private final AtomicLong connections = new AtomicLong();
    private Channel listener;

    /**
     * The limits of the server.
     *
     * @param clients the highest number of connections
     * @param requests the highest number of unanswered requests per connection; at the limit, the server stops reading
     *     from the client
     * @param requestBytes the highest number of bytes in these requests
     * @param allRequestBytes the highest number of bytes in the requests of all clients; beyond it, the server closes
     *     clients that send more
     */
    public record Limits(int clients, int requests, long requestBytes, long allRequestBytes) {
        /** Default limits that allow benchmarks and fit into a small heap. */
        public static final Limits DEFAULT = new Limits(1_000, 1_024, 4 << 20);

        /**
         * Creates limits under which the requests of all clients may use a quarter of the heap.
         *
         * @param clients the highest number of connections
         * @param requests the highest number of unanswered requests per connection
         * @param requestBytes the highest number of bytes in these requests
         */
        public Limits(int clients, int requests, long requestBytes) {
            this(clients, requests, requestBytes, Runtime.getRuntime().maxMemory() / 4);
        }
    }

    /**
     * Creates a server without a password, which does not listen yet.
     *
     * @param replica executes the commands
     * @param limits the limits
     */
    public RedisServer(Replica<KvStore> replica, Limits limits) {
        this(replica, limits, Optional.empty());
    }

    /**
     * Creates a server that does not listen yet.
     *
     * @param replica executes the commands
     * @param limits the limits
     * @param password the password that clients must send first; empty to serve every client
     */
    public RedisServer(Replica<KvStore> replica, Limits limits, Optional<String> password) {
        this.password = password;
        this.replica = replica;
        this.limits = limits;
        this.memory = new RequestMemory(limits.allRequestBytes());
        this.table = new CommandTable(replica::status);
    }

    /**
     * Starts to listen. Blocks until the port is open.
     *
     * @param address the address; port 0 selects a free port
     * @return the address with the actual port
     * @throws IOException if the address cannot be used
     */
    public InetSocketAddress listen(InetSocketAddress address) throws IOException {
        ChannelFuture bound = new ServerBootstrap()
                .group(loops)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(new Pipeline())
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(bound.cause().getMessage(), bound.cause());
        }
        listener = bound.channel();
        return (InetSocketAddress) listener.localAddress();
    }

    private final class Pipeline extends ChannelInitializer<SocketChannel> {
        @Override
        protected void initChannel(SocketChannel channel) {
            if (clients.size() >= limits.clients()) {
                channel.writeAndFlush(Unpooled.wrappedBuffer(FULL)).addListener(ChannelFutureListener.CLOSE);
                return;
            }
            clients.add(channel);
            Login login = new Login(password);
            login.closeIfLate(channel);
            channel.pipeline()
                    .addLast(new RedisEncoder())
                    .addLast(new RequestDecoder(memory, login))
                    .addLast(new RedisConnection(
                            replica,
                            table,
                            new ClientInfo(connections.incrementAndGet(), login),
                            new RedisConnection.Bounds(limits.requests(), limits.requestBytes(), memory)));
        }
    }

    /**
     * Stops listening, closes all connections and ends the threads. Blocks for some seconds at most to answer the open
     * requests, because many clients send an unanswered write again. Idempotent.
     */
    @Override
    public void close() {
        if (listener != null) {
            listener.close().awaitUninterruptibly();
        }
        clients.forEach(client -> client.pipeline().fireUserEventTriggered(RedisConnection.DRAIN));
        clients.newCloseFuture().awaitUninterruptibly(DRAIN_SECONDS, TimeUnit.SECONDS);
        clients.close().awaitUninterruptibly();
        loops.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}

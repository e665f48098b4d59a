package io.quorate.transport.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The listening socket of all groups that a process runs at one address. Its thread reads the {@link GroupPrefix} of each
 * connection, and passes the connection to the loop of that group. It never waits for a group. The first group opens the
 * port, and the last one closes it.
 */
final class SharedPort {
    /** The limit on connections that have not sent their prefix. A new one replaces the oldest. */
    static final int MAX_SILENT = 256;

    /** The limit on connections that wait for the loop of one group. Further ones are closed. */
    static final int MAX_PASSING = 256;

    /** The open ports of this process. The class is the lock, which the thread of a port never takes. */
    private static final Map<InetSocketAddress, SharedPort> OPEN = new HashMap<>();

    private final TransportLoop loop;
    private final Channel listening;
    private final Map<Integer, Group> groups = new ConcurrentSkipListMap<>();
    /** The connections without a complete prefix, oldest first. Owned by the loop. */
    private final Set<PrefixReader> silent = new LinkedHashSet<>();

    private SharedPort(InetSocketAddress place, SocketTypes sockets) throws IOException {
        loop = TransportLoop.start(sockets, "quorate-port-" + place.getPort());
        ChannelFuture bound = loop.acceptor()
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(new PrefixReader(SharedPort.this));
                    }
                })
                .bind(place)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            loop.close();
            throw ListenAddress.failure(place, bound.cause());
        }
        listening = bound.channel();
    }

    private static synchronized void add(Group group, SocketTypes sockets) throws IOException {
        SharedPort port = OPEN.containsKey(group.place) ? OPEN.get(group.place) : new SharedPort(group.place, sockets);
        OPEN.put(group.place, port);
        for (Group other : port.groups.values()) {
            other.checkDiffers(group.number, group.transport);
        }
        port.groups.put(group.number, group);
    }

    private static synchronized void remove(Group group) {
        SharedPort port = OPEN.get(group.place);
        if (port != null && port.groups.remove(group.number, group) && port.groups.isEmpty()) {
            OPEN.remove(group.place);
            port.loop.awaitAWhile(port.listening.close());
            port.loop.close();
        }
    }

    /** Returns the time that a connection gets for its prefix: the longest time for a handshake of any group. */
    Duration timeout() {
        return groups.values().stream()
                .map(group -> group.transport.settings().handshakeTimeout())
                .max(Comparator.naturalOrder())
                .orElse(TcpSettings.defaults().handshakeTimeout());
    }

    void opened(PrefixReader connection) {
        silent.add(connection);
        if (silent.size() > MAX_SILENT) {
            silent.iterator().next().giveUp();
        }
    }

    void forget(PrefixReader connection) {
        silent.remove(connection);
    }

    /**
     * Passes a connection to its group. A group also gives the refusal if there is no such one, because only a group can
     * speak TLS.
     *
     * @param number empty if the connection does not begin with a prefix
     * @param read the bytes that have arrived after the prefix; more are added until the connection has left this loop
     */
    void route(Channel channel, OptionalInt number, ByteBuf read) {
        Group named = number.isPresent() ? groups.get(number.getAsInt()) : null;
        if (named != null) {
            named.take(channel, read, Optional.empty());
            return;
        }
        Handshake.Refused refusal = number.isPresent() ? GroupPrefix.unknown(number.getAsInt()) : GroupPrefix.MISSING;
        List<Group> candidates = new ArrayList<>(groups.values());
        Collections.shuffle(candidates);
        Optional<Group> any = candidates.stream()
                .min(Comparator.comparing(Group::lacksTls).thenComparing(group -> group.passing.get()));
        if (any.isPresent()) {
            any.get().take(channel, read, Optional.of(refusal));
        } else {
            var unused = channel.close();
        }
    }

    /** The place of one transport at the port. */
    static final class Group {
        private final InetSocketAddress place;
        private final int number;
        private final TransportContext transport;
        private final ConnectionAcceptor acceptor;
        /** The connections that the loop of the transport has not taken yet. They add up if that loop is blocked. */
        private final AtomicInteger passing = new AtomicInteger();

        private volatile boolean hasLeft;

        Group(InetSocketAddress place, int number, TransportContext transport, ConnectionAcceptor acceptor) {
            this.place = place;
            this.number = number;
            this.transport = transport;
            this.acceptor = acceptor;
        }

        /**
         * Begins to receive the connections for its number.
         *
         * @throws BindException if the port cannot be opened, or if another group there has the same number or cluster
         */
        void join(SocketTypes sockets) throws IOException {
            add(this, sockets);
        }

        private void checkDiffers(int wanted, TransportContext newcomer) throws BindException {
            String cluster = transport.self().cluster();
            String failure = "cannot listen at " + newcomer.self().address() + ": ";
            if (wanted == number) {
                throw new BindException(failure + "this process already runs a replica of cluster '" + cluster
                        + "' there; close that one first, or choose another number");
            } else if (cluster.equals(newcomer.self().cluster())) {
                throw new BindException(failure + "group " + number + " at this port is cluster '" + cluster
                        + "', too; give each group its own name, for instance cluster = \"shop/" + wanted + "\"");
            }
        }

        private boolean lacksTls() {
            return transport.tls().isEmpty();
        }

        private void take(Channel channel, ByteBuf read, Optional<Handshake.Refused> refusal) {
            if (passing.get() >= MAX_PASSING) {
                var unused = channel.close();
                return;
            }
            passing.incrementAndGet();
            transport.loop().adopt(channel).addListener(adopted -> {
                passing.decrementAndGet();
                if (!adopted.isSuccess()) {
                    return;
                } else if (!hasLeft && channel.isActive()) {
                    begin(channel, read, refusal);
                } else {
                    var unused = channel.close();
                }
            });
        }

        /** Repeats the events of a new connection. Runs in the loop of the transport. */
        private void begin(Channel channel, ByteBuf read, Optional<Handshake.Refused> refusal) {
            channel.pipeline().replace(PrefixReader.class, null, new IncomingConnection(transport, acceptor, refusal));
            channel.config().setAutoRead(true);
            channel.pipeline().fireChannelActive();
            if (read.isReadable()) {
                channel.pipeline().fireChannelRead(read).fireChannelReadComplete();
            }
        }

        /** Takes no further connections. The port is free afterwards, unless other groups use it. */
        void leave() {
            hasLeft = true;
            remove(this);
        }
    }
}

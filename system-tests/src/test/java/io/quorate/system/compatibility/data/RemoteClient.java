package io.quorate.system.compatibility.data;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A client that is no member of its cluster. It runs in a {@link HostProcess}, and has the build of that process. */
record RemoteClient(String name, HostProcess host) implements Caller {
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    /** Connects to a node, by the number in its name. */
    static RemoteClient connect(Cluster cluster, int number, HostProcess host) {
        return connect(cluster, number, host, "tcp");
    }

    /** Connects to a node with the transport {@code tcp} or {@code grpc}. */
    static RemoteClient connect(Cluster cluster, int number, HostProcess host, String transport) {
        Node node = cluster.node(number);
        RemoteClient client = new RemoteClient("the client of " + node, host);
        return client.connect(cluster, transport, node.address());
    }

    /** Connects with all nodes as seeds. Any number of these clients can share a process. */
    static RemoteClient connect(Cluster cluster, HostProcess host, String transport, Optional<Path> credentials) {
        String name = "client " + NUMBERS.incrementAndGet() + " of build "
                + host.build().name();
        String seeds = cluster.nodes().stream().map(Node::address).collect(Collectors.joining(","));
        return new RemoteClient(name, host)
                .connect(
                        cluster,
                        transport,
                        seeds + credentials.map(path -> " " + path).orElse(""));
    }

    private RemoteClient connect(Cluster cluster, String transport, String target) {
        ask("connect", cluster.application().program(), (transport.equals("grpc") ? "grpc:" : "") + target);
        return this;
    }

    @Override
    public String ask(String operation, Object... args) {
        List<String> words = Stream.concat(Stream.of(operation, name), Stream.of(args))
                .map(String::valueOf)
                .toList();
        return host.ask(words);
    }

    @Override
    public String toString() {
        return name;
    }
}

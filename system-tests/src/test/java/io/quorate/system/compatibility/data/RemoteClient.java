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
        client.ask(
                "connect", cluster.application().program(), (transport.equals("grpc") ? "grpc:" : "") + node.address());
        return client;
    }

    /** Connects over TCP, with all nodes as seeds. Any number of these clients can share a process. */
    static RemoteClient connect(Cluster cluster, HostProcess host, Optional<Path> credentials) {
        RemoteClient client = new RemoteClient(
                "client " + NUMBERS.incrementAndGet() + " of build "
                        + host.build().name(),
                host);
        String seeds = cluster.nodes().stream().map(Node::address).collect(Collectors.joining(","));
        client.ask(
                "connect",
                cluster.application().program(),
                seeds + credentials.map(path -> " " + path).orElse(""));
        return client;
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

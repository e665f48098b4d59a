package io.quorate.system.compatibility.data;

import java.util.List;
import java.util.stream.Stream;

/** A client that is no member of its cluster. It runs in a {@link HostProcess}, and has the build of that process. */
record RemoteClient(String name, HostProcess host) implements Caller {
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

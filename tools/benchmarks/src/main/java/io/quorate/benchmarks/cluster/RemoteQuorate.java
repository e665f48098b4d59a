package io.quorate.benchmarks.cluster;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.benchmarks.trial.Candidate;
import io.quorate.benchmarks.trial.Completion;
import io.quorate.benchmarks.trial.Connection;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.NodeSpec;
import io.quorate.client.Clients;
import io.quorate.internal.config.NodeDialer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Quorate with a client that is no member.
 *
 * @param name the protocol's name with a suffix for the node of the client
 * @param plain the protocol and its settings
 */
public record RemoteQuorate(String name, Quorates plain) implements Candidate {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    /** Creates the candidate whose client talks to the leader. */
    public RemoteQuorate(Quorates plain) {
        this(plain.name() + REMOTE, plain);
    }

    /** Returns the candidate whose client talks to a follower. */
    public static RemoteQuorate atFollower(Quorates plain) {
        return new RemoteQuorate(plain.name() + FOLLOWER + REMOTE, plain);
    }

    /** Returns the candidate whose client talks to the leader, and that has no TLS on any link. */
    public static RemoteQuorate plaintext(Quorates plain) {
        return new RemoteQuorate(plain.name() + PLAINTEXT + REMOTE, plain);
    }

    private Quorates nodes() {
        return name.startsWith(plain.name() + PLAINTEXT) ? plain.withoutTls() : plain;
    }

    @Override
    public Node start(NodeSpec spec) {
        return nodes().with("clients.allow.anonymous", List.of("Hashed", "Applied"))
                .start(spec);
    }

    /** A client stays with its only seed for as long as that node serves. */
    @Override
    public Optional<Connection> connect(NodeSpec entry) {
        Clients clients = Clients.to(entry.address(entry.number())).deadline(DEADLINE);
        if (!plain.transport().equals("tcp")) {
            clients = clients.dialer(NodeDialer.of(Quorate.builder().internal(), nodes().config(entry))
                    .orElseThrow(
                            () -> new IllegalStateException("the transport " + plain.transport() + " has no clients")));
        }
        return Optional.of(new Remote(clients.connect(new HashMachine().machine())));
    }

    private record Remote(Client<HashMachine> client) implements Connection {
        @Override
        public void submit(byte[] command, Completion completion) {
            QuorateNode.complete(completion, client.propose(HashMachine.Hashed.of(command)));
        }

        @Override
        public boolean answersReads() {
            return true;
        }

        @Override
        public void read(Completion completion) {
            QuorateNode.complete(completion, client.query(new HashMachine.Applied()));
        }

        @Override
        public void close() {
            client.close();
        }
    }
}

package io.quorate.benchmarks.cluster;

import com.typesafe.config.ConfigFactory;
import io.quorate.api.Client;
import io.quorate.benchmarks.trial.Candidate;
import io.quorate.benchmarks.trial.Completion;
import io.quorate.benchmarks.trial.Connection;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.NodeSpec;
import io.quorate.client.Clients;
import java.time.Duration;
import java.util.Optional;

/**
 * Quorate with its default settings, and with a client that is no member.
 *
 * @param protocol the protocol's name
 */
public record RemoteQuorate(String protocol) implements Candidate {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    @Override
    public String name() {
        return protocol + REMOTE;
    }

    @Override
    public Node start(NodeSpec spec) {
        return new Quorates(protocol, ConfigFactory.parseString("quorate.clients.allow.anonymous = [Hashed, Applied]"))
                .start(spec);
    }

    /** A client stays with its only seed for as long as that node serves. */
    @Override
    public Optional<Connection> connect(NodeSpec leader) {
        return Optional.of(new Remote(
                Clients.to(leader.address(leader.number())).deadline(DEADLINE).connect(new HashMachine().machine())));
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

package io.quorate.internal.change;

import static io.quorate.internal.Nodes.hello;
import static io.quorate.internal.Nodes.member;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.peers.Fitness;
import io.quorate.internal.peers.PeerReports;
import io.quorate.internal.peers.Usability.Use;
import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.internal.wire.RuntimeMessage.DownloadProgress;
import io.quorate.internal.wire.RuntimeMessage.ProgressReport;
import io.quorate.spi.Admission;
import io.quorate.spi.Channel;
import io.quorate.spi.Hello;
import io.quorate.spi.Protocol;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ProtocolSetup;
import io.quorate.spi.ReconfigurationPolicy;
import io.quorate.spi.support.BuiltInPolicy;
import io.quorate.spi.support.BuiltInPolicy.Voters;
import io.quorate.spi.wire.MessageCodec;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A replica in the cluster n1, n2, n3 that drives changes. The test sets its log and the reports of the other nodes.
 */
final class FakeChangeContext {
    static final NodeId SELF = NodeId.of("n1");

    final PeerReports peerReports = new PeerReports();
    final List<ConfigurationRequest> requests = new ArrayList<>();
    final List<String> probes = new ArrayList<>();
    final Map<String, CompletionStage<Hello>> sightings = new TreeMap<>();
    Configuration newest = Configuration.genesis("raft", List.of(member("n1"), member("n2"), member("n3")));
    long decided = 10_000;
    long epoch;
    Optional<NodeId> leader = Optional.of(NodeId.of("n2"));
    /** The requests to the core of this replica. It accepts all. */
    final List<String> toCore = new ArrayList<>();

    private final Protocol core = (Protocol) Proxy.newProxyInstance(
            Protocol.class.getClassLoader(), new Class<?>[] {Protocol.class}, (proxy, method, arguments) -> {
                toCore.add(arguments[0].toString());
                return Admission.ACCEPTED;
            });
    /** What a change sees of this replica, with a policy that requires no learners. */
    final ChangeContext context =
            context(new BuiltInPolicy(Voters.AUTOMATIC, 100, BuiltInPolicy.Donors.ALL, false, 10_000));

    record ConfigurationRequest(NodeId leader, long number, Configuration next) {}

    void stands(String name, long held) {
        peerReports.heard(hello(member(name)), new ProgressReport(epoch, held, held, DownloadProgress.NOTHING));
    }

    /** Sets the newest configuration, and decides it. */
    void inForce(Configuration next) {
        decided++;
        newest = next.at(decided);
    }

    ConfigurationRequest lastRequest() {
        return requests.get(requests.size() - 1);
    }

    /** The members that tell no progress of a replay, although they lag. */
    final Set<NodeId> withoutReplayFact = new HashSet<>();

    /** Returns what a change sees of this replica. */
    ChangeContext context(ReconfigurationPolicy policy) {
        return new ChangeContext(
                SELF,
                new TreeMap<>(Map.of("omnipaxos", new Named("omnipaxos", false), "raft", new Named("raft", true))),
                policy,
                peerReports,
                () -> new ChangeContext.View(epoch, newest, decided, leader),
                () -> core,
                this::asked,
                this::probe,
                Set.of(NodeId.of("listed")),
                false,
                new FakeFitness(),
                (one, other) -> true);
    }

    /** The members that are not usable. All others are, and have the log. */
    final Map<NodeId, Use> uses = new TreeMap<>();

    private final class FakeFitness implements Fitness {
        @Override
        public Use of(Member member) {
            return uses.getOrDefault(member.id(), Use.USABLE);
        }

        @Override
        public Use of(Member member, long index) {
            return of(member);
        }

        @Override
        public boolean hasLog(Member member) {
            return of(member).isConnected();
        }

        @Override
        public boolean isDegraded(Member member) {
            return false;
        }

        @Override
        public long replayed(Member member) {
            return of(member) == Use.RECOVERING && !withoutReplayFact.contains(member.id())
                    ? Math.max(0, peerReports.applied(member))
                    : 0;
        }

        @Override
        public String trouble(Member member) {
            return of(member).reason();
        }
    }

    private void asked(NodeId to, RuntimeMessage request) {
        if (request instanceof RuntimeMessage.ConfigurationRequest asked) {
            requests.add(new ConfigurationRequest(to, asked.number(), asked.next()));
        } else if (request instanceof RuntimeMessage.Transfer transfer) {
            requests.add(new ConfigurationRequest(
                    to, transfer.number(), newest.withLeader(transfer.to().text())));
        }
    }

    private CompletionStage<Hello> probe(String address) {
        probes.add(address);
        NodeId name = NodeId.of(address.split(":")[0]);
        Member there = peerReports.waiting().meant(name).stream().findFirst().orElse(member(name.text()));
        return sightings.getOrDefault(address, CompletableFuture.completedFuture(hello(there)));
    }

    private record Named(String name, boolean changesVoters) implements ProtocolFactory {
        @Override
        public Optional<byte[]> firstState(NodeId leader) {
            return Optional.empty();
        }

        @Override
        public List<String> problems(Configuration configuration) {
            int majority = configuration.voters().size() / 2 + 1;
            boolean flexible = configuration.quorums().accept() != majority;
            return changesVoters && flexible ? List.of("raft supports majorities only") : List.of();
        }

        @Override
        public Protocol create(ProtocolSetup setup) {
            throw new UnsupportedOperationException("only asked what it can do");
        }

        @Override
        public MessageCodec codec(Channel channel) {
            throw new UnsupportedOperationException("only asked what it can do");
        }
    }
}

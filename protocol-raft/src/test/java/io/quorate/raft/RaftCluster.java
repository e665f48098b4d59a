package io.quorate.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.spi.Admission;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.EntryRange;
import io.quorate.spi.Status;
import io.quorate.testkit.core.CoreCluster;
import io.quorate.testkit.core.Envelope;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** A cluster of Raft cores. Adds the steps that the tests of this package need to {@link CoreCluster}. */
final class RaftCluster {
    static final RaftSettings SETTINGS = RaftSettings.DEFAULTS;
    /** The election timeout and the heartbeat interval, in ticks. */
    static final int E = SETTINGS.electionTicks();

    static final int H = SETTINGS.heartbeatTicks();

    final CoreCluster cores;

    /** All possible members. */
    static final List<Member> MEMBERS = CoreCluster.members(9);

    private RaftCluster(CoreCluster cores) {
        this.cores = cores;
    }

    static RaftCluster of(int size) {
        return of(size, SETTINGS, 1);
    }

    static RaftCluster of(int size, RaftSettings settings, long seed) {
        return of(Configuration.genesis(RaftFactory.NAME, CoreCluster.members(size)), settings, seed);
    }

    static RaftCluster of(Configuration configuration, RaftSettings settings, long seed) {
        return new RaftCluster(CoreCluster.of(ModelledRaft.factory(settings), configuration, seed));
    }

    /** Starts nodes that are not members yet, on empty disks. */
    void join(String... joiners) {
        for (String name : joiners) {
            cores.changes().join(member(name));
        }
    }

    static Member member(String name) {
        return MEMBERS.stream()
                .filter(member -> member.id().text().equals(name))
                .findFirst()
                .orElseThrow();
    }

    Configuration configuration(String name) {
        return cores.changes().configuration(name);
    }

    /** Requests a configuration that derives from the current one of a node. */
    Admission reconfigure(String name, UnaryOperator<Configuration> request) {
        return cores.changes().reconfigure(name, known(request.apply(configuration(name))));
    }

    /** Completes the members of a request with their incarnations and addresses, as the runtime does. */
    static Configuration known(Configuration request) {
        Configuration known = request;
        for (Member member : request.members()) {
            known = member.isKnown()
                    ? known
                    : known.withMember(member(member.id().text()));
        }
        return known;
    }

    /** Adds learners and waits until they hold the whole log. */
    void learn(String leader, String... learners) {
        join(learners);
        assertThat(reconfigure(leader, now -> now.withLearners(learners))).isEqualTo(Admission.ACCEPTED);
        cores.run(2 * H);
        assertThat(learners).allMatch(name -> decided(name) == decided(leader));
    }

    /** Checks the voters and the leaving voters in the newest configuration of a node. */
    void assertVoters(String node, String voters, String leaving) {
        Configuration now = configuration(node);
        assertThat(names(now.voters())).as("voters of %s", node).isEqualTo(voters);
        assertThat(names(now.leaving())).as("leaving at %s", node).isEqualTo(leaving);
    }

    static String names(List<Member> members) {
        return members.stream().map(member -> member.id().text()).collect(Collectors.joining(" "));
    }

    /** Makes a node the leader of a new term. The other nodes forget the old leader, and then the node campaigns. */
    void elect(String name) {
        names().stream().filter(other -> !other.equals(name)).forEach(other -> quiet(other, E));
        campaign(name);
        cores.deliverAll();
        assertThat(role(name)).isEqualTo(Role.LEADER);
    }

    /** Lets time pass for one node without messages of other nodes, unless it is down. */
    void quiet(String name, int ticks) {
        if (running(name)) {
            cores.tick(name, ticks);
        }
        cores.dropAll();
    }

    /** Lets time pass for one node until it sends pre-vote requests. Delivers no message. */
    void campaign(String name) {
        for (int i = 0; i <= 3 * E && role(name) != Role.CANDIDATE; i++) {
            cores.tick(name, 1);
        }
        assertThat(role(name)).isEqualTo(Role.CANDIDATE);
    }

    private boolean running(String name) {
        try {
            return cores.core(name) != null;
        } catch (IllegalStateException down) {
            return false;
        }
    }

    List<String> names() {
        return cores.names();
    }

    Status status(String name) {
        return cores.core(name).status();
    }

    Role role(String name) {
        return status(name).role();
    }

    long term(String name) {
        return status(name).round().number();
    }

    long decided(String name) {
        return status(name).decided();
    }

    /** Returns the vote on disk. */
    Optional<String> vote(String name) {
        return cores.stateOnDisk(name)
                .flatMap(bytes -> RaftState.decode(bytes).votedFor())
                .map(NodeId::text);
    }

    static Optional<byte[]> state(long term, String votedFor) {
        Optional<NodeId> vote = votedFor.isEmpty() ? Optional.empty() : Optional.of(NodeId.of(votedFor));
        return Optional.of(new RaftState(term, vote, 0).encode());
    }

    /** Returns entries with their bytes, as they arrive from a leader. Entries with an empty payload are no-ops. */
    static EntryRange entries(long first, long term, String... payloads) {
        EntryBlock.Builder block = new EntryBlock.Builder();
        for (String payload : payloads) {
            block.add(CoreCluster.entry(term, payload));
        }
        return EntryRange.of(first, block.build());
    }

    /** Returns the messages of one kind in flight. */
    <M extends RaftMessage> List<Envelope> flying(Class<M> kind) {
        return cores.inFlight().stream().filter(is(kind)).toList();
    }

    /** Returns the messages of one kind in flight from one node to another. */
    <M extends RaftMessage> List<M> between(String from, String to, Class<M> kind) {
        return cores.inFlight().stream()
                .filter(from(from).and(to(to)).and(is(kind)))
                .map(envelope -> kind.cast(envelope.message()))
                .toList();
    }

    static Predicate<Envelope> is(Class<? extends RaftMessage> kind) {
        return envelope -> kind.isInstance(envelope.message());
    }

    static Predicate<Envelope> from(String node) {
        return envelope -> envelope.from().text().equals(node);
    }

    static Predicate<Envelope> to(String node) {
        return envelope -> envelope.to().text().equals(node);
    }
}

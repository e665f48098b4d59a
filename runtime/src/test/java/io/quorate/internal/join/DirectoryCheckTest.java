package io.quorate.internal.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.internal.Tasks;
import io.quorate.internal.catchup.EntryServer;
import io.quorate.internal.epoch.CurrentEpoch;
import io.quorate.internal.epoch.Epochs;
import io.quorate.internal.log.EntryLoader;
import io.quorate.internal.log.FakeStorage;
import io.quorate.internal.log.LogWriter;
import io.quorate.internal.peers.ConnectedNodes;
import io.quorate.internal.peers.PeerConnections;
import io.quorate.internal.peers.PeerFacts;
import io.quorate.internal.peers.PeerReports;
import io.quorate.internal.setup.RememberedTypes;
import io.quorate.internal.setup.ReplicaControl;
import io.quorate.internal.shape.Shape;
import io.quorate.internal.state.ApplyFailure;
import io.quorate.internal.wire.Frame;
import io.quorate.internal.wire.Outbox;
import io.quorate.internal.wire.RuntimeCodec;
import io.quorate.internal.wire.RuntimeMessage.Entered;
import io.quorate.internal.wire.RuntimeMessage.Entering;
import io.quorate.internal.wire.RuntimeMessage.Refused;
import io.quorate.internal.wire.RuntimeMessage.Types;
import io.quorate.spi.Ballot;
import io.quorate.spi.Hello;
import io.quorate.spi.Status;
import io.quorate.spi.Transport;
import io.quorate.spi.support.Ticks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** The start of n1 in a cluster of three. The test is its network and its loop. */
class DirectoryCheckTest implements Transport, ReplicaControl {
    private static final Hello N1 = start("n1", 11);
    private static final Hello N2 = start("n2", 22);
    private static final Hello N3 = start("n3", 33);
    private static final Configuration GENESIS =
            Configuration.genesis("raft", List.of(member(N1), member(N2), member(N3)));

    private final List<String> sent = new ArrayList<>();
    private final List<String> refusals = new ArrayList<>();
    private final List<Hello> joined = new ArrayList<>();
    private final Map<NodeId, String> dialled = new TreeMap<>();
    private final Map<String, Hello> listening = new TreeMap<>();

    private final Tasks loop = new Tasks();
    private final ConnectedNodes connected = new ConnectedNodes();
    private final Outbox outbox =
            new Outbox(this, new EntryLoader(null, null), channel -> RuntimeCodec.CODEC, 1_000, () -> 0);
    private final CurrentEpoch epoch = new CurrentEpoch();
    private final LogWriter writer =
            new LogWriter(new FakeStorage(), 0, new Tasks(), loop, System::nanoTime, this::halt);
    private final TypeAgreement types = new TypeAgreement(
            N1.node(), new RememberedTypes(Shape.NONE, release("int")), 1 << 10, writer::writeTypes, this::halt);
    private final DirectoryCheck check = check();

    DirectoryCheckTest() {
        outbox.address(new Frame.Address(1, 0, 0));
        check.begin(List.of(GENESIS));
    }

    private DirectoryCheck check() {
        EntryServer entries = new EntryServer(null, 1_000, null, outbox::tell, lagging -> {});
        PeerConnections connections = new PeerConnections(
                N1,
                Map.of(),
                List.of(),
                this,
                loop,
                epoch,
                new PeerReports(),
                new PeerFacts(epoch),
                connected,
                entries);
        return new DirectoryCheck(
                N1, Map.of(), List.of(), epoch, outbox, writer, connections, connected, types, this, joined::add);
    }

    private static Hello start(String node, long id) {
        return new Hello(
                "c",
                NodeId.of(node),
                new UUID(0, node.hashCode()),
                new Hello.Start(2, id, 1),
                node + ":1",
                List.of("raft"));
    }

    private static Shape release(String typeOfAmount) {
        return Shape.parse("quorate types 1\nclass 1 Add v1 record\ncomponent 1.1 amount v1 " + typeOfAmount);
    }

    private static Member member(Hello start) {
        return new Member(start.node(), start.incarnation(), start.address());
    }

    /** Lets a node answer at its address, and connects to it. */
    private void connect(Hello peer) {
        listening.put(peer.address(), peer);
        check.connected(peer);
        connected.add(peer);
        loop.runAll();
        outbox.flush();
    }

    private void accepts(Hello peer) {
        check.received(peer, new Entered(N1.start().id(), false));
    }

    private void ticks(int count) {
        for (int i = 0; i < count; i++) {
            check.tick();
            loop.runAll();
            outbox.flush();
        }
    }

    @Test
    void aStartAsksEachMemberAndWaitsForAllThatItReaches() {
        assertThat(dialled).containsOnlyKeys(N2.node(), N3.node());
        connect(N2);
        connect(N3);
        assertThat(sent).containsExactly("n2 " + new Entering(), "n3 " + new Entering());
        accepts(N2);
        ticks(StartAdmission.UNREACHABLE_TICKS);
        assertThat(check.admits()).isFalse();
        assertThat(check.waitsFor()).contains("asks [n3] if this directory is the newest");
        accepts(N3);
        assertThat(check.admits()).isTrue();
    }

    @Test
    void aStartAsksAMemberWhileAFormerProcessAnswersUnderItsName() {
        connect(new Hello("c", N2.node(), new UUID(1, 1), new Hello.Start(1, 21, 1), "former:1", List.of("raft")));
        listening.put(N2.address(), N2);
        check.heard(N2, 1);
        loop.runAll();
        sent.clear();
        assertThat(check.heard(N2, 1)).isTrue();
        ticks(Ticks.ofMillis(1_000));
        assertThat(sent).contains("reply to n2 " + new Entering());
    }

    @Test
    void aStartWaitsOnlyAWhileForAMemberThatItDoesNotReach() {
        connect(N2);
        accepts(N2);
        ticks(StartAdmission.UNREACHABLE_TICKS - 1);
        assertThat(check.admits()).isFalse();
        ticks(1);
        assertThat(check.admits()).isTrue();
    }

    @Test
    void answersForAnotherStartOfThisDirectoryDoNotCount() {
        check.received(N2, new Entered(99, true));
        check.received(N3, new Refused(99, true, "a copy"));
        ticks(StartAdmission.SILENT_TICKS);
        assertThat(check.admits()).isFalse();
        assertThat(refusals).isEmpty();
    }

    @Test
    void oneRefusalEndsAStartThatDoesNotTakePartYet() {
        check.received(N2, new Refused(N1.start().id(), false, "a copy"));
        check.received(N3, new Refused(N1.start().id(), true, "outdated"));
        assertThat(refusals).containsExactly("a copy");
        assertThat(check.isRefused()).isTrue();
    }

    @Test
    void aConnectedStartJoinsOnceItHasAnsweredAtTheAddressOfItsMember() {
        listening.put(N2.address(), N2);
        assertThat(check.connected(N2)).as("counts before the answer").isFalse();
        connected.add(N2);
        loop.runAll();
        assertThat(joined).containsExactly(N2);
        assertThat(check.heard(N2, 1)).isTrue();
    }

    @Test
    void anotherStartLearnsIfThisNodeHearsAQuorum() {
        connect(N2);
        sent.clear();
        check.heard(N2, 1);
        check.received(N2, new Entering());
        assertThat(sent)
                .as("before it knows the types of n2")
                .endsWith("reply to n2 " + new Entered(N2.start().id(), false));

        sent.clear();
        types.received(N2.node(), types.message());
        check.received(N2, new Entering());
        assertThat(sent)
                .containsExactly(
                        "reply to n2 "
                                + new Types(Shape.NONE.text(), release("int").text()),
                        "reply to n2 " + new Entered(N2.start().id(), true));
    }

    /** The voters that n4 hears may be those of the other release. */
    @Test
    void theQuorumOfAnotherNodeDoesNotCountWhileAConflictingReleaseSpeaks() {
        Hello learner = start("n4", 44);
        connect(N2);
        check.heard(N2, 1);
        types.received(N2.node(), new Types("", release("boolean").text()));
        check.received(learner, new Entered(N1.start().id(), true));
        ticks(StartAdmission.SILENT_TICKS);
        assertThat(check.admits()).isFalse();

        // Meanwhile, n2 has become silent.
        check.received(learner, new Entered(N1.start().id(), true));
        ticks(StartAdmission.SILENT_TICKS);
        assertThat(check.admits()).isTrue();
    }

    /** This node may not know the present members, but they know its address. */
    @Test
    void aNodeThatCallsIsAskedAlthoughThisOneDoesNotDialIt() {
        assertThat(check.heard(start("n4", 44), 1)).isTrue();
        ticks(Ticks.ofMillis(100));
        assertThat(sent).containsExactly("reply to n4 " + new Entering());
    }

    /** A member that was absent may take an old process for the original. */
    @Test
    void onlyAMajorityOfTheOthersEndsAReplicaThatTakesPart() {
        Status status = new Status(Role.FOLLOWER, Optional.empty(), Ballot.BOTTOM, Ballot.BOTTOM, GENESIS, 0, 0, 0);
        epoch.begin(Epochs.withStatus(N1, status));
        check.received(N2, new Refused(N1.start().id(), false, "mistaken"));
        assertThat(refusals).isEmpty();
        check.received(N3, new Refused(N1.start().id(), false, "a copy"));
        assertThat(refusals).containsExactly("a copy");
    }

    @Test
    void earlyReadersRunWhenTheWaitingEnds() {
        List<String> ran = new ArrayList<>();
        check.whenOpen(() -> ran.add("read"));
        assertThat(ran).isEmpty();
        check.end();
        assertThat(ran).containsExactly("read");
        assertThat(check.waitsFor()).isEmpty();
    }

    // The transport

    @Override
    public void start(Hello self, Receiver receiver) {}

    @Override
    public void dial(Map<NodeId, String> peers) {
        dialled.putAll(peers);
    }

    @Override
    public CompletionStage<Hello> probe(String address) {
        return listening.containsKey(address)
                ? CompletableFuture.completedFuture(listening.get(address))
                : CompletableFuture.failedFuture(new IOException("no node listens"));
    }

    @Override
    public void send(NodeId to, List<ByteBuffer> frame) {
        note(to.text(), frame);
    }

    @Override
    public void reply(Hello to, List<ByteBuffer> frame) {
        note("reply to " + to.node(), frame);
    }

    private void note(String receiver, List<ByteBuffer> frame) {
        ByteBuffer whole = ByteBuffer.allocate(MAX_REPLY_BYTES);
        frame.forEach(whole::put);
        new Frame.Reader(whole.flip())
                .messages(RuntimeCodec.CODEC)
                .forEach(message -> sent.add(receiver + " " + message));
    }

    @Override
    public void close() {}

    // The loop

    @Override
    public void halt(Throwable cause) {
        throw new AssertionError(cause);
    }

    @Override
    public void degraded(ApplyFailure failure) {
        throw new AssertionError(failure);
    }

    @Override
    public void refused(String reason) {
        refusals.add(reason);
    }

    @Override
    public boolean hears() {
        return true;
    }
}

package io.quorate.internal.epoch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Role;
import io.quorate.internal.Tasks;
import io.quorate.internal.Texts;
import io.quorate.internal.apply.VersionSwitch;
import io.quorate.internal.catchup.LearnerCore;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.command.CommandPath;
import io.quorate.internal.command.Sessions;
import io.quorate.internal.data.Epoch;
import io.quorate.internal.data.KnownLeader;
import io.quorate.internal.data.LogTime;
import io.quorate.internal.data.OriginNumber;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.log.ConfigurationHistory;
import io.quorate.internal.log.EntryLoader;
import io.quorate.internal.log.LocalLog;
import io.quorate.internal.log.LogCache;
import io.quorate.internal.log.LogWriter;
import io.quorate.internal.peers.PeerReports;
import io.quorate.internal.read.OpenWatches;
import io.quorate.internal.read.PendingRead;
import io.quorate.internal.read.ReadScheduler;
import io.quorate.internal.read.Reads;
import io.quorate.internal.request.ClientRequests;
import io.quorate.internal.request.ClusterClock;
import io.quorate.internal.request.LeaderClock;
import io.quorate.internal.session.SessionBounds;
import io.quorate.internal.wire.Frame;
import io.quorate.internal.wire.Outbox;
import io.quorate.internal.wire.RuntimeCodec;
import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.spi.Admission;
import io.quorate.spi.Ballot;
import io.quorate.spi.Channel;
import io.quorate.spi.EntryRange;
import io.quorate.spi.Hello;
import io.quorate.spi.Mark;
import io.quorate.spi.Protocol;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ProtocolSetup;
import io.quorate.spi.ReadPermit;
import io.quorate.spi.ReconfigurationPolicy.Donors;
import io.quorate.spi.Status;
import io.quorate.spi.Transport;
import io.quorate.spi.wire.WireOutput;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class EpochRunTest {
    private static final Member N1 = new Member(NodeId.of("n1"), new UUID(0, 1), "n1:1");
    private static final Configuration GENESIS = Configuration.genesis("toy", List.of(N1));
    private static final Status STATUS =
            new Status(Role.FOLLOWER, Optional.empty(), Ballot.BOTTOM, Ballot.BOTTOM, GENESIS, 0, 0, 0);
    private static final Member N2 = new Member(NodeId.of("n2"), new UUID(0, 2), "n2:1");
    private static final Configuration SECOND =
            Configuration.genesis("toy", List.of(N1, N2)).nextEpoch().at(5);

    private final List<String> calls = new ArrayList<>();
    private KnownLeader leadership = KnownLeader.NONE;
    private Role role = Role.FOLLOWER;
    private long decided = 5;
    private final Tasks loop = new Tasks();
    private final Tasks applier = new Tasks();
    private final CommandPath path = CommandPath.of(
            N1.id(), OriginNumber.of(hello(N1)), new ReplicaLimits(true, 1_000, 1_000, 100, 1_000, 0, 0, 0), loop);
    private final Reads reads =
            new Reads(N1.id(), ReplicaLimits.DEFAULT, applier, new ReadScheduler(applier, () -> 0, 100), 0);
    private final ClientRequests<Texts> requests = new ClientRequests<>(
            path.proposals(),
            path.forwarder(),
            reads,
            new Sessions<>("toy", loop, path.proposals(), path.forwarder(), SessionBounds.DEFAULT, null),
            new OpenWatches(1, applier, () -> 0),
            new ClusterClock(N1.id(), ClusterClock.Source.SYSTEM),
            new LeaderClock().order());

    private final List<String> transportCalls = new ArrayList<>();
    private final Outbox outbox = new Outbox(
            stub(Transport.class, transportCalls::add),
            new EntryLoader(new LogCache(5, 1_000), null),
            channel -> RuntimeCodec.CODEC,
            1_000,
            () -> 0);

    /** Continues from any snapshot. */
    private static Protocol greedy() {
        return (Protocol) Proxy.newProxyInstance(
                Protocol.class.getClassLoader(),
                new Class<?>[] {Protocol.class},
                (proxy, method, arguments) -> method.getName().equals("status") ? STATUS : true);
    }

    /** The announcement of the next epoch can arrive after a snapshot that reaches into it. */
    @Test
    void aCoreDoesNotContinueFromASnapshotOfTheNextEpoch() {
        Protocol core = greedy();
        ReadyExecutor executor = new ReadyExecutor(
                core,
                new Epoch(0, GENESIS),
                0,
                new LocalLog(new LogCache(0, 1_000), new ConfigurationHistory(0, GENESIS, new TreeMap<>()), null),
                null);
        Hello me = new Hello("c", N1.id(), N1.incarnation(), new Hello.Start(1, 1, 1), N1.address(), List.of("toy"));
        EpochRun epoch = new EpochRun(me, new EpochRun.Core(null, core, 0, 1), executor, requests);
        assertThat(epoch.continueFrom(new Mark(9, 1), GENESIS)).isTrue();
        assertThat(epoch.continueFrom(new Mark(10, 1), GENESIS.nextEpoch().at(10)))
                .isFalse();
    }

    private static Hello hello(Member member) {
        return new Hello(
                "c", member.id(), member.incarnation(), new Hello.Start(1, 1, 1), member.address(), List.of("toy"));
    }

    private static <T> T stub(Class<T> type, Function<String, Object> call) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> call.apply(method.getName())));
    }

    /** A core that accepts all commands and reads. */
    private Protocol core() {
        return stub(Protocol.class, method -> {
            calls.add(method);
            return method.equals("propose") || method.equals("readIndex")
                    ? Admission.ACCEPTED
                    : new Status(role, leadership.leader(), leadership.round(), Ballot.BOTTOM, SECOND, 5, 5, decided);
        });
    }

    /** Opens the second epoch on n1. */
    private EpochRun second(Protocol core) {
        ProtocolFactory factory = stub(ProtocolFactory.class, method -> RuntimeCodec.CODEC);
        outbox.address(new Frame.Address(1, 0, 1));
        LogWriter writer = new LogWriter(null, 0, loop, loop, System::nanoTime, failure -> {});
        ReadyExecutor executor = new ReadyExecutor(
                core, new Epoch(5, SECOND), 5, new LocalLog(new LogCache(5, 1_000), null, writer), outbox);
        return new EpochRun(hello(N1), new EpochRun.Core(factory, core, 5, 1), executor, requests);
    }

    private void lead(Member leader, long round) {
        leadership = new KnownLeader(Optional.of(leader.id()), Ballot.of(round, 0, leader.id()));
    }

    /** True if a command is sent again, because the leader has not confirmed it in time. */
    private boolean isSentAgain() {
        for (int i = 0; i < 31; i++) {
            path.forwarder().tick();
        }
        return path.forwarder().next().isPresent();
    }

    @Test
    void answersFromAnEarlierEpochOrToAnEarlierStartDoNotCount() {
        EpochRun epoch = second(core());
        long start = OriginNumber.of(hello(N1));
        path.propose(new byte[1], 1);
        loop.runAll();
        reads.admit();
        PendingRead<String> read = new PendingRead<>(String.class, () -> new Outcome.Decided<>(5, "served"));
        reads.add(read);
        reads.applied(5);
        lead(N2, 1);
        epoch.route(epoch.status(), false);
        epoch.received(hello(N2), 0, new RuntimeMessage.ForwardAck(start, 1, 1));
        epoch.received(hello(N2), 0, new RuntimeMessage.ReadAnswer(start, 1, true, 5));
        epoch.received(hello(N2), 1, new RuntimeMessage.ReadAnswer(start - 1, 1, true, 5));
        applier.runAll();
        assertThat(read.outcome().toCompletableFuture()).isNotDone();
        assertThat(isSentAgain()).isTrue();
        epoch.received(hello(N2), 1, new RuntimeMessage.ForwardAck(start, 1, 1));
        epoch.received(hello(N2), 1, new RuntimeMessage.ReadAnswer(start, 1, true, 5));
        applier.runAll();
        assertThat(read.outcome().toCompletableFuture()).isCompletedWithValue(new Outcome.Decided<>(5, "served"));
        assertThat(isSentAgain()).isFalse();
    }

    /** Returns the number of frames that have left since the last call. */
    private long sentFrames() {
        outbox.flush();
        long frames = transportCalls.stream().filter("send"::equals).count();
        transportCalls.clear();
        return frames;
    }

    /** Lets n1 lead, and permit a read of n2 at index 6, which is not decided. */
    private void permitUndecidedRead(RuntimeMessage ask) {
        role = Role.LEADER;
        EpochRun epoch = second(core());
        lead(N1, 1);
        epoch.received(hello(N2), 1, ask);
        epoch.requests().answer(new ReadPermit(1, 6));
        epoch.route(epoch.status(), false);
    }

    @Test
    void aLearnerGetsAnUndecidedReadIndexAtOnce() {
        permitUndecidedRead(new RuntimeMessage.ReadIndexRequest(7, 1));
        assertThat(sentFrames()).isOne();
    }

    @Test
    void aFollowerGetsAnUndecidedReadIndexAtOnce() {
        permitUndecidedRead(new RuntimeMessage.FollowerReadIndexRequest(7, 1, Ballot.of(1, 0, N1.id())));
        assertThat(sentFrames()).isOne();
    }

    private static Frame.Reader frame(long epoch) {
        Frame.Writer frame = new Frame.Writer(
                new Frame.Address(1, 0, epoch), Channel.PROTOCOL, RuntimeCodec.CODEC, new WireOutput(100));
        frame.add(new RuntimeMessage.Entering());
        ByteBuffer bytes = ByteBuffer.allocate(frame.size());
        frame.take(0, true).forEach(bytes::put);
        return new Frame.Reader(bytes.flip());
    }

    @Test
    void theCoreHearsOnlyVotersWithTheirDirectoriesAndOnlyOfItsEpoch() {
        EpochRun epoch = second(core());
        Member namesake = new Member(N2.id(), new UUID(7, 7), N2.address());
        calls.clear();
        epoch.received(hello(N2), frame(0));
        assertThat(calls).isEmpty();
        epoch.received(hello(N2), frame(1));
        assertThat(calls).containsExactly("receive");
        epoch.received(hello(N2), frame(2));
        epoch.received(hello(namesake), frame(1));
        assertThat(calls).containsOnlyOnce("receive");
    }

    /** Another leader may have replaced the commands in the meantime. */
    @Test
    void aLeaderThatIsElectedAgainTakesTheSameCommandsAgain() {
        EpochRun epoch = second(core());
        path.propose(new byte[1], 1);
        loop.runAll();
        for (long round = 1; round <= 3; round += 2) {
            lead(N1, round);
            calls.clear();
            epoch.route(epoch.status(), false);
            assertThat(calls).as("round %d", round).contains("propose");
            assertThat(isSentAgain()).isFalse();
        }
    }

    @Test
    void aLearnerFollowsOnlyALeaderOfItsEpoch() {
        ProtocolSetup setup = new ProtocolSetup(
                N1.id(),
                N1.incarnation(),
                SECOND,
                new TreeMap<>(),
                false,
                1,
                Optional.empty(),
                new Mark(5, 1),
                EntryRange.EMPTY,
                5);
        EpochRun epoch = second(new LearnerCore(setup, Optional.empty(), Donors.ALL, TransferSettings.DEFAULT));
        RuntimeMessage led = new RuntimeMessage.FetchResponse(5, Optional.of(N2.id()), 1, EntryRange.EMPTY);
        epoch.received(hello(N2), 0, led);
        assertThat(epoch.status().leader()).isEmpty();
        epoch.received(hello(N2), 1, led);
        assertThat(epoch.status().leader()).contains(N2.id());
    }

    /** Two nodes that are not members for each other would otherwise answer each other's answers without end. */
    @Test
    void aNodeThatIsNotAMemberGetsOneAnswerInEachPeriod() {
        EpochRun epoch = second(core());
        NodeId stranger = NodeId.of("n9");
        for (int period = 1; period <= 2; period++) {
            for (int i = 0; i < NonMemberReplies.PAUSE_TICKS; i++) {
                epoch.answerNonMember(stranger);
                outbox.flush();
                epoch.tick(false);
            }
            assertThat(transportCalls).filteredOn("send"::equals).hasSize(period);
        }
    }

    /** What the core did during the write would be missing in the state from which the next epoch begins. */
    @Test
    void aCoreIsNotActiveWhileTheNextEpochIsWritten() {
        EpochRun epoch = second(core());
        CurrentEpoch current = new CurrentEpoch();
        current.begin(epoch);
        current.pause();
        assertThat(current.running()).contains(epoch);
        assertThat(current.active()).isEmpty();
        current.resume();
        assertThat(current.active()).contains(epoch);
    }

    @Test
    void aLeaderSwitchesTheVersionOnlyWhenItsConfigurationIsDecided() {
        PeerReports reports = new PeerReports();
        reports.heard(
                hello(N2), new RuntimeMessage.ProgressReport(1, 5, 5, RuntimeMessage.DownloadProgress.NOTHING, 2));
        VersionSwitch versions = new VersionSwitch(N1.id(), 2, reports);
        requests.clock().applied(5, LogTime.BEGIN);
        role = Role.LEADER;
        EpochRun epoch = second(core());
        lead(N1, 1);
        epoch.route(epoch.status(), false);
        calls.clear();

        decided = 4;
        versions.tick(epoch, true);
        assertThat(calls).doesNotContain("propose");
        decided = 5;
        versions.tick(epoch, true);
        assertThat(calls).contains("propose");
    }
}

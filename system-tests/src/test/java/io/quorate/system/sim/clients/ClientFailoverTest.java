package io.quorate.system.sim.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Query;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.Session;
import io.quorate.api.StateMachine;
import io.quorate.api.Subscriber;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.session.SessionBounds;
import io.quorate.system.sim.Level;
import io.quorate.system.sim.Protocols;
import io.quorate.testkit.TestCluster;
import io.quorate.testkit.internal.life.SimDisasters;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimRecovery;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Builds the situations in which a remote client must change its node, its session or its idea of the cluster. */
@Tag("slow")
class ClientFailoverTest {
    static final class Journal {
        String text = "";
    }

    record Write(String letter) implements Command<Journal, String> {
        @Override
        public String apply(Journal journal, Context context) {
            journal.text += letter;
            return journal.text;
        }
    }

    /** A command of the second release. */
    record Repeat() implements Command<Journal, String> {
        @Override
        public String apply(Journal journal, Context context) {
            journal.text += journal.text;
            return journal.text;
        }
    }

    record Containing(String part) implements Query<Journal, Optional<String>> {
        @Override
        public Optional<String> ask(Journal journal) {
            return Optional.of(journal.text).filter(text -> text.contains(part));
        }
    }

    private static final StateMachine<Journal> FIRST =
            StateMachine.of(Journal::new).command(1, Write.class).query(2, Containing.class);
    private static final StateMachine<Journal> SECOND = FIRST.version(2).command(3, Repeat.class);
    private static final Containing ALL = new Containing("");

    private SimCluster cluster;
    private SimClient<Journal> process;
    private Client<Journal> client;

    private void start(Protocols protocol) {
        start(SimSetup.of(protocol.factory(), 1));
    }

    private void start(SimSetup setup) {
        cluster = new SimCluster(setup, Optional.of(FIRST));
        until(() -> cluster.names().stream().allMatch(this::serves));
    }

    private boolean serves(String node) {
        return cluster.replicaStatus(node).filter(ReplicaStatus::canServe).isPresent();
    }

    /** Connects a client with the newest release, which writes the letter a. */
    private void connect(List<String> seeds) {
        process = new SimClient<>(cluster, SECOND, seeds);
        client = process.client();
        assertThat(write("a")).isEqualTo("a");
    }

    private String leader() {
        return cluster.leader().orElseThrow();
    }

    private String follower() {
        return cluster.others(leader()).get(0);
    }

    private void until(BooleanSupplier done) {
        assertThat(cluster.runUntil(done, 20_000)).as(cluster::statuses).isTrue();
    }

    private <T> T await(CompletableFuture<T> future) {
        until(future::isDone);
        return future.join();
    }

    private String write(String letter) {
        return await(client.propose(new Write(letter))).orThrow();
    }

    private String text() {
        return await(client.query(ALL)).orThrow().orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos", "raft"})
    void theClientOfATestClusterSurvivesTheLossOfEachNode(String protocol) {
        TestCluster<Journal> nodes = TestCluster.of(3, FIRST, protocol, 1);
        Client<Journal> remote = nodes.client();
        CompletableFuture<String> watch = remote.watch(new Containing("!"));
        StringBuilder expected = new StringBuilder();

        for (Consumer<String> fault : List.<Consumer<String>>of(nodes::stop, nodes::isolate, nodes::restart)) {
            for (String node : List.of("n1", "n2", "n3")) {
                CompletableFuture<Outcome<String>> interrupted = remote.propose(new Write(node));
                fault.accept(node);
                assertThat(interrupted.join().orThrow())
                        .isEqualTo(expected.append(node).toString());
                nodes.heal();
                nodes.restart(node);
            }
        }

        assertThat(remote.propose(new Write("!")).join().orThrow()).isEqualTo(expected + "!");
        assertThat(watch.join()).isEqualTo(expected + "!");
    }

    /** A machine without power does not close its connections, so the client notices only the silence. */
    @ParameterizedTest
    @CsvSource({
        "OMNIPAXOS, false, false", "OMNIPAXOS, false, true", "OMNIPAXOS, true, false", "OMNIPAXOS, true, true",
        "RAFT, false, false", "RAFT, false, true", "RAFT, true, false", "RAFT, true, true"
    })
    void serviceReturnsWithinTwoSecondsAfterTheNodeIsKilled(Protocols protocol, boolean leads, boolean isSilent) {
        for (long seed = 1; seed <= Level.seeds(1, 1, 20); seed++) {
            start(SimSetup.of(protocol.factory(), seed));
            String node = leads ? leader() : follower();
            connect(List.of(node));
            cluster.runFor(1_000 + 37 * seed);
            process.stall(isSilent ? 60_000 : 0);
            cluster.crash(node);
            long killed = cluster.nowMillis();

            assertThat(write("b")).isEqualTo("ab");

            assertThat(cluster.nowMillis() - killed).as("seed %d", seed).isLessThanOrEqualTo(2_000);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aWatchLeavesANodeThatIsCutOffFromTheQuorum(Protocols protocol) {
        start(protocol);
        String node = follower();
        connect(List.of(node));
        CompletableFuture<String> watch = client.watch(new Containing("b"));
        cluster.runFor(100);
        cluster.isolate(node);
        long cut = cluster.nowMillis();
        client = new SimClient<>(cluster, FIRST, List.of(leader())).client();
        write("b");
        assertThat(watch).isNotDone();

        assertThat(await(watch)).isEqualTo("ab");

        assertThat(cluster.nowMillis() - cut).isLessThan(4_000);
        assertThat(process.node().orElseThrow()).isNotEqualTo(node);
    }

    @ParameterizedTest
    @EnumSource
    void aClientFindsTheLeaderIfNodesDoNotForward(Protocols protocol) {
        start(withoutForwarding(SimSetup.of(protocol.factory(), 1)));
        connect(List.of(follower()));
        assertThat(process.node()).contains(leader());

        cluster.crash(leader());

        assertThat(write("b")).isEqualTo("ab");
        assertThat(text()).isEqualTo("ab");
        assertThat(process.node()).contains(leader());
    }

    static SimSetup withoutForwarding(SimSetup usual) {
        ReplicaLimits limits = usual.limits();
        return new SimSetup(
                usual.factory(),
                usual.nodes(),
                usual.seed(),
                new ReplicaLimits(
                        false,
                        limits.deadlineTicks(),
                        limits.pendingBytes(),
                        limits.commandBytes(),
                        limits.messageBytes(),
                        limits.tailBytes(),
                        limits.inboxBytes(),
                        limits.waitingReads()),
                usual.snapshots(),
                usual.transfers(),
                usual.donors(),
                usual.ballast(),
                usual.recording(),
                usual.files(),
                usual.later(),
                usual.sessions(),
                usual.part());
    }

    @ParameterizedTest
    @EnumSource
    void aLateCommandIsNotAppliedAfterANewerOne(Protocols protocol) {
        start(protocol);
        connect(cluster.names());
        process.stall(12_000);
        process.cutOff(6_000);
        assertThat(await(client.propose(new Write("x")))).isInstanceOf(Outcome.Unknown.class);
        assertThat(write("b")).isEqualTo("ab");
        long decided = cluster.decided();

        until(() -> cluster.decided() > decided); // The old node has proposed the late command.

        assertThat(text()).isEqualTo("ab");
    }

    @ParameterizedTest
    @EnumSource
    void aCommandWhoseAnswerIsLostIsAppliedOnce(Protocols protocol) {
        start(protocol);
        String node = follower();
        connect(List.of(node));

        CompletableFuture<Outcome<String>> outcome = appliedWithoutAnswer(node, "b");
        cluster.crash(node);

        assertThat(await(outcome).orThrow()).isEqualTo("ab");
        assertThat(text()).isEqualTo("ab");
    }

    private CompletableFuture<Outcome<String>> appliedWithoutAnswer(String node, String letter) {
        cluster.cutOneWay(leader(), node);
        long decided = cluster.decided();
        CompletableFuture<Outcome<String>> outcome = client.propose(new Write(letter));
        until(() -> cluster.decided() > decided);
        assertThat(outcome).isNotDone();
        return outcome;
    }

    @Test
    void onlyCommandsThatSurelyWereNotAppliedMoveToANewSession() {
        start(SimSetup.of(Protocols.RAFT.factory(), 1).withSessions(new SessionBounds(1, 1 << 20)));
        String node = follower();
        connect(List.of(node));
        Client<Journal> rival = new SimClient<>(cluster, FIRST, List.of(leader())).client();
        await(rival.propose(new Write("b"))).orThrow();
        assertThat(write("c")).isEqualTo("abc");

        CompletableFuture<Outcome<String>> uncertain = appliedWithoutAnswer(node, "d");
        await(rival.propose(new Write("e"))).orThrow();
        cluster.crash(node);

        assertThat(await(uncertain)).isInstanceOf(Outcome.Unknown.class);
        assertThat(write("f")).isEqualTo("abcdef");
    }

    @Test
    void aNodeThatIsBehindShowsNoOlderStateThanTheClientHasSeen() {
        start(Protocols.RAFT);
        String first = follower();
        String behind = cluster.others(leader(), first).get(0);
        cluster.crash(behind);
        connect(List.of(first, behind));
        cluster.restart(behind);
        until(() -> serves(behind));
        cluster.runFor(1_500);
        assertThat(process.node()).contains(first);
        cluster.cutOneWay(leader(), behind);
        write("b");

        cluster.crash(first);
        until(() -> process.node().equals(Optional.of(behind)));
        CompletableFuture<Outcome<Optional<String>>> local = client.query(ALL, 0);
        CompletableFuture<String> watch = client.watch(ALL);
        cluster.runFor(50);
        cluster.heal();

        assertThat(await(local).orThrow()).contains("ab");
        assertThat(await(watch)).isEqualTo("ab");
    }

    @ParameterizedTest
    @EnumSource
    void aNewerCommandIsDroppedUntilAllNodesAreUpgraded(Protocols protocol) {
        start(protocol);
        connect(cluster.names());
        for (String node : cluster.names()) {
            String before = text();
            CompletableFuture<Outcome<String>> newer = client.propose(new Repeat());
            assertThat(write("b")).as("the next command of the pipeline").isEqualTo(before + "b");
            assertThat(await(newer)).isInstanceOf(Outcome.Dropped.class);
            cluster.crash(node);
            cluster.restart(node, SECOND);
            until(() -> serves(node));
        }
        cluster.runFor(2_000);

        assertThat(await(client.propose(new Repeat())).orThrow()).isEqualTo("abbbabbb");
    }

    @ParameterizedTest
    @EnumSource
    void aRecoveryEndsOpenCommandsSessionsAndSubscriptions(Protocols protocol) {
        start(protocol);
        String survivor = follower();
        connect(List.of(leader(), survivor));
        Session<Journal> session = await(client.session());
        List<String> events = subscribe();
        cluster.runFor(100);
        cluster.crash(survivor);
        // The recovery loses these commands, and uses their indexes again.
        for (int i = 0; i < 11; i++) {
            write("b");
        }
        until(() -> events.size() == 12);
        process.stall(100);
        CompletableFuture<Outcome<String>> open = client.propose(new Write("x"));
        CompletableFuture<Session.Answer<String>> ofSession = session.propose(new Write("y"));
        cluster.runFor(10);
        cluster.names().forEach(cluster::crash);

        SimRecovery.of(cluster, List.of(survivor));

        assertThat(await(open))
                .isInstanceOfSatisfying(
                        Outcome.Unknown.class,
                        unknown -> assertThat(unknown.reason()).contains("recovered"));
        assertThat(await(ofSession)).isInstanceOf(Session.Answer.Unanswered.class);
        assertThat(await(client.query(ALL, 0)).orThrow()).contains("a");
        until(() -> events.size() > 12);
        assertThat(write("c")).isEqualTo("ac");
        assertThat(events).hasSize(13).endsWith("behind");
    }

    @Test
    void aSubscriptionEndsAlsoIfTheNewClusterHasNoCommands() {
        start(Protocols.RAFT);
        new SimDisasters(cluster).declareLogsInMemory();
        connect(cluster.names());
        List<String> events = subscribe();
        until(() -> events.size() == 1);
        cluster.directories().loseData();
        cluster.names().forEach(cluster::crash);

        cluster.names().forEach(cluster.directories()::delete);
        cluster.names().forEach(cluster::restart);

        until(() -> events.size() == 2);
        assertThat(events).containsExactly("applied", "behind");
        assertThat(write("b")).isEqualTo("b");
    }

    private List<String> subscribe() {
        List<String> events = new ArrayList<>();
        client.subscribe(0, new Subscriber() {
            @Override
            public void applied(long index, Command<?, ?> command) {
                events.add("applied");
            }

            @Override
            public void behind(long index) {
                events.add("behind");
            }
        });
        return events;
    }
}

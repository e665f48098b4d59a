package io.quorate.system.sim.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.api.Session;
import io.quorate.system.sim.Protocols;
import io.quorate.system.sim.clients.ClientFailoverTest.Containing;
import io.quorate.system.sim.clients.ClientFailoverTest.Journal;
import io.quorate.system.sim.clients.ClientFailoverTest.Write;
import io.quorate.system.sim.clients.SimulatedService.Events;
import io.quorate.testkit.internal.life.SimDisasters;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What a remote client does when its cluster loses history, or when another cluster answers. */
@Tag("slow")
class ClientHistoryTest {
    enum Loss {
        RESTORE,
        RECOVERY,
        WIPE,
        PUT_BACK
    }

    @TempDir
    private Path directory;

    private SimulatedService service;
    private SimCluster cluster;
    private SimDisasters disasters;
    private SimClient<Journal> process;
    private Client<Journal> client;

    private void start(Protocols protocol, String... seeds) {
        start(protocol, false, seeds);
    }

    private void start(Protocols protocol, boolean isInMemory, String... seeds) {
        service = new SimulatedService(SimSetup.of(protocol.factory(), 1));
        cluster = service.cluster;
        disasters = new SimDisasters(cluster);
        if (isInMemory) {
            disasters.declareLogsInMemory();
            service.until(() -> cluster.names().stream().allMatch(service::serves));
        }
        process = service.process(seeds);
        client = process.client();
        service.write(client, "a");
        cluster.runFor(100);
    }

    /** Returns the loss of everything that follows. */
    private Runnable prepare(Loss loss) {
        Path backup = directory.resolve("backup");
        return switch (loss) {
            case RESTORE -> {
                disasters.backUp("n1", backup);
                yield () -> disasters.restore(backup, "copy");
            }
            case RECOVERY -> {
                cluster.crash("n1");
                yield () -> disasters.recover("n1");
            }
            case WIPE -> () -> disasters.wipe("sim");
            case PUT_BACK -> disasters.images();
        };
    }

    /** If the client comes late, the cluster has used all its indexes again. */
    @ParameterizedTest
    @CsvSource({
        "RESTORE, RAFT, false", "RECOVERY, OMNIPAXOS, false", "WIPE, RAFT, false", "PUT_BACK, OMNIPAXOS, false",
        "RESTORE, OMNIPAXOS, true", "RECOVERY, RAFT, true", "WIPE, OMNIPAXOS, true", "PUT_BACK, RAFT, true",
        "PUT_BACK, OMNIPAXOS, true", "PUT_BACK, RAFT, false"
    })
    void eachLossEndsSessionsAndSubscriptionsAndTheClientGoesOn(Loss loss, Protocols protocol, boolean isLate) {
        start(protocol, loss == Loss.WIPE);
        Session<Journal> session = service.await(client.session());
        Events events = new Events();
        client.subscribe(0, events);
        CompletableFuture<String> watch = client.watch(new Containing("c"));
        cluster.runFor(100);
        Runnable event = prepare(loss);
        service.write(client, "b");
        service.until(() -> events.seen.size() == 2);
        process.cutOff(isLate ? 12_000 : 0);
        cluster.runFor(100);

        event.run();
        service.until(() -> service.serves("n1"));
        for (int i = 0; isLate && i < 20; i++) {
            service.write(service.replica("n1"), "");
        }

        service.until(() -> events.seen.size() > 2);
        assertThat(events.last()).startsWith("behind: the cluster has lost history");
        assertThat(service.await(session.propose(new Write("x")))).isInstanceOf(Session.Answer.Unanswered.class);
        assertThat(service.write(client, "c")).isEqualTo(loss == Loss.WIPE ? "c" : "ac");
        assertThat(service.await(watch)).isEqualTo(loss == Loss.WIPE ? "c" : "ac");
        assertThat(client.isAlive()).isTrue();
        assertThat(events.seen).hasSize(3);
    }

    /** Both histories begin with an election on the same directory, so their leaders have the same round. */
    @ParameterizedTest
    @EnumSource
    void theImageOfAStoppedNodeIsNoticed(Protocols protocol) {
        service = new SimulatedService(SimSetup.of(protocol.factory(), 1).withNodes(1));
        cluster = service.cluster;
        cluster.crash("n1");
        Runnable putBack = new SimDisasters(cluster).images();
        cluster.restart("n1");
        process = service.process();
        service.write(process.client(), "a");
        Events events = subscribe(process.client());
        process.cutOff(8_000);

        putBack.run();
        for (int i = 0; i < 20; i++) {
            service.write(service.replica("n1"), "b");
        }

        service.until(() -> events.last().startsWith("behind"));
        assertThat(events.last()).contains("older directories");
    }

    private Events subscribe(Client<Journal> subscriber) {
        Events events = new Events();
        Outcome<Optional<String>> state = service.await(subscriber.query(SimulatedService.ALL));
        subscriber.subscribe(((Outcome.Decided<Optional<String>>) state).index(), events);
        return events;
    }

    /** A snapshot does not have the mark of its era, so the client must keep the one that it knows. */
    @ParameterizedTest
    @EnumSource
    void imagesAreNoticedAfterAVisitToANodeThatBeganWithASnapshot(Protocols protocol) {
        service = new SimulatedService(SimSetup.of(protocol.factory(), 1));
        cluster = service.cluster;
        cluster.names().forEach(cluster::crash);
        Runnable putBack = new SimDisasters(cluster).images();
        cluster.names().forEach(cluster::restart);
        service.until(() -> cluster.names().stream().allMatch(service::serves));
        String follower = cluster.others(service.leader()).get(0);
        process = service.process(follower);
        service.write(process.client(), "a");
        service.await(cluster.snapshot(follower).toCompletableFuture());
        cluster.crash(follower);
        cluster.restart(follower);
        cluster.runFor(10_000);
        service.write(process.client(), "a");
        assertThat(process.node()).contains(follower);
        Events events = subscribe(process.client());
        process.cutOff(8_000);

        putBack.run();
        service.until(() -> cluster.names().stream().allMatch(service::serves));
        for (int i = 0; i < 20; i++) {
            service.write(service.replica("n1"), "b");
        }

        service.until(() -> !events.seen.isEmpty());
        assertThat(events.seen.get(0)).contains("older directories");
    }

    @ParameterizedTest
    @EnumSource
    void aRestartOfAllNodesIsNoLoss(Protocols protocol) {
        start(protocol);
        CompletableFuture<String> watch = client.watch(new Containing("b"));
        Events events = subscribe(client);
        process.cutOff(8_000);
        cluster.names().forEach(cluster::crash);
        cluster.runFor(2_000);
        cluster.names().forEach(cluster::restart);
        service.until(() -> service.serves("n1"));

        service.write(service.replica("n1"), "b");

        assertThat(service.await(watch)).isEqualTo("ab");
        assertThat(events.last()).doesNotContain("lost history");
    }

    /** The mark of such a snapshot has round 0, but the stop-sign has the round of its leader. */
    @ParameterizedTest
    @EnumSource
    void aSnapshotThatEndsWithAStopSignIsNoLoss(Protocols protocol) {
        start(protocol, "n1");
        CompletableFuture<String> watch = client.watch(new Containing("b"));
        cluster.epochs().handOver(same -> same);
        service.until(() -> cluster.epochs().converged(cluster.names(), 1));
        Events events = subscribe(client);
        cluster.names().forEach(node -> service.await(cluster.snapshot(node).toCompletableFuture()));
        cluster.runFor(500);
        process.cutOff(8_000);
        cluster.names().forEach(cluster::crash);
        cluster.names().forEach(cluster::restart);
        service.until(() -> service.serves("n1"));

        service.write(service.replica("n1"), "b");

        assertThat(service.await(watch)).isEqualTo("ab");
        assertThat(events.last()).doesNotContain("lost history");
    }

    @Test
    void anIndexOfTheLostHistoryBeginsNoSubscription() {
        start(Protocols.RAFT);
        Runnable event = prepare(Loss.RESTORE);
        for (int i = 0; i < 20; i++) {
            service.write(client, "b");
        }
        Outcome<Optional<String>> read = service.await(client.query(SimulatedService.ALL));
        event.run();
        service.until(() -> service.serves("n1"));
        service.await(client.query(SimulatedService.ALL)).orThrow();
        Events events = new Events();

        client.subscribe(((Outcome.Decided<Optional<String>>) read).index(), events);

        service.until(() -> !events.seen.isEmpty());
        assertThat(events.last()).contains("behind", "lost history");
    }

    @ParameterizedTest
    @EnumSource(names = {"RESTORE", "WIPE"})
    void aClientFollowsOnlyAtAnAddressThatItWasGiven(Loss loss) {
        start(Protocols.RAFT, loss == Loss.WIPE, "n1");
        Runnable event = prepare(loss);
        process.cutOff(8_000);
        event.run();
        service.until(() -> cluster.names().stream().allMatch(service::serves));
        cluster.crash("n1");

        service.until(() -> !client.isAlive());
        assertThat(service.await(client.propose(new Write("x"))).toString()).contains("address that it was given");

        cluster.restart("n1");
        service.until(client::isAlive);
        assertThat(service.write(client, "c")).doesNotContain("x");
    }

    @Test
    void aClientNeverUsesAnUnrelatedClusterAtItsAddress() {
        start(Protocols.RAFT);

        disasters.wipe("other");

        service.until(() -> !client.isAlive() && service.serves("n1"));
        assertThat(service.await(client.propose(new Write("x")))).isInstanceOf(Outcome.Dropped.class);
        assertThat(client.health().detail()).contains("belongs to cluster other, not to sim", "create a new client");
        assertThat(service.write(service.process().client(), "c")).isEqualTo("c");
    }

    @ParameterizedTest
    @EnumSource
    void aClientWritesNothingToAnUnrelatedClusterWithItsNameAndResumesWhenItsOwnReturns(Protocols protocol) {
        start(protocol);
        cluster.names().forEach(cluster::crash);
        Runnable ownReturns = disasters.images();

        disasters.wipe("sim");

        service.until(() -> service.serves("n1"));
        cluster.runFor(10_000);
        assertThat(service.await(client.propose(new Write("x")))).isInstanceOf(Outcome.Dropped.class);
        assertThat(client.isAlive()).isFalse();
        assertThat(client.health().detail()).contains("not to the one that the client has used", "create a new client");
        assertThat(service.write(service.replica("n1"), "u")).isEqualTo("u");

        ownReturns.run();
        service.until(client::isAlive);
        assertThat(service.write(client, "b")).isEqualTo("ab");
    }

    @Test
    void aClientFollowsASecondRestoreUnderTheSameName() {
        start(Protocols.RAFT);
        disasters.backUp("n1", directory.resolve("older"));
        service.write(client, "b");
        prepare(Loss.RESTORE).run();
        service.until(() -> service.serves("n1"));
        cluster.runFor(5_000);
        assertThat(service.write(client, "c")).isEqualTo("abc");

        disasters.restore(directory.resolve("older"), "copy");
        cluster.runFor(10_000);

        assertThat(service.write(client, "d")).isEqualTo("ad");
    }

    @Test
    void aClientFollowsTheRecoveryOfARestoredClusterButNoSecondRestoreOfItsOriginal() {
        start(Protocols.OMNIPAXOS);
        process.cutOff(25_000);
        prepare(Loss.RESTORE).run();
        service.until(() -> service.serves("n1"));
        Client<Journal> later = service.process().client();
        service.write(later, "b");

        disasters.restore(directory.resolve("backup"), "second");
        service.until(() -> service.serves("n1"));
        assertThat(service.await(later.propose(new Write("x")))).isInstanceOf(Outcome.Dropped.class);
        assertThat(service.write(service.replica("n1"), "c")).isEqualTo("ac");
        cluster.runFor(100);
        disasters.recover("n1");
        cluster.runFor(25_000);

        assertThat(service.write(client, "d")).isEqualTo("acd");
    }

    @Test
    void aClientThatHasMissedARestoredClusterDoesNotFollowItsSuccessor() {
        start(Protocols.RAFT);
        process.cutOff(25_000);
        prepare(Loss.RESTORE).run();
        service.until(() -> service.serves("n1"));
        disasters.backUp("n1", directory.resolve("second"));
        disasters.restore(directory.resolve("second"), "second");
        cluster.runFor(40_000);

        assertThat(service.await(client.propose(new Write("x")))).isInstanceOf(Outcome.Dropped.class);
        assertThat(client.health().detail()).contains("belongs to cluster second, not to sim", "create a new client");
        assertThat(service.write(service.process().client(), "b")).isEqualTo("ab");
    }

    /** The first answer fixes the cluster, also without a quorum. Later, the address of a member means another cluster. */
    @Test
    void aClientThatHasNeverBeenServedEntersNoOtherClusterOfTheSameName() {
        start(Protocols.RAFT, true);
        cluster.crash("n2");
        cluster.crash("n3");
        service.until(() -> !service.serves("n1"));
        SimClient<Journal> waiting = service.process("n1");
        cluster.runFor(500);
        waiting.cutOff(8_000);
        disasters.wipe("sim");
        service.until(() -> cluster.names().stream().allMatch(service::serves));
        cluster.crash("n1");
        cluster.runFor(8_000);

        assertThat(service.await(waiting.client().propose(new Write("x")))).isInstanceOf(Outcome.Dropped.class);
    }
}

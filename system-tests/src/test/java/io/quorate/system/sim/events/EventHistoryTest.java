package io.quorate.system.sim.events;

import static io.quorate.system.sim.events.Book.end;
import static io.quorate.system.sim.events.Book.lost;
import static io.quorate.system.sim.events.Book.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Event;
import io.quorate.api.EventsLostException;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.StateMachine;
import io.quorate.system.sim.Protocols;
import io.quorate.system.sim.events.Book.Fail;
import io.quorate.system.sim.events.Book.Place;
import io.quorate.system.sim.events.Book.Trade;
import io.quorate.testkit.internal.life.SimDisasters;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster that has lost history never reuses a position. */
class EventHistoryTest {
    enum Loss {
        RESTORE,
        RECOVERY,
        WIPE,
        PUT_BACK
    }

    @TempDir
    private Path directory;

    private SimCluster cluster;

    @ParameterizedTest
    @CsvSource({
        "RESTORE, RAFT, false, false", "RESTORE, OMNIPAXOS, true, true", "RECOVERY, OMNIPAXOS, true, false",
        "RECOVERY, RAFT, false, false", "WIPE, RAFT, true, false", "PUT_BACK, OMNIPAXOS, false, true"
    })
    void aLostPositionLeadsBackToTheLastCommonEvent(
            Loss loss, Protocols protocol, boolean isRemote, boolean dateStandsStill) {
        cluster = new SimCluster(SimSetup.of(protocol.factory(), 1), Optional.of(Book.MACHINE));
        SimDisasters disasters = new SimDisasters(cluster);
        if (loss == Loss.WIPE) {
            disasters.declareLogsInMemory();
        }
        until(() -> cluster.names().stream().allMatch(this::serves));
        Client<Book> remote = new SimClient<>(cluster, Book.MACHINE, cluster.names()).client();
        if (dateStandsStill) {
            setCalendars(3_600_000);
        }
        place("n1", 2);
        setCalendars(0);
        long common =
                loss == Loss.WIPE ? 0 : end(done(remote.events(Trade.class, 0)).join());
        Runnable disaster = prepare(disasters, loss);
        place("n2", 3);
        long position = end(done(member("n2").events(Trade.class, common)).join());

        disaster.run();
        until(() -> serves("n1"));
        Client<Book> client = isRemote ? remote : member("n1");
        if (loss != Loss.PUT_BACK) { // No epoch marks the return to older images, so only the first stamp shows the
            // last common event.
            assertThat(lost(done(client.events(Trade.class, position))).oldest())
                    .isEqualTo(common);
        }
        place("n1", 10);

        assertThat(lost(done(client.events(Trade.class, position))).oldest()).isEqualTo(common);
        List<Event<Trade>> later = done(client.events(Trade.class, common)).join();
        assertThat(numbers(later)).hasSize(10).startsWith(loss == Loss.WIPE ? 1L : 3L);
        assertThat(later.get(0).position()).isGreaterThan(position);
    }

    /** Both leaders skip from the same position, and their order is unknown. */
    @Test
    void aLostLeaderAndItsSuccessorUseDifferentPositionsAtTheSameDate() {
        cluster = new SimCluster(SimSetup.of(Protocols.RAFT.factory(), 1), Optional.of(Book.MACHINE));
        until(() -> cluster.names().stream().allMatch(this::serves));
        setCalendars(3_600_000);
        place("n1", 2);
        setCalendars(0);
        long common = end(done(member("n1").events(Trade.class, 0)).join());
        Runnable disaster = prepare(new SimDisasters(cluster), Loss.RECOVERY);
        place("n2", 3);
        long position = end(done(member("n2").events(Trade.class, common)).join());

        disaster.run();
        until(() -> serves("n1"));
        place("n1", 10);

        assertThat(lost(done(member("n1").events(Trade.class, position))).oldest())
                .isLessThanOrEqualTo(common);
    }

    /** The recovery keeps the undecided commands of a leader that was cut off. No consumer has seen their events. */
    @Test
    void aConsumerReturnsToItsOwnLastEventBecauseARecoveryCanAddEarlierOnes() {
        cluster = new SimCluster(SimSetup.of(Protocols.RAFT.factory(), 1), Optional.of(Book.MACHINE));
        until(() -> cluster.names().stream().allMatch(this::serves));
        String survivor = cluster.leader().orElseThrow();
        String other = survivor.equals("n1") ? "n2" : "n1";
        place(survivor, 2);
        long common = end(done(member(other).events(Trade.class, 0)).join());
        cluster.isolate(survivor);
        done(member(survivor).propose(new Place(1)));
        until(() -> serves(other));
        place(other, 5);
        long position = end(done(member(other).events(Trade.class, common)).join());

        new SimDisasters(cluster).recover(survivor);
        until(() -> serves(survivor));

        EventsLostException loss = lost(done(member(survivor).events(Trade.class, position)));
        List<Event<Trade>> unseen =
                done(member(survivor).events(Trade.class, common)).join();
        assertThat(numbers(unseen)).containsExactly(3L);
        assertThat(loss.oldest()).isEqualTo(end(unseen));
        assertThat(loss).hasMessageContaining("continue from the last one that remains");
    }

    @ParameterizedTest
    @CsvSource({"RAFT, false", "OMNIPAXOS, true"})
    void aCommandThatThrowsEmitsNothing(Protocols protocol, boolean isRemote) {
        cluster = new SimCluster(SimSetup.of(protocol.factory(), 1), Optional.of(Book.MACHINE));
        until(() -> cluster.names().stream().allMatch(this::serves));
        Client<Book> client =
                isRemote ? new SimClient<>(cluster, Book.MACHINE, cluster.names()).client() : member("n1");
        cluster.world.expectsExceptions = true;
        CompletableFuture<?> waiting = client.events(Trade.class, 0);
        cluster.runFor(500);

        CompletableFuture<?> failed = member("n1").propose(new Fail(false));
        CompletableFuture<?> later = client.events(Trade.class, 0);
        cluster.runFor(2_000);

        assertThat(failed).isCompletedExceptionally();
        assertThat(List.of(waiting, later)).noneMatch(CompletableFuture::isDone);
    }

    @ParameterizedTest
    @CsvSource({"RAFT, false", "OMNIPAXOS, true"})
    void aCommandThatStopsTheReplicasEmitsNothing(Protocols protocol, boolean isRemote) {
        StateMachine<Book> machine = Book.MACHINE.command(99, FillHeap.class);
        cluster = new SimCluster(SimSetup.of(protocol.factory(), 1), Optional.of(machine));
        until(() -> cluster.names().stream().allMatch(this::serves));
        Replica<Book> member = cluster.replica("n1").orElseThrow().part(machine);
        Client<Book> client = isRemote ? new SimClient<>(cluster, machine, cluster.names()).client() : member;
        cluster.world.expectsDegraded = true;
        CompletableFuture<?> waiting = client.events(Trade.class, 0);
        cluster.runFor(500);

        done(member.propose(new FillHeap()));
        CompletableFuture<?> later = client.events(Trade.class, 0);
        cluster.runFor(2_000);

        assertThat(serves("n1")).isFalse();
        assertThat(List.of(waiting, later))
                .allMatch(events -> isRemote ? !events.isDone() : events.isCompletedExceptionally());
    }

    record FillHeap() implements Command<Book, Void> {
        @Override
        public Void apply(Book book, Context context) {
            context.emit(new Trade(-1));
            throw new OutOfMemoryError("Java heap space");
        }
    }

    /** Returns the loss of everything that follows. */
    private Runnable prepare(SimDisasters disasters, Loss loss) {
        Path backup = directory.resolve("backup");
        return switch (loss) {
            case RESTORE -> {
                disasters.backUp("n1", backup);
                yield () -> disasters.restore(backup, "copy");
            }
            case RECOVERY -> {
                cluster.crash("n1");
                until(() ->
                        cluster.leader().filter(leader -> !leader.equals("n1")).isPresent());
                yield () -> disasters.recover("n1");
            }
            case WIPE -> () -> disasters.wipe("sim");
            case PUT_BACK -> disasters.images();
        };
    }

    private void setCalendars(long millisAhead) {
        cluster.names().forEach(node -> cluster.time().setCalendar(node, millisAhead));
        cluster.runFor(3_000);
    }

    private void place(String node, int trades) {
        done(member(node).propose(new Place(trades))).join().orThrow();
        cluster.runFor(100);
    }

    private Client<Book> member(String node) {
        return cluster.replica(node).orElseThrow().part(Book.MACHINE);
    }

    private boolean serves(String node) {
        return cluster.replicaStatus(node).filter(ReplicaStatus::canServe).isPresent();
    }

    private void until(BooleanSupplier condition) {
        assertThat(cluster.runUntil(condition, 30_000)).as(cluster::statuses).isTrue();
    }

    private <T> CompletableFuture<T> done(CompletableFuture<T> future) {
        until(future::isDone);
        return future;
    }
}

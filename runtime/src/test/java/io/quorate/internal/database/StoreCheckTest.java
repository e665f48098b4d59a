package io.quorate.internal.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Configuration;
import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import io.quorate.api.StartException;
import io.quorate.api.StateMachine;
import io.quorate.internal.data.Identity;
import io.quorate.internal.format.Application;
import io.quorate.internal.join.Lineage;
import io.quorate.internal.setup.RecoveredState;
import io.quorate.internal.snapshot.StartSnapshot;
import io.quorate.internal.state.PositionStore;
import io.quorate.internal.state.StoredNode;
import io.quorate.spi.EntryRange;
import io.quorate.spi.Hello;
import io.quorate.spi.Mark;
import io.quorate.spi.Recovery;
import io.quorate.spi.Snapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Starts with a database that ends at entry 10, and with logs that fit it or do not. */
class StoreCheckTest {
    private static final String CLUSTER = "orders";

    private final PositionStore store = new PositionStore();
    private Optional<Configuration> genesis = Optional.of(StoredNode.GENESIS);
    private Optional<Snapshot> snapshot = Optional.empty();
    private long round = StoredNode.ROUND;

    @BeforeEach
    void commit() throws IOException {
        StoredNode node = new StoredNode(store, Lineage.fingerprint(CLUSTER, StoredNode.GENESIS), 100);
        for (int i = 0; i < 10; i++) {
            node.apply(new StoredNode.Schedule(10)).committer.commit();
        }
    }

    private StoreCheck open(long base, long last) {
        EntryRange log =
                EntryRange.of(base + 1, List.of(new EntryRange.Run(round, EntryKind.COMMAND, (int) (last - base))));
        Identity identity = new Identity(
                CLUSTER, NodeId.of("n1"), new UUID(0, 1), new Hello.Start(1, 1, 0), "toy", genesis, Optional.empty());
        RecoveredState recovered = new RecoveredState(
                identity,
                Optional.empty(),
                new Recovery(base == 0 ? Mark.NONE : new Mark(base, round), log, Map.of()),
                new TreeMap<>(),
                new StartSnapshot(snapshot.stream().toList(), snapshot, List.of(), 0),
                0);
        StateMachine<Object> machine =
                StateMachine.<Object>stored(directory -> store.reopened()).command(1, StoredNode.Schedule.class);
        return StoreCheck.open(new Application<>(machine).stored().orElseThrow(), Path.of("unused"), recovered, false);
    }

    private void assertRefused(long base, long last, String... texts) {
        assertThatThrownBy(() -> open(base, last))
                .isInstanceOf(StartException.class)
                .hasMessageContainingAll(texts);
    }

    @Test
    void aDatabaseWithinTheLogContinues() {
        for (StoreCheck found : List.of(open(0, 10), open(10, 20))) {
            assertThat(found.resumes()).isTrue();
            assertThat(found.recovered().snapshots().committed()).isEqualTo(10);
        }
    }

    @Test
    void aDatabaseBeyondTheLogIsRefused() {
        assertRefused(0, 9, "too new", "entry 10");
    }

    @Test
    void aDatabaseWithAnotherLastEntryIsRefused() {
        round++;
        assertRefused(0, 20, "another entry 10");
    }

    @Test
    void aDatabaseBeforeTheLogNeedsASnapshot() {
        assertRefused(11, 20, "too old", "--replace");
        snapshot = Optional.of(new Snapshot(new Mark(15, round), 100, 0));
        assertThat(open(11, 20).resumes()).isFalse();
    }

    @Test
    void aMissingDatabaseNeedsTheWholeLog() {
        store.position = Optional.empty();
        assertThat(open(0, 20).resumes()).isFalse();
        assertRefused(1, 20, "missing or empty");
    }

    @Test
    void aRecoveryKeepsOnlyADatabaseFromBeforeTheLostEntries() {
        genesis = Optional.of(Lineage.recovered(StoredNode.GENESIS, 11, new UUID(1, 1)));
        assertThat(open(0, 20).resumes()).isTrue();
        genesis = Optional.of(Lineage.recovered(StoredNode.GENESIS, 10, new UUID(1, 1)));
        assertRefused(0, 20, "another cluster");
    }

    @Test
    void aDatabaseWithANewLogIsRefused() {
        genesis = Optional.empty();
        assertRefused(0, 20, "the log is new");
    }

    @Test
    void eachDamagedMissingOrMisplacedPieceIsRefused() {
        TreeMap<Long, byte[]> whole = store.committed;
        assertThat(whole).hasSizeGreaterThan(3);
        whole.forEach((number, piece) -> {
            store.committed = new TreeMap<>(whole);
            store.committed.remove(number);
            assertRefused(0, 20, "piece " + number + " is missing", "--replace");
            store.committed.put(number, whole.get(number.equals(whole.firstKey()) ? whole.lastKey() : number - 1));
            assertRefused(0, 20, "checksum of its piece " + number);
            store.committed.put(number, piece.clone());
            store.committed.get(number)[0]++;
            assertRefused(0, 20, "checksum of its piece " + number);
        });
    }

    @Test
    void aStoreThatHidesItsPiecesIsRefused() {
        store.offersPieces = false;
        assertRefused(0, 20, "offers none");
    }
}

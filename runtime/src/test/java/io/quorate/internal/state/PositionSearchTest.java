package io.quorate.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.internal.data.LeaderRound;
import io.quorate.internal.data.LeaderTime;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.data.TimeStamp;
import io.quorate.internal.session.SessionBounds;
import io.quorate.internal.session.SessionEntry;
import io.quorate.internal.state.StoredNode.Cancel;
import io.quorate.internal.state.StoredNode.Note;
import io.quorate.internal.state.StoredNode.Schedule;
import io.quorate.spi.Ballot;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.support.Randomness;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Applies a random log to two nodes. One never commits. The other commits, lacks heap, closes and crashes at random, and
 * must always continue with the same sessions, timers and parts.
 */
@Tag("slow")
class PositionSearchTest {
    private static final int ENTRIES = 400;

    private final List<EntryBlock> log = new ArrayList<>();
    /** The last sequence that each session has used. */
    private final TreeMap<Long, Long> sessions = new TreeMap<>();

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 40);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aRestartContinuesWithTheSameState(long seed) throws IOException {
        Randomness random = Randomness.of(seed, "position");
        int pieceBytes = 1 << (int) random.between(4, 9);
        PositionStore store = new PositionStore();
        StoredNode model = new StoredNode(new PositionStore(), 1, pieceBytes);
        StoredNode node = new StoredNode(store, 1, pieceBytes);
        int restartsWithChanges = 0;
        while (log.size() < ENTRIES) {
            EntryBlock next = entry(random, model);
            log.add(next);
            model.applier.apply(next);
            node.applier.apply(next);
            if (random.chance(0.3)) {
                store.putsUntilShortHeap = random.chance(0.1) ? (int) random.below(3) : -1;
                node.committer.commit();
            } else if (random.chance(0.15)) {
                if (random.chance(0.2)) {
                    node.committer.commitWithoutChanges();
                }
                restartsWithChanges += hasChanges(store) ? 1 : 0;
                node = new StoredNode(store, 1, pieceBytes);
                log.subList((int) node.applier.state().applied(), log.size()).forEach(node.applier::apply);
                assertThat(node.state()).as("the state at %d", log.size()).isEqualTo(model.state());
            }
        }
        assertThat(restartsWithChanges).isPositive();
    }

    private static boolean hasChanges(PositionStore store) throws IOException {
        return StorePosition.of(store)
                .flatMap(StorePosition::range)
                .filter(range -> range.end() > range.changes())
                .isPresent();
    }

    private EntryBlock entry(Randomness random, StoredNode model) {
        long timers = model.applier.state().timers().next();
        Command<?, ?> command = random.any(List.<Command<?, ?>>of(
                new Schedule((int) random.below(4)), new Cancel(random.below(timers)), new Note((int)
                        random.below(3))));
        long kind = random.below(10);
        if (kind < 2) {
            return model.entry(command);
        } else if (kind < 3) {
            LeaderRound round = new LeaderRound(0, Ballot.of(1, 0, StoredNode.ORIGIN.node()));
            return StoredNode.ofLeader(
                    SystemEntry.stamp(new TimeStamp(round, LeaderTime.NONE, log.size(), 3L * log.size()).encode()));
        } else if (kind < 5) {
            return StoredNode.ofLeader(SystemEntry.due(Math.max(1, timers - random.below(8))));
        } else if (kind < 6 || sessions.isEmpty()) {
            sessions.put(log.size() + 1L, 0L);
            return model.ofSession(
                    SessionEntry.opening(new SessionBounds((int) random.between(4, 9), random.between(1_000, 3_000))));
        }
        return model.ofSession(ofSession(random, model.application.commands().encode(command)));
    }

    /** Returns the next command of a recent session, or a repetition of its last one. */
    private byte[] ofSession(Randomness random, byte[] command) {
        long session = random.any(sessions.descendingKeySet().stream().limit(8).toList());
        long sequence = Math.max(1, sessions.get(session) + (random.chance(0.8) ? 1 : 0));
        sessions.put(session, sequence);
        return SessionEntry.command(session, sequence, random.below(sequence), command);
    }
}

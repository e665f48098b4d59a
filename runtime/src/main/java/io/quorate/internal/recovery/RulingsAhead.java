package io.quorate.internal.recovery;

import io.quorate.internal.data.Rulings;
import io.quorate.internal.data.SystemEntry;
import io.quorate.spi.LogStorage;
import io.quorate.spi.Recovery;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/**
 * Finds the verdicts, refusals and drops for a reader that walks through a log. A first pass measures how far they lie behind their
 * entries, so that only those within this distance are kept in memory. Not thread-safe.
 */
final class RulingsAhead {
    private final EntryCursor ahead;
    private final TreeMap<Long, SystemEntry.Verdict> verdicts = new TreeMap<>();
    private final List<SystemEntry.Refusal> refusals = new ArrayList<>();
    private final TreeSet<Long> dropped = new TreeSet<>();
    private long distance;

    RulingsAhead(LogStorage storage, Recovery recovery, LongConsumer progress) throws IOException {
        ahead = new EntryCursor(storage, recovery);
        EntryCursor all = new EntryCursor(storage, recovery);
        while (all.next()) {
            progress.accept(all.index());
            SystemEntry entry = all.ofLeader().orElse(null);
            if (entry instanceof SystemEntry.Verdict verdict
                    && verdict.failure().isPresent()) {
                distance = Math.max(distance, all.index() - verdict.index());
            } else if (entry instanceof SystemEntry.Refusal refusal) {
                distance = Math.max(distance, all.index() - refusal.first());
            } else if (entry instanceof SystemEntry.Drop drop) {
                distance = Math.max(distance, all.index() - drop.first());
            }
        }
    }

    /** Returns rulings that include those on an entry. Call it for each index in turn: it changes the previous result. */
    Rulings on(long index) throws IOException {
        while (distance > 0 && ahead.index() < index + distance && ahead.next()) {
            SystemEntry entry = ahead.ofLeader().orElse(null);
            if (entry instanceof SystemEntry.Verdict verdict) {
                verdicts.putIfAbsent(verdict.index(), verdict);
            } else if (entry instanceof SystemEntry.Refusal refusal) {
                refusals.add(refusal);
            } else if (entry instanceof SystemEntry.Drop drop) {
                dropped.addAll(drop.indexes());
            }
        }
        verdicts.headMap(index).clear();
        refusals.removeIf(refusal -> refusal.last() < index);
        dropped.headSet(index).clear();
        return new Rulings(verdicts, refusals, dropped);
    }
}

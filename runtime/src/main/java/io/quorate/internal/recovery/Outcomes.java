package io.quorate.internal.recovery;

import io.quorate.api.EntryKind;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.data.SystemEntry.Drop;
import io.quorate.internal.data.SystemEntry.Refusal;
import io.quorate.internal.data.SystemEntry.Verdict;
import io.quorate.internal.data.Trust;
import io.quorate.internal.setup.RememberedTypes;
import io.quorate.internal.state.SnapshotHead;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Mark;
import io.quorate.spi.Origin;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** What the verdicts in a log say about the entries after a backup. The package {@code verdict} explains their rules. */
final class Outcomes {
    private final SourceLog source;
    private final SnapshotHead backup;

    /** The version of each switch, and whether its first verdict is a failure, by the index of the switch. */
    private final NavigableMap<Long, Integer> switches = new TreeMap<>();

    private final Map<Long, Boolean> hasFailed = new TreeMap<>();

    /** What holds for the commands after each index at which that changes. */
    private final NavigableMap<Long, Trust> trusts = new TreeMap<>();

    /** The index of the marker; the highest number if there is none. */
    private long marker;

    private long judged;
    private long settled;

    Outcomes(SourceLog source, SnapshotHead backup) throws IOException {
        this.source = source;
        this.backup = backup;
        long begin = backup.mark().index();
        marker = backup.failures().marker() > 0 ? backup.failures().marker() : Long.MAX_VALUE;
        backup.failures().trust().ifPresent(trust -> trusts.put(begin, trust));
        judged = begin;
        settled = source.decided;
        source.entries("reading", begin, source.log.last(), this::note);
        excludeOpenEntries();
        settled = Math.max(begin, settled);
    }

    private void note(long index, EntryBlock entry) {
        SystemEntry own = SourceLog.ofLeader(entry).orElse(null);
        if (own instanceof SystemEntry.Marker) {
            marker = Math.min(marker, index);
        } else if (own instanceof Trust trust) {
            trusts.put(index, trust);
            marker = trust.isMarker() ? Math.min(marker, index) : marker;
        } else if (own instanceof SystemEntry.Switch next) {
            switches.put(index, next.version());
        } else if (own instanceof Verdict verdict) {
            if (index <= source.decided) {
                noteDecided(verdict);
            } else if (trusts.isEmpty() || verdict.failure().isPresent()) {
                // Before the marker, nothing else shows that an entry waits for a verdict. After a trust entry, a
                // success may follow long after the answers to its command and to later ones.
                settled = Math.min(settled, verdict.index() - 1);
            }
        }
    }

    private void noteDecided(Verdict verdict) {
        judged = Math.max(judged, verdict.index());
        if (switches.containsKey(verdict.index())) {
            hasFailed.putIfAbsent(verdict.index(), verdict.failure().isPresent());
        } else if (verdict.failure().isPresent()
                && verdict.index() > backup.mark().index()) {
            trustAt(verdict.index()).ifPresent(trust -> trusts.put(verdict.index(), trust.withoutProcesses()));
        }
    }

    private Optional<Trust> trustAt(long index) {
        return Optional.ofNullable(trusts.lowerEntry(index)).map(Map.Entry::getValue);
    }

    /** A command that a trusted process may have acknowledged is not open, although it has no verdict yet. */
    private void excludeOpenEntries() throws IOException {
        long after = Math.max(judged, marker);
        boolean failsAlone =
                RememberedTypes.read(source.storage).failsAloneFrom().orElse(Integer.MAX_VALUE) <= versionAt(after);
        source.entries("reading", after, settled, (index, entry) -> {
            boolean judgesCommands = trustAt(index)
                    .map(trust ->
                            trust.rule() != Trust.Rule.STOP && trust.processes().isEmpty())
                    .orElse(failsAlone);
            if (switches.containsKey(index) || (judgesCommands && isCommandOrTimer(entry))) {
                settled = Math.min(settled, index - 1);
            }
        });
    }

    private static boolean isCommandOrTimer(EntryBlock entry) {
        if (entry.kind(0) != EntryKind.COMMAND) {
            return false;
        }
        byte kind = SystemEntry.kindOf(entry.payload(0));
        return entry.sequence(0) == SystemEntry.OF_LEADER
                ? kind == SystemEntry.TIMER
                : !entry.isOfSession(0) || kind != SystemEntry.CHECK;
    }

    /** Returns the index up to which all entries are decided, and so are the verdicts that they need. */
    long settled() {
        return settled;
    }

    /** Returns the version of the application that is in force after an entry. */
    int versionAt(long index) {
        int version = backup.version();
        int failed = backup.failures().version();
        for (Map.Entry<Long, Integer> next : switches.headMap(index, true).entrySet()) {
            if (hasFailed.getOrDefault(next.getKey(), false)) {
                failed = next.getValue();
            } else if (next.getValue() > failed) {
                version = Math.max(version, next.getValue());
            }
        }
        return version;
    }

    /**
     * Returns the entries that must follow a log that is cut, so that each entry keeps its outcome. They say nothing about
     * later indexes, which the copy uses again.
     */
    EntryBlock closing(Mark cut) throws IOException {
        List<byte[]> rulings = new ArrayList<>();
        source.entries("reading", cut.index(), source.decided, (index, entry) -> {
            SystemEntry own = SourceLog.ofLeader(entry).orElse(null);
            if (own instanceof Verdict verdict && verdict.index() <= cut.index()) {
                rulings.add(verdict.encode());
            } else if (own instanceof Refusal refusal && refusal.first() <= cut.index()) {
                rulings.add(
                        new Refusal(refusal.first(), Math.min(refusal.last(), cut.index()), refusal.caller()).encode());
            } else if (own instanceof Drop drop && drop.first() <= cut.index()) {
                rulings.add(drop.upTo(cut.index()).encode());
            }
        });
        if (marker < cut.index()) {
            // Only the first verdict on an entry counts, so this one overrules no failure. The copy tries the
            // later commands of trusted processes itself, because the last one may have thrown.
            boolean wereTrusted = trustAt(cut.index()).isPresent();
            rulings.add(Verdict.applied(wereTrusted ? Math.min(judged, cut.index()) : cut.index())
                    .encode());
        }
        EntryBlock.Builder entries = new EntryBlock.Builder();
        Origin origin = new Origin(source.found.identity().node(), 1);
        rulings.forEach(ruling -> entries.addOfSession(origin, SystemEntry.OF_LEADER, ruling));
        EntryBlock block = entries.build();
        block.stamp(cut.round());
        return block;
    }
}

package io.quorate.internal.verdict.legacy;

import io.quorate.api.Member;
import io.quorate.internal.data.OriginNumber;
import io.quorate.internal.wire.RuntimeMessage.OfVerdict;
import io.quorate.internal.wire.RuntimeMessage.Stopped;
import io.quorate.internal.wire.RuntimeMessage.Threw;
import io.quorate.internal.wire.RuntimeMessage.Waived;
import io.quorate.spi.Origin;
import io.quorate.spi.support.Ticks;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Keeps the reports of all origins, and tells if they allow the verdict <em>failed</em>. Every replica has one, so a new
 * leader also knows what an origin has said before it ended. Owned by the loop.
 */
final class Jury {
    /** The time for which a verdict waits for members that are not needed, so that they do not apply the entry too late. */
    static final int PATIENCE_TICKS = Ticks.ofMillis(2_000);

    /** A process that runs repeats its report within this time. */
    static final int FRESH_TICKS = Ticks.ofMillis(1_200);

    private static final int MOST_ORIGINS = 256;

    /** The origin that was heard last comes last. */
    private final Map<Origin, Report> reports = new LinkedHashMap<>();

    /** The processes for which the verdict on an entry has waited in vain. They delay no further one until they are there. */
    private final Map<Origin, Long> slow = new HashMap<>();

    /** The last entry for which an operator has waived the report of each origin. */
    private final Map<Origin, Long> waived = new LinkedHashMap<>();

    private long now;

    /**
     * What an origin has said.
     *
     * @param threwAt the last entry that has thrown there; 0 if there is none
     * @param answered the last entry whose result it has given; the highest number while it may give more
     */
    private record Report(long threwAt, long answered, long heardAt) {
        static final Report NONE = new Report(0, Long.MAX_VALUE, 0);

        /** True if the origin has acknowledged neither this entry nor a later one, and will not before a verdict. */
        boolean clears(long index) {
            return threwAt == index || answered < index;
        }
    }

    void tick() {
        now++;
    }

    void heard(Origin from, OfVerdict message) {
        if (message instanceof Waived waiver) {
            waived.merge(waiver.origin(), waiver.upTo(), Math::max);
            waived.keySet().removeIf(origin -> waived.size() > MOST_ORIGINS);
            return;
        }
        Report before = reports.getOrDefault(from, Report.NONE);
        reports.remove(from);
        if (message instanceof Threw threw) {
            reports.put(from, new Report(Math.max(before.threwAt, threw.index()), before.answered, now));
        } else {
            reports.put(from, new Report(before.threwAt, ((Stopped) message).answered(), now));
        }
        if (reports.size() > MOST_ORIGINS) {
            reports.remove(reports.keySet().iterator().next());
        }
    }

    /** Returns the entries at which running replicas wait. */
    List<Long> awaited() {
        return reports.values().stream()
                .filter(report -> isFresh(report) && report.threwAt > 0 && report.answered == Long.MAX_VALUE)
                .map(Report::threwAt)
                .distinct()
                .toList();
    }

    private boolean isFresh(Report report) {
        return now - report.heardAt < FRESH_TICKS;
    }

    /** Returns the origins that may have acknowledged an entry or a later one. */
    List<Origin> missing(long index, Set<Origin> origins) {
        return origins.stream()
                .filter(origin -> !reports.getOrDefault(origin, Report.NONE).clears(index))
                .toList();
    }

    /** Forgets the waivers for processes that run after all. They will report, or apply the entry. */
    void running(Set<Origin> processes) {
        waived.keySet().removeAll(processes);
    }

    /**
     * True if the verdict <em>failed</em> is safe. Voters that have stopped cannot try the entry, so the majority is one of the
     * others.
     *
     * @param origins those from this entry to the end of the log
     * @param present returns the process of a voter, if one is heard
     */
    boolean hasFailed(
            long index, Set<Origin> origins, List<Member> voters, Function<Member, Optional<Origin>> present) {
        long threw = voters.stream().filter(voter -> hasThrown(voter, index)).count();
        long mayTry = voters.stream()
                .filter(voter -> !hasThrown(voter, index) && !hasStopped(voter, present.apply(voter)))
                .count();
        return threw > mayTry
                && missing(index, origins).stream().allMatch(origin -> index <= waived.getOrDefault(origin, 0L));
    }

    /**
     * True if a safe verdict should still wait for some of the members that run.
     *
     * @param running their processes, with the last entry that each has applied
     * @param waited the time since this replica has thrown
     */
    boolean awaits(long index, Map<Origin, Long> running, long waited) {
        slow.entrySet().removeIf(one -> running.getOrDefault(one.getKey(), Long.MAX_VALUE) >= one.getValue());
        List<Origin> silent = missing(index, running.keySet()).stream()
                .filter(origin -> !slow.containsKey(origin) && !hasStopped(origin))
                .toList();
        if (waited >= PATIENCE_TICKS) {
            silent.forEach(origin -> slow.put(origin, index));
        }
        return !silent.isEmpty() && waited < PATIENCE_TICKS;
    }

    private boolean hasThrown(Member member, long index) {
        return reportsOf(member).anyMatch(report -> report.threwAt == index);
    }

    private boolean hasStopped(Origin origin) {
        return reports.getOrDefault(origin, Report.NONE).answered < Long.MAX_VALUE;
    }

    /** If no process of the member is heard, its last report counts. */
    private boolean hasStopped(Member member, Optional<Origin> present) {
        return present.map(this::hasStopped)
                .orElseGet(() ->
                        reportsOf(member).reduce(Report.NONE, (earlier, later) -> later).answered < Long.MAX_VALUE);
    }

    private Stream<Report> reportsOf(Member member) {
        return reports.entrySet().stream()
                .filter(one -> one.getKey().node().equals(member.id())
                        && OriginNumber.directory(one.getKey().start()) == OriginNumber.directory(member.incarnation()))
                .map(Map.Entry::getValue);
    }
}

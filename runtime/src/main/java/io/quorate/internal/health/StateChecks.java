package io.quorate.internal.health;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome.Decided;
import io.quorate.internal.peers.Fitness;
import io.quorate.internal.peers.PeerReports;
import io.quorate.internal.peers.Usability.Use;
import io.quorate.internal.snapshot.SnapshotScheduler;
import io.quorate.internal.state.ApplierActivity;
import io.quorate.spi.Mark;
import io.quorate.spi.support.Ticks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Follows the checks, for which all members compute a digest of their state at one log entry, and answers the clients that have asked
 * this node for one. Owned by the loop.
 *
 * <p>A state in memory has one view at a time, so a member that is writing a snapshot misses the entry. So does one that loads a later
 * snapshot. The node that was asked then repeats the check, and all members postpone their scheduled snapshots until it has done so.
 * The repetition follows as soon as the members say that they are ready for it, and otherwise after a timeout.
 * Any later check serves as a repetition, so that checks at several nodes do not keep taking the view from each other.
 */
final class StateChecks {
    /** The time for which a check waits while no member reads its state or recovers. */
    static final int TIMEOUT_MILLIS = 10_000;

    /** Half of the administrator's default timeout, so that a member which never gets ready still leaves a partial result. */
    static final int MAX_WAIT_MILLIS = 300_000;

    private static final long TIMEOUT_TICKS = Ticks.ofMillis(TIMEOUT_MILLIS);
    private static final long MAX_WAIT_TICKS = Ticks.ofMillis(MAX_WAIT_MILLIS);

    /** A quicker digest needs no announcement. */
    private static final long BRIEF_TICKS = Ticks.ofMillis(1_000);

    private static final int MAX_ATTEMPTS = 4;

    private final NodeId self;
    private final StateComparison comparison;
    private final MissingDigests reasons;
    private final PeerReports peers;
    private final Fitness fitness;
    private final SnapshotScheduler scheduler;
    private final ApplierActivity applier;
    private final List<Request> requests = new ArrayList<>();

    /** The last check's entry, until no repetition is expected; otherwise 0. */
    private long lastEntry;

    private long lastEntryAt;
    private long lastExport;
    /** False once this member has done its part. Its later snapshots must not prolong the wait for a member that is down. */
    private boolean owesDigest;
    /** A proposal can time out behind a snapshot that the applier writes itself. Its entry has until this tick to turn up. */
    private long blockedUntil;

    private long now;

    private final class Request {
        final CompletableFuture<Decided<SortedMap<NodeId, String>>> result = new CompletableFuture<>();
        final Supplier<CompletableFuture<?>> proposer;
        final long began = now;
        /** Its first entry, and those of all later checks. */
        final List<Long> entries = new ArrayList<>();

        CompletableFuture<?> proposal;
        /** The entry of the present attempt; 0 until this replica has reached it. */
        long index;

        long waitsSince;
        int attempts;

        Request(Supplier<CompletableFuture<?>> proposer) {
            this.proposer = proposer;
        }

        void propose() {
            attempts++;
            index = 0;
            proposal = proposer.get();
            var unused = proposal.whenComplete((any, failure) -> failIfUndecided()); // A halted replica gets no ticks.
        }

        void failIfUndecided() {
            if (index == 0 && proposal.isCompletedExceptionally() && now >= blockedUntil) {
                var unused = proposal.whenComplete((any, failure) -> result.completeExceptionally(failure));
            }
        }
    }

    StateChecks(
            NodeId self,
            StateComparison comparison,
            MissingDigests reasons,
            PeerReports peers,
            Fitness fitness,
            SnapshotScheduler scheduler,
            ApplierActivity applier) {
        this.self = self;
        this.comparison = comparison;
        this.reasons = reasons;
        this.peers = peers;
        this.fitness = fitness;
        this.scheduler = scheduler;
        this.applier = applier;
    }

    /**
     * Returns the index of a new check, and the members' digests there. A member without a report has an empty text. So has one with a
     * database if this replica has its state in memory, and the reverse.
     *
     * @param proposer proposes a check's entry. Its future completes on the loop, and fails unless the entry is decided
     */
    CompletionStage<Decided<SortedMap<NodeId, String>>> ask(Supplier<CompletableFuture<?>> proposer) {
        Request request = new Request(proposer);
        requests.add(request);
        request.propose();
        return request.result;
    }

    /** Notes that the applier has reached a check's entry. Without a view, that is long before the proposal has its outcome. */
    void reached(long index, boolean isOwn) {
        lastEntry = index;
        lastEntryAt = now;
        for (Request request : requests) {
            if (isOwn && request.index == 0) {
                request.index = index;
                request.waitsSince = now;
            }
            if (request.index > 0 || !request.entries.isEmpty()) {
                request.entries.add(index);
            }
        }
    }

    /** Advances time by one tick. {@code isBusy} is true if the applier has not returned for seconds. */
    void tick(Configuration members, boolean isBusy) {
        now++;
        lastExport = peers.exporters().isEmpty() ? lastExport : now;
        blockedUntil = isBusy && applier.isSaving() ? now + TIMEOUT_TICKS : blockedUntil;
        lastEntry = isLastOpen(members) ? lastEntry : 0;
        boolean willRepeat = lastEntry > 0 && isMissed(lastEntry, members);
        // At first, the reports do not show yet who has missed the entry.
        scheduler.postpone(willRepeat || (lastEntry > 0 && now <= lastEntryAt + BRIEF_TICKS));
        owesDigest = willRepeat || lacksOwnDigest(members);
        for (int i = 0; i < requests.size(); i++) {
            advance(requests.get(i), members);
        }
        requests.removeIf(request -> request.result.isDone());
    }

    private boolean isLastOpen(Configuration members) {
        long end = Math.min(Math.max(lastEntryAt, lastExport) + 2 * TIMEOUT_TICKS, lastEntryAt + MAX_WAIT_TICKS);
        return lastEntry > 0 && now < end && !comparison.haveAllReported(lastEntry, members);
    }

    private boolean lacksOwnDigest(Configuration members) {
        return lastEntry > 0
                && missing(lastEntry, members).anyMatch(one -> one.id().equals(self));
    }

    /** True if a check should wait for this member, which is computing its digest, or must finish a snapshot before it can. */
    boolean needsTime() {
        return owesDigest
                && now > lastEntryAt + BRIEF_TICKS
                && (scheduler.content().hasOpenView() || applier.isSaving());
    }

    /** Returns the entry of the last check if this member could take part in its repetition now; otherwise 0. */
    long repeatable() {
        return scheduler.content().hasOpenView() ? 0 : lastEntry;
    }

    /** Returns the first index whose digests are still needed. */
    long awaitedIndex() {
        long first = lastEntry > 0 ? lastEntry : Long.MAX_VALUE;
        for (int i = 0; i < requests.size(); i++) {
            List<Long> entries = requests.get(i).entries;
            first = entries.isEmpty() ? first : Math.min(first, entries.get(0));
        }
        return first;
    }

    private void advance(Request request, Configuration members) {
        Optional<Long> complete = request.entries.stream()
                .filter(entry -> comparison.haveAllReported(entry, members))
                .findFirst();
        Optional<String> failure = reasons.failureAt(request.entries);
        if (complete.isPresent()) {
            answer(request, complete.get(), members);
        } else if (failure.isPresent()) {
            request.result.completeExceptionally(new IllegalStateException(failure.get()));
        } else if (request.index == 0) {
            request.failIfUndecided();
        } else {
            awaitMissing(request, members);
        }
    }

    private void awaitMissing(Request request, Configuration members) {
        boolean hasTime = now < request.began + MAX_WAIT_TICKS;
        if (missing(request.index, members)
                .anyMatch(one -> peers.exporters().contains(one.id()) || (hasTime && mayCatchUp(one)))) {
            request.waitsSince = now;
        }
        boolean isLate = now >= request.waitsSince + TIMEOUT_TICKS;
        boolean isDue = isLate || areReady(request.entries.get(request.entries.size() - 1), members);
        if (!isDue) {
            return;
        }
        long best = bestEntry(request, members);
        if (hasTime && request.attempts < MAX_ATTEMPTS && isMissed(best, members)) {
            request.propose();
        } else if (isLate) {
            answer(request, best, members);
        }
    }

    /** Returns the entry with the most digests. Members may have skipped the request's own entry for a later check. */
    private long bestEntry(Request request, Configuration members) {
        return Stream.concat(Stream.of(request.index), request.entries.stream())
                .min(Comparator.comparingLong(entry -> missing(entry, members).count()))
                .orElseThrow();
    }

    /** True if no more digests will come for an entry, because the reachable members without one await its repetition. */
    private boolean areReady(long index, Configuration members) {
        List<Member> reachable = missing(index, members)
                .filter(one -> one.id().equals(self) || peers.reaches(one))
                .toList();
        return !reachable.isEmpty() && reachable.stream().allMatch(one -> reasons.awaitsRepetition(one, index));
    }

    /** The exports of other members may delay one that runs, but must not prolong the wait for one that is down. */
    private boolean mayCatchUp(Member missing) {
        Use use = fitness.of(missing);
        return use == Use.RECOVERING || (use.isConnected() && lastExport == now);
    }

    private void answer(Request request, long index, Configuration members) {
        Mark mark = new Mark(index, scheduler.content().digestRound());
        request.result.complete(new Decided<>(index, comparison.at(mark, members)));
    }

    /** True if a member has passed an entry that this one has reached, but has not reported a digest for it. */
    private boolean isMissed(long index, Configuration members) {
        return missing(index, members).anyMatch(one -> one.id().equals(self) || peers.applied(one) >= index);
    }

    private Stream<Member> missing(long index, Configuration members) {
        return members.members().stream().filter(one -> !comparison.hasReported(index, one));
    }

    void end(String reason) {
        requests.forEach(request -> request.result.completeExceptionally(new IllegalStateException(reason)));
        requests.clear();
        blockedUntil = 0;
    }
}

package io.quorate.testkit.sim;

import io.quorate.api.Event;
import io.quorate.api.EventsLostException;
import io.quorate.spi.support.Invariant;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Judges what consumers get from the feed. The commands of the {@link Ledger} report their events, so the truth does not come
 * from the feed. The events form a tree: a restore or a recovery begins a new branch at the last event that it keeps.
 *
 * @hidden
 */
public final class EventOracle {
    private record Content(long index, Instant date, LedgerEvent value) {}

    private static final class Emitted {
        final Content content;
        final Emitted previous;
        final int depth;
        boolean isLost;
        /** True if only a recovery has decided its command. */
        boolean wasUndecided;

        Emitted(Content content, Emitted previous) {
            this.content = content;
            this.previous = previous;
            this.depth = previous == null ? 0 : previous.depth + 1;
        }

        @Override
        public String toString() {
            return depth == 0
                    ? "the beginning"
                    : (isLost ? "the lost " : "") + content.value.getClass().getSimpleName() + " at " + content.index;
        }
    }

    private final Emitted beginning = new Emitted(new Content(-1, Instant.EPOCH, new LedgerEvent.Entered(0)), null);
    private final Map<Content, Emitted> all = new HashMap<>();
    private final Map<Long, Emitted> byPosition = new HashMap<>(Map.of(0L, beginning));
    private final Map<Emitted, Long> positions = new HashMap<>(Map.of(beginning, 0L));
    private Emitted newest = beginning;
    private long recoveredUpTo = -1;

    /** Notes the events of a command that has succeeded. Only the first replica that applies it adds them. */
    void emitted(long index, Instant date, List<LedgerEvent> events) {
        if (index > newest.content.index) {
            for (LedgerEvent event : events) {
                newest = new Emitted(new Content(index, date, event), newest);
                newest.wasUndecided = index <= recoveredUpTo;
                all.put(newest.content, newest);
            }
        }
    }

    /** Loses the events after an index. The recovered log may have other commands there, up to {@code last}. */
    void recovered(long index, long last) {
        recoveredUpTo = last;
        for (; newest.content.index > index; newest = newest.previous) {
            newest.isLost = true;
        }
    }

    /** Checks that events and positions correspond one to one, over all consumers and all branches. */
    private void place(Emitted event, long position) {
        Emitted other = byPosition.computeIfAbsent(position, first -> event);
        Invariant.check(other == event, () -> "both " + other + " and " + event + " have the position " + position);
        long before = positions.computeIfAbsent(event, first -> position);
        Invariant.check(before == position, () -> event + " has the positions " + before + " and " + position);
    }

    /**
     * The progress of one consumer. Each method gets the classes that the consumer has asked for.
     *
     * @hidden
     */
    public final class Progress {
        /** The position that the consumer has stored. */
        public long position;

        /** The bounds of the event at that position. They differ only after an exception beyond the retention. */
        private Emitted earliest = beginning;

        private Emitted latest = beginning;

        public void received(Event<? extends LedgerEvent> event, Predicate<LedgerEvent> isWanted) {
            Emitted next = all.get(new Content(event.index(), event.date(), event.value()));
            Invariant.check(
                    next != null,
                    () -> this + " gets an event at " + event.index() + " that no successful command has emitted");
            place(next, event.position());
            Invariant.check(
                    event.position() > position && isWanted.test(event.value()) && reaches(next.previous, isWanted),
                    () -> this + " gets " + next + ", which is not its next event");
            moveTo(next, event.position());
        }

        /** Judges an exception from the present history, and continues as it advises. */
        public void told(EventsLostException loss, Predicate<LedgerEvent> isWanted) {
            Invariant.check(
                    loss.oldest() != position && loss.oldest() <= loss.newest(),
                    () -> this + " cannot continue from " + loss.oldest() + ": " + loss.getMessage());
            if (loss.oldest() < position) {
                Invariant.check(latest.isLost, () -> this + " is wrongly told of lost history: " + loss.getMessage());
                goBack(loss.oldest(), isWanted);
            } else {
                latest = newestBeyondRetention(isWanted);
                Invariant.check(
                        !earliest.isLost && latest.depth > earliest.depth,
                        () -> this + " is wrongly told that it is beyond the retention: " + loss.getMessage());
                position = loss.oldest();
            }
        }

        /** Returns to the last wanted event that both branches have. The feed may not know it any more beyond the retention. */
        private void goBack(long oldest, Predicate<LedgerEvent> isWanted) {
            Emitted common = latest;
            while (common != beginning && (common.isLost || !isWanted.test(common.content.value))) {
                common = common.previous;
            }
            if (positions.containsKey(common) && hasUndecidedAfter(common, isWanted)) {
                moveTo(common, positions.get(common)); // Continuing from the oldest position would skip those events.
                return;
            }
            if (common.depth > newestBeyondRetention(isWanted).depth) {
                place(common, oldest);
            }
            Emitted there = byPosition.getOrDefault(oldest, beginning);
            Invariant.check(!there.isLost, () -> this + " is sent back only to " + there);
            moveTo(common, oldest);
            earliest = there;
        }

        public boolean hasAll(Predicate<LedgerEvent> isWanted) {
            return reaches(newest, isWanted);
        }

        /** True if the consumer is on the branch of an event, and lacks nothing up to it that it was not told of. */
        private boolean reaches(Emitted event, Predicate<LedgerEvent> isWanted) {
            Emitted one = event;
            while (one.depth > earliest.depth && (one.depth <= latest.depth || !isWanted.test(one.content.value))) {
                one = one.previous;
            }
            return one == earliest;
        }

        private void moveTo(Emitted event, long to) {
            earliest = event;
            latest = event;
            position = to;
        }

        @Override
        public String toString() {
            return "a consumer after " + earliest + " (position " + position + ")";
        }
    }

    private boolean hasUndecidedAfter(Emitted event, Predicate<LedgerEvent> isWanted) {
        return Stream.iterate(newest, one -> one.depth > event.depth, one -> one.previous)
                .anyMatch(one -> one.wasUndecided && isWanted.test(one.content.value));
    }

    private Emitted newestBeyondRetention(Predicate<LedgerEvent> isWanted) {
        Map<Class<?>, Integer> bytes = new HashMap<>();
        Emitted one = newest;
        for (; one != beginning; one = one.previous) {
            LedgerEvent value = one.content.value;
            int size = LedgerEvent.FIXED_BYTES
                    + (value instanceof LedgerEvent.Bulky bulky
                            ? bulky.padding().length()
                            : 0);
            if (isWanted.test(value)
                    && bytes.merge(value.getClass(), size, Integer::sum) > LedgerEvent.RETAINED_BYTES) {
                break;
            }
        }
        return one;
    }
}

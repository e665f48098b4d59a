package io.quorate.system.history;

import io.quorate.system.history.Specification.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Explains the answers of one part of the state, in the order of their times. Before each answer, its call and any other
 * open calls may take effect. This is the search of Wing and Gong with the memory of Lowe ("Testing for
 * linearizability"). Three observations keep it short:
 *
 * <ul>
 *   <li>A read can take effect as soon as the state explains its answer.
 *   <li>Of equal calls with unknown results, the first one takes effect first.
 *   <li>A situation is useless if an earlier one differs only by fewer unknown calls that took effect.
 * </ul>
 */
final class LinearizationSearch<S, C, R> {
    private static final int SHOWN_STATES = 5;
    private static final int SHOWN_CALLS = 12;

    private final Specification<S, C, R> specification;
    private final int limit;
    /** The calls with an answer, in the order of the answers. */
    private final List<ClientCall<C, R>> answered;
    /** The calls with an unknown result, in the order of their begins. */
    private final List<ClientCall<C, R>> unknown;
    /** For each answer, itself and the later answers to calls that were open at its time. */
    private final List<List<Integer>> open = new ArrayList<>();

    private final Map<Place<S>, List<BitSet>> seen = new HashMap<>();
    private int situations;
    private int furthest;
    private final Set<S> furthestStates = new LinkedHashSet<>();

    /**
     * A situation without the unknown calls.
     *
     * @param next the next answer to explain
     * @param state the state
     * @param early the calls that took effect before their answers, as distances from the next answer
     */
    private record Place<S>(int next, S state, BitSet early) {}

    private record Situation<S>(Place<S> place, BitSet guessed) {}

    LinearizationSearch(Specification<S, C, R> specification, List<ClientCall<C, R>> calls, int limit) {
        this.specification = specification;
        this.limit = limit;
        this.answered = calls.stream()
                .filter(ClientCall::isAnswered)
                .sorted(Comparator.comparingLong(ClientCall::end))
                .toList();
        this.unknown = calls.stream()
                .filter(call -> !call.isAnswered() && !specification.isRead(call.command()))
                .sorted(Comparator.comparingLong(ClientCall::begin))
                .toList();
        for (int later = 0; later < answered.size(); later++) {
            open.add(new ArrayList<>(List.of(later)));
            for (int i = later - 1;
                    i >= 0 && answered.get(i).end() >= answered.get(later).begin();
                    i--) {
                open.get(i).add(later);
            }
        }
    }

    Verdict run() {
        Situation<S> first = settle(new Place<>(0, specification.initial(), new BitSet()), new BitSet());
        Deque<Iterator<Situation<S>>> path = new ArrayDeque<>();
        path.push(Stream.of(first).filter(this::isNew).iterator());
        while (!path.isEmpty()) {
            if (!path.element().hasNext()) {
                path.remove();
                continue;
            }
            Situation<S> now = path.element().next();
            if (now.place.next == answered.size()) {
                return new Verdict(Verdict.Kind.LINEARIZABLE, answered.size() + " answers");
            }
            if (situations > limit) {
                return new Verdict(Verdict.Kind.UNDECIDED, "more than " + limit + " situations. " + explanation());
            }
            path.push(after(now));
        }
        return new Verdict(Verdict.Kind.VIOLATED, explanation());
    }

    /** Returns the new situations after one more call has taken effect. The search computes each of them when it needs it. */
    private Iterator<Situation<S>> after(Situation<S> now) {
        return Stream.concat(
                        open.get(now.place.next).stream().map(index -> take(now, index)),
                        IntStream.range(0, unknown.size()).mapToObj(index -> guess(now, index)))
                .flatMap(Optional::stream)
                .filter(this::isNew)
                .iterator();
    }

    /** Lets an answered call take effect if its answer is right. */
    private Optional<Situation<S>> take(Situation<S> from, int index) {
        Place<S> place = from.place;
        if (place.early.get(index - place.next)) {
            return Optional.empty();
        }
        BitSet early = (BitSet) place.early.clone();
        early.set(index - place.next);
        return explain(place.state, answered.get(index))
                .map(after -> settle(new Place<>(place.next, after, early), from.guessed));
    }

    /** Lets a call with an unknown result take effect if it changes the state. */
    private Optional<Situation<S>> guess(Situation<S> from, int index) {
        ClientCall<C, R> call = unknown.get(index);
        Place<S> place = from.place;
        if (call.begin() > answered.get(place.next).end() || !isFirstOfItsKind(from.guessed, index)) {
            return Optional.empty();
        }
        S after = specification.apply(place.state, call.command()).state();
        if (after.equals(place.state)) {
            return Optional.empty();
        }
        BitSet guessed = (BitSet) from.guessed.clone();
        guessed.set(index);
        return Optional.of(settle(new Place<>(place.next, after, place.early), guessed));
    }

    private boolean isFirstOfItsKind(BitSet guessed, int index) {
        for (int i = guessed.nextClearBit(0); i < index; i = guessed.nextClearBit(i + 1)) {
            if (unknown.get(i).command().equals(unknown.get(index).command())) {
                return false;
            }
        }
        return !guessed.get(index);
    }

    private Optional<S> explain(S state, ClientCall<C, R> call) {
        Step<S, R> step = specification.apply(state, call.command());
        return Objects.equals(step.result(), call.result()) ? Optional.of(step.state()) : Optional.empty();
    }

    /** Answers all open reads that the state explains, and goes to the next answer that is not explained. */
    private Situation<S> settle(Place<S> place, BitSet guessed) {
        int next = place.next;
        BitSet early = place.early;
        do {
            int explained = early.nextClearBit(0);
            next += explained;
            early = early.get(explained, Math.max(explained, early.length()));
            if (next < answered.size()) {
                read(place.state, next, early);
            }
        } while (early.get(0));
        return new Situation<>(new Place<>(next, place.state, early), guessed);
    }

    private void read(S state, int next, BitSet early) {
        for (int index : open.get(next)) {
            ClientCall<C, R> call = answered.get(index);
            if (specification.isRead(call.command()) && explain(state, call).isPresent()) {
                early.set(index - next);
            }
        }
    }

    private boolean isNew(Situation<S> situation) {
        List<BitSet> known = seen.computeIfAbsent(situation.place, place -> new ArrayList<>(1));
        if (known.stream().anyMatch(guessed -> isSubset(guessed, situation.guessed))) {
            return false;
        }
        known.add(situation.guessed);
        situations++;
        if (situation.place.next > furthest) {
            furthest = situation.place.next;
            furthestStates.clear();
        }
        if (situation.place.next == furthest) {
            furthestStates.add(situation.place.state);
        }
        return true;
    }

    private static boolean isSubset(BitSet small, BitSet large) {
        BitSet rest = (BitSet) small.clone();
        rest.andNot(large);
        return rest.isEmpty();
    }

    private String explanation() {
        ClientCall<C, R> wrong = answered.get(furthest);
        StringBuilder text = new StringBuilder("no order of the calls explains this answer:\n  ").append(wrong);
        text.append("\nPossible states before it:");
        furthestStates.stream()
                .limit(SHOWN_STATES)
                .forEach(state -> text.append("\n  ").append(state));
        text.append("\nThe last answers before it:");
        answered.subList(Math.max(0, furthest - SHOWN_CALLS), furthest)
                .forEach(call -> text.append("\n  ").append(call));
        text.append("\nOther calls at the same time:");
        open.get(furthest).stream().skip(1).forEach(other -> text.append("\n  ").append(answered.get(other)));
        text.append("\nEarlier calls with an unknown result:");
        unknown.stream()
                .filter(call -> call.begin() <= wrong.end())
                .sorted(Comparator.comparingLong(ClientCall<C, R>::begin).reversed())
                .limit(SHOWN_CALLS)
                .forEach(call -> text.append("\n  ").append(call));
        return text.toString();
    }
}

package io.quorate.testsupport.model;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Visits the states of a model in the order of their distance from the first one. So the first violation that it finds
 * has a shortest history.
 *
 * <p>Remembers each visited state as a fingerprint of 64 bits. Two states with the same fingerprint count as one. With
 * ten million states, the probability of such an error is below one in 100,000.
 *
 * @param <S> the type of a state; immutable
 */
public final class Exploration<S> {
    /**
     * A model that can be explored.
     *
     * @param <S> the type of a state
     */
    public interface Model<S> {
        /**
         * Returns the state in which the exploration begins.
         *
         * @return the first state
         */
        S first();

        /**
         * Lists the steps that may be possible in a state. A step that breaks a rule throws {@link BrokenRule}.
         *
         * @param state a visited state
         * @return steps, each with its name
         */
        List<Step<S>> steps(S state);

        /**
         * Checks the invariants of a new state.
         *
         * @param before the state before the step
         * @param after the new state
         * @return the violated invariant; empty if the step was safe
         */
        Optional<String> violation(S before, S after);

        /**
         * Adds all parts of a state to its fingerprint.
         *
         * @param state a state
         * @param out receives the parts
         */
        void write(S state, Fingerprint out);
    }

    /**
     * A step that may be possible.
     *
     * @param name describes the action and its parameters
     * @param next returns the next state
     * @param <S> the type of a state
     */
    public record Step<S>(Supplier<String> name, Supplier<S> next) {}

    /**
     * The result of an exploration.
     *
     * @param states the number of different states
     * @param depth the largest distance from the first state
     * @param complete true if all states were visited
     * @param violation the violated invariant, with a shortest history; empty if all visited states are safe
     */
    public record Result(long states, int depth, boolean complete, Optional<String> violation) {
        @Override
        public String toString() {
            return states + " states, depth " + depth + ", " + (complete ? "complete" : "not complete")
                    + violation.map(text -> ": " + text).orElse("");
        }
    }

    private final Model<S> model;
    private final int limit;
    private final Visited visited;

    private Exploration(Model<S> model, int limit) {
        this.model = model;
        this.limit = limit;
        visited = new Visited(limit);
    }

    /**
     * Explores a model until all states are visited, an invariant is violated, or the limit is reached.
     *
     * @param model the model
     * @param limit the maximum number of states, which also limits the memory
     * @param <S> the type of a state
     * @return the result
     */
    public static <S> Result of(Model<S> model, int limit) {
        return new Exploration<>(model, limit).run();
    }

    private Result run() {
        Deque<S> frontier = new ArrayDeque<>(List.of(model.first()));
        visited.add(print(model.first()), 0);
        int depth = 0;
        while (!frontier.isEmpty()) {
            Deque<S> next = new ArrayDeque<>();
            while (!frontier.isEmpty()) {
                Optional<String> violation = expand(frontier.remove(), next);
                if (violation.isPresent() || visited.size() >= limit) {
                    return new Result(visited.size(), depth + 1, false, violation);
                }
            }
            depth += next.isEmpty() ? 0 : 1;
            frontier = next;
        }
        return new Result(visited.size(), depth, true, Optional.empty());
    }

    /** Adds all new states after a state. Stops at the first one that violates an invariant, and describes it. */
    private Optional<String> expand(S state, Deque<S> next) {
        long origin = print(state);
        for (Step<S> step : model.steps(state)) {
            Optional<S> after = taken(step);
            if (after.isPresent() && visited.add(print(after.get()), origin)) {
                next.add(after.get());
                Optional<String> violation = model.violation(state, after.get());
                if (violation.isPresent()) {
                    return Optional.of(violation.get() + history(after.get()));
                }
            }
        }
        return Optional.empty();
    }

    private static <S> Optional<S> taken(Step<S> step) {
        try {
            return Optional.of(step.next().get());
        } catch (BrokenRule e) {
            return Optional.empty();
        }
    }

    private long print(S state) {
        Fingerprint print = new Fingerprint();
        model.write(state, print);
        return print.value();
    }

    /** Lists the steps to a state, and the state. Takes all steps again, because only fingerprints are stored. */
    private String history(S last) {
        StringBuilder history = new StringBuilder();
        S state = model.first();
        for (long wanted : visited.history(print(last))) {
            for (Step<S> step : model.steps(state)) {
                Optional<S> after = taken(step);
                if (after.isPresent() && print(after.get()) == wanted) {
                    history.append("\n  ").append(step.name().get());
                    state = after.get();
                    break;
                }
            }
        }
        return history.append("\n  ").append(last).toString();
    }
}

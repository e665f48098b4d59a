package io.quorate.system.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Searches for an order of all calls that explains every answer. A call with an unknown result may take effect at any
 * time after its begin, or never.
 *
 * <p>The search is complete. It is fast if few calls overlap and if wrong orders give wrong results. So use at most ten
 * clients for each part of the state, and write a new value each time.
 */
public final class Linearizability {
    /** The default limit of {@link #check(History, Specification, int)}. It needs less than 500 MB of memory. */
    public static final int DEFAULT_LIMIT = 1_000_000;

    private Linearizability() {}

    /**
     * Checks a history with the default limit.
     *
     * @param history all calls that may have changed the state machine
     * @param specification the state machine
     * @param <S> the state
     * @param <C> the commands
     * @param <R> the results
     * @return the result
     */
    public static <S, C, R> Verdict check(History<C, R> history, Specification<S, C, R> specification) {
        return check(history, specification, DEFAULT_LIMIT);
    }

    /**
     * Checks a history.
     *
     * @param history all calls that may have changed the state machine
     * @param specification the state machine
     * @param limit the maximum number of situations to consider for each part of the state. It limits the time and the
     *     memory of the search. A right history needs at least one for each answer
     * @param <S> the state
     * @param <C> the commands
     * @param <R> the results
     * @return the result
     */
    public static <S, C, R> Verdict check(History<C, R> history, Specification<S, C, R> specification, int limit) {
        Map<Object, List<ClientCall<C, R>>> parts = new LinkedHashMap<>();
        for (ClientCall<C, R> call : history.calls()) {
            parts.computeIfAbsent(specification.part(call.command()), part -> new ArrayList<>())
                    .add(call);
        }
        return parts.values().stream()
                .map(calls -> new LinearizationSearch<>(specification, calls, limit).run())
                .max(Comparator.comparing(Verdict::kind))
                .filter(worst -> !worst.isGood())
                .orElseGet(() -> new Verdict(
                        Verdict.Kind.LINEARIZABLE,
                        history.size() + " calls on " + parts.size() + " parts of the state"));
    }
}

package io.quorate.testkit.internal.life;

import io.quorate.testkit.sim.Ingredient;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What has happened in one {@link Life}. A planned step that was not possible does not count. */
public final class LifeReach {
    private final Set<Ingredient> seen = EnumSet.noneOf(Ingredient.class);
    private final Set<Pair> during = new HashSet<>();
    /** Counts outcomes and other situations. */
    public final Map<String, Integer> situations = new TreeMap<>();

    /** Two ingredients, in the order of their declaration. */
    public record Pair(Ingredient one, Ingredient other) {
        /** True if they meet only when the second happens during the first. */
        boolean isStepInTrouble() {
            return one.isStep() && other.kind == Ingredient.Kind.TROUBLE;
        }

        @Override
        public String toString() {
            return one + " + " + other;
        }
    }

    void saw(Ingredient what) {
        seen.add(what);
    }

    void saw(Ingredient trouble, Ingredient step) {
        seen.add(trouble);
        during.add(new Pair(step, trouble));
    }

    void count(String situation) {
        situations.merge(situation, 1, Integer::sum);
    }

    /** Returns the pairs that have met in this run. */
    public Stream<Pair> pairs() {
        return possiblePairs(seen).filter(pair -> !pair.isStepInTrouble() || during.contains(pair));
    }

    /** Returns the pairs of some ingredients that can meet. */
    public static Stream<Pair> possiblePairs(Set<Ingredient> all) {
        return all.stream()
                .flatMap(one -> all.stream()
                        .filter(other -> one.compareTo(other) < 0 && one.canMeet(other))
                        .map(other -> new Pair(one, other)));
    }
}

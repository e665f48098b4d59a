package io.quorate.testkit.internal.life;

import static io.quorate.testkit.sim.Ingredient.ABSENCES;
import static io.quorate.testkit.sim.Ingredient.AUTOPILOT;
import static io.quorate.testkit.sim.Ingredient.CHURN;
import static io.quorate.testkit.sim.Ingredient.DEAD_VOTER;
import static io.quorate.testkit.sim.Ingredient.EVENTS;
import static io.quorate.testkit.sim.Ingredient.FAILING_ALONE;
import static io.quorate.testkit.sim.Ingredient.FAULTS;
import static io.quorate.testkit.sim.Ingredient.INTERRUPTION;
import static io.quorate.testkit.sim.Ingredient.LARGE_STATE;
import static io.quorate.testkit.sim.Ingredient.LEADER;
import static io.quorate.testkit.sim.Ingredient.PAUSE;
import static io.quorate.testkit.sim.Ingredient.RECOVERY;
import static io.quorate.testkit.sim.Ingredient.REMOTE_CLIENTS;
import static io.quorate.testkit.sim.Ingredient.SESSIONS;
import static io.quorate.testkit.sim.Ingredient.SLOW_QUERIES;
import static io.quorate.testkit.sim.Ingredient.SMALLEST_QUORUM;
import static io.quorate.testkit.sim.Ingredient.STORED_STATE;
import static io.quorate.testkit.sim.Ingredient.SUBSCRIBERS;
import static io.quorate.testkit.sim.Ingredient.TIGHT_LIMITS;
import static io.quorate.testkit.sim.Ingredient.TIMERS;
import static io.quorate.testkit.sim.Ingredient.UNDECIDED_CHANGE;
import static io.quorate.testkit.sim.Ingredient.UPGRADE;
import static io.quorate.testkit.sim.Ingredient.VOTERS;
import static io.quorate.testkit.sim.Ingredient.WATCHES;

import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.Ingredient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The features and steps of one {@link Life}, as data. Each seed selects its own ingredients and weights (swarm testing, Groce et
 * al.). Each step has its own random numbers, so it does much the same if others are left out.
 */
public record LifePlan(List<Item> items) {
    private static final int FEWEST_STEPS = 2;
    private static final int MAX_STEPS = 7;
    private static final int MAX_LARGE_STEPS = 3;
    private static final int HEAVIEST = 6;
    private static final int MAX_DRAFTS = 2_000;
    /** The share of large states among the aims that allow one. About a tenth of all seeds then have one. */
    private static final double LARGE_SHARE = 0.28;

    /** A prime above the number of pairs. So the seeds pass all of them, and neighbours aim at different ingredients. */
    private static final int STRIDE = 7_919;

    /** A feature, a step, or the trouble of a step. {@code step} is 0 for a feature. */
    record Item(int number, int step, Ingredient what) {}

    /** The ingredients that a search can use, and those that each of its runs has. */
    public record Preset(Set<Ingredient> possible, Set<Ingredient> certain) {
        public static final Preset ALL = new Preset(EnumSet.allOf(Ingredient.class), Set.of());
        public static final Map<String, Preset> BY_NAME = new TreeMap<>(Map.of(
                "all",
                ALL,
                "members",
                changes(
                        Set.of(ABSENCES),
                        STORED_STATE,
                        TIMERS,
                        RECOVERY,
                        DEAD_VOTER,
                        UNDECIDED_CHANGE,
                        INTERRUPTION,
                        SMALLEST_QUORUM),
                "clients",
                changes(
                        Set.of(REMOTE_CLIENTS, SESSIONS, WATCHES, SUBSCRIBERS, FAULTS),
                        STORED_STATE,
                        TIMERS,
                        EVENTS,
                        TIGHT_LIMITS,
                        SLOW_QUERIES,
                        UPGRADE,
                        PAUSE),
                "autopilot",
                new Preset(EnumSet.of(AUTOPILOT, CHURN, STORED_STATE, TIMERS), Set.of(AUTOPILOT))));

        private static Preset changes(Set<Ingredient> certain, Ingredient... others) {
            Set<Ingredient> possible = EnumSet.range(VOTERS, LEADER);
            possible.addAll(certain);
            possible.addAll(List.of(others));
            return new Preset(possible, certain);
        }

        public Preset without(Set<Ingredient> impossible) {
            Set<Ingredient> rest = EnumSet.copyOf(possible);
            rest.removeAll(impossible);
            return new Preset(rest, certain);
        }

        /** Returns this preset with a feature in each run, if that is possible at all. */
        private Preset insistingOn(Ingredient feature) {
            Set<Ingredient> more = EnumSet.of(feature);
            more.addAll(certain);
            return new Preset(possible, more);
        }

        private List<Ingredient> all(Predicate<Ingredient> kind) {
            return possible.stream().filter(kind).toList();
        }
    }

    /** Consecutive seeds aim at one pair after the other, so that a rare pair is planned as surely as a frequent one. */
    public static LifePlan of(long seed, Preset preset) {
        Randomness random = Randomness.of(seed, "plan of a life");
        List<LifeReach.Pair> pairs = LifeReach.possiblePairs(preset.possible).toList();
        LifeReach.Pair aim = pairs.get(Math.floorMod(seed % pairs.size() * STRIDE, pairs.size()));
        boolean isLarge = aim.one() == LARGE_STATE
                || (!aim.one().isFault() && !aim.other().isFault() && random.chance(LARGE_SHARE));
        Preset sized = isLarge ? preset.insistingOn(LARGE_STATE) : preset.without(Set.of(LARGE_STATE));
        LifePlan plan = any(random, sized);
        for (int drafts = 1; drafts < MAX_DRAFTS && !plan.has(aim); drafts++) {
            plan = any(random, sized);
        }
        return plan;
    }

    private static LifePlan any(Randomness random, Preset preset) {
        List<Item> items = new ArrayList<>();
        Set<Ingredient> features = anyFeatures(random, preset);
        features.forEach(feature -> items.add(new Item(items.size() + 1, 0, feature)));
        List<Ingredient> steps = weighted(preset.all(one -> one.isStep() && one.fits(features)), random);
        List<Ingredient> allTroubles = preset.all(one -> one.kind == Ingredient.Kind.TROUBLE && one.fits(features));
        List<Ingredient> troubles = weighted(allTroubles, random);
        double troubled = preset.certain.contains(FAULTS) ? 1 : random.any(List.of(0.2, 0.5, 0.8));
        int last = steps.equals(List.of(CHURN)) ? 1 : (int) random.between(FEWEST_STEPS, maxSteps(features));
        for (int step = 1; step <= last; step++) {
            Ingredient what = random.any(steps);
            items.add(new Item(items.size() + 1, step, what));
            List<Ingredient> fitting = troubles.stream().filter(what::canMeet).toList();
            if (step == last && allTroubles.contains(SMALLEST_QUORUM)) {
                addSmallestQuorum(items, step, what);
            } else if (!fitting.isEmpty() && random.chance(troubled)) {
                items.add(new Item(items.size() + 1, step, random.any(fitting)));
            }
        }
        return new LifePlan(List.copyOf(items));
    }

    private static int maxSteps(Set<Ingredient> features) {
        return features.contains(LARGE_STATE) ? MAX_LARGE_STEPS : MAX_STEPS;
    }

    private static Set<Ingredient> anyFeatures(Randomness random, Preset preset) {
        Set<Ingredient> features = EnumSet.noneOf(Ingredient.class);
        double density = random.any(List.of(0.25, 0.5, 0.75));
        for (Ingredient feature : preset.all(one -> one.kind == Ingredient.Kind.FEATURE)) {
            // A run with the autopilot is twice as long, and few applications call failingAlone().
            double chance = feature == AUTOPILOT || feature == FAILING_ALONE ? density / 2 : density;
            if (feature.fits(features) && (random.chance(chance) || preset.certain.contains(feature))) {
                features.add(feature);
            }
        }
        return features;
    }

    /** Each run with faults ends with the check of the healthy majority. */
    private static void addSmallestQuorum(List<Item> items, int last, Ingredient what) {
        int step = what.canMeet(SMALLEST_QUORUM) ? last : last + 1;
        if (step > last) {
            items.add(new Item(items.size() + 1, step, PAUSE));
        }
        items.add(new Item(items.size() + 1, step, SMALLEST_QUORUM));
    }

    /** Returns a random part of some ingredients, in which each stands as often as it weighs. */
    private static List<Ingredient> weighted(List<Ingredient> all, Randomness random) {
        if (all.size() <= 1) {
            return all;
        }
        return random.some(all, (int) random.between(2, all.size())).stream()
                .flatMap(one -> Collections.nCopies((int) random.between(1, HEAVIEST), one).stream())
                .toList();
    }

    /** Returns the plan with only some items, and without those that depend on others. */
    public LifePlan only(Collection<Integer> numbers) {
        List<Item> kept = new ArrayList<>();
        for (Item item : items) {
            boolean hasStep =
                    item.what.kind != Ingredient.Kind.TROUBLE || kept.stream().anyMatch(one -> one.step == item.step);
            boolean hasFeature = item.what.needs().map(new LifePlan(kept)::has).orElse(true);
            if (numbers.contains(item.number) && hasStep && hasFeature) {
                kept.add(item);
            }
        }
        return new LifePlan(List.copyOf(kept));
    }

    public boolean has(Ingredient what) {
        return items.stream().anyMatch(item -> item.what == what);
    }

    private boolean has(LifeReach.Pair pair) {
        return pair.isStepInTrouble()
                ? steps().stream()
                        .anyMatch(step ->
                                step.what == pair.one() && troubleOf(step).equals(Optional.of(pair.other())))
                : has(pair.one()) && has(pair.other());
    }

    List<Item> steps() {
        return items.stream().filter(item -> item.what.isStep()).toList();
    }

    Optional<Ingredient> troubleOf(Item step) {
        return items.stream()
                .filter(item -> item.step == step.step && item.what.kind == Ingredient.Kind.TROUBLE)
                .map(Item::what)
                .findFirst();
    }

    public List<Integer> numbers() {
        return items.stream().map(Item::number).toList();
    }

    @Override
    public String toString() {
        return items.stream().map(item -> item.number + " " + item.what).collect(Collectors.joining(", "));
    }
}

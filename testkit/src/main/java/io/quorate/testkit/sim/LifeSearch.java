package io.quorate.testkit.sim;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.StateMachine;
import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.internal.life.LedgerService;
import io.quorate.testkit.internal.life.Life;
import io.quorate.testkit.internal.life.LifeDistance;
import io.quorate.testkit.internal.life.LifePlan;
import io.quorate.testkit.internal.life.LifeReach;
import io.quorate.testkit.internal.life.LifeService;
import io.quorate.testkit.internal.life.OwnService;
import io.quorate.testkit.internal.verdict.Fewest;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Searches the whole life of a service for violations. Each seed chooses its own features, users, operations and faults. All
 * oracles of the simulator judge each run. A seed that fails is reduced to the few items of its plan that are enough.
 *
 * <pre>{@code
 * LifeSearch.of(Quorate.with().protocol("raft"), Quorate.with().protocol("omnipaxos"))
 *         .running(List.of(Bank.FIRST, Bank.SECOND), (release, random) -> new Bank.Deposit(random.nextInt(100)))
 *         .run(1, 100);
 * }</pre>
 *
 * <p>Immutable. The same seed gives the same run.
 */
public final class LifeSearch {
    private static final Set<Ingredient> OF_LEDGER = EnumSet.range(Ingredient.LARGE_STATE, Ingredient.PART);
    private static final Set<Ingredient> OF_ITS_USERS =
            EnumSet.range(Ingredient.REMOTE_CLIENTS, Ingredient.TIGHT_LIMITS);
    private static final int KIND_WORDS = 5;

    private final List<ProtocolFactory> protocols;
    private final LifePlan.Preset preset;
    private final LifeService.Maker maker;
    private final BiFunction<Long, String, String> replay;

    /** A state machine that shares the log, and its users in one run. They must not block. */
    public interface Part {
        /**
         * Returns the state machine.
         *
         * @return the same object in each run
         */
        StateMachine<?> machine();

        /**
         * Starts a user. It may be killed at any time.
         *
         * @param client a replica or a remote client of the whole application
         * @return lets the user take a step
         */
        Runnable start(Client<?> client);

        /** Throws if a rule is violated. Is called often, but not in the three seconds after the cluster has lost history. */
        void check();
    }

    /**
     * What a search has reached.
     *
     * @param seeds the number of runs
     * @param pairs for each pair of features, operations and faults that can meet, the number of runs in which it has
     * @param situations how often each kind of outcome and each rare situation occurred
     */
    public record Reach(int seeds, SortedMap<String, Integer> pairs, SortedMap<String, Integer> situations) {
        /**
         * Returns the pairs that have never met.
         *
         * @return their names
         */
        public List<String> missing() {
            return pairs.keySet().stream().filter(pair -> pairs.get(pair) == 0).toList();
        }

        @Override
        public String toString() {
            return "seeds: " + seeds + ", pairs that have met: "
                    + (pairs.size() - missing().size()) + " of " + pairs.size() + ", " + situations;
        }

        private Reach plus(LifeReach run) {
            SortedMap<String, Integer> met = new TreeMap<>(pairs);
            run.pairs().forEach(pair -> met.computeIfPresent(pair.toString(), (name, runs) -> runs + 1));
            SortedMap<String, Integer> all = new TreeMap<>(situations);
            run.situations.forEach((what, times) -> all.merge(what, times, Integer::sum));
            return new Reach(seeds + 1, met, all);
        }
    }

    private LifeSearch(
            List<ProtocolFactory> protocols,
            LifePlan.Preset preset,
            LifeService.Maker maker,
            BiFunction<Long, String, String> replay) {
        this.protocols = protocols;
        this.preset = preset;
        this.maker = maker;
        this.replay = replay;
    }

    /**
     * Returns a search with the application of the simulator, which has three releases.
     *
     * @param first the first protocol of each cluster; used by several threads
     * @param others the protocols to which a cluster may change
     * @return a search with all ingredients except a part
     */
    public static LifeSearch of(ProtocolFactory first, ProtocolFactory... others) {
        return new LifeSearch(
                Stream.concat(Stream.of(first), Stream.of(others)).toList(),
                LifePlan.Preset.ALL,
                ledger(Optional.empty()),
                (seed, items) -> "the same search, and repeat(" + seed + "L, Set.of(" + items + "))");
    }

    private static LifeService.Maker ledger(Optional<Supplier<Part>> part) {
        return new LifeService.Maker(
                SimRelease.VERSIONS,
                Optional.empty(),
                part.map(one -> one.get().machine()),
                life -> new LedgerService(life, part));
    }

    /**
     * Returns this search with your application. It gets all faults and operations, except the move to a database, an overload,
     * a slow state machine, a large state, a full heap and a change with unfit nodes. The search fails if a release is refused,
     * its version does not come into force, a replica is degraded or does not serve, or the states differ.
     *
     * @param releases the releases in their order. With a store, each node has a real database in a temporary directory
     * @param commands returns any command that a node with a release may propose, also an earlier one. The releases count
     *     from 1. Uses only the given random numbers
     * @param <S> the type of the state
     * @return a new search
     * @throws IllegalArgumentException if there is no release
     */
    public <S> LifeSearch running(List<StateMachine<S>> releases, BiFunction<Integer, Random, Command<S, ?>> commands) {
        checkNotBoth(maker.part());
        List<StateMachine<S>> all = List.copyOf(releases);
        if (all.isEmpty()) {
            throw new IllegalArgumentException("the search needs at least one release");
        }
        return new LifeSearch(
                protocols,
                preset,
                new LifeService.Maker(
                        all.size(),
                        Optional.of(all.get(0)),
                        Optional.empty(),
                        life -> new OwnService<>(life, all, commands)),
                replay);
    }

    /**
     * Returns this search with the application of the simulator, which shares its log with a part in some runs.
     *
     * @param part makes the users for one run; used by several threads
     * @return a new search
     */
    public LifeSearch sharing(Supplier<Part> part) {
        checkNotBoth(maker.application());
        return new LifeSearch(protocols, preset, ledger(Optional.of(part)), replay);
    }

    private static void checkNotBoth(Optional<StateMachine<?>> other) {
        if (other.isPresent()) {
            throw new IllegalStateException(
                    "a search is either running your releases, or sharing the application of the"
                            + " simulator with a part; add the part to your releases with StateMachine.with");
        }
    }

    /**
     * Returns this search with fewer ingredients.
     *
     * @param name {@code members}, {@code clients}, {@code autopilot}, or {@code all}
     * @return a new search
     * @throws IllegalArgumentException for another name
     */
    public LifeSearch preset(String name) {
        LifePlan.Preset named = LifePlan.Preset.BY_NAME.get(name);
        if (named == null) {
            throw new IllegalArgumentException(
                    "no preset is named '" + name + "'; use one of " + LifePlan.Preset.BY_NAME.keySet());
        }
        return new LifeSearch(protocols, named, maker, replay);
    }

    /**
     * Returns this search with another advice in its failures.
     *
     * @param command returns the command that repeats a seed with some items, such as {@code 1,4,7}
     * @return a new search
     */
    public LifeSearch repeatedBy(BiFunction<Long, String, String> command) {
        return new LifeSearch(protocols, preset, maker, command);
    }

    private LifePlan.Preset possible() {
        Set<Ingredient> impossible = EnumSet.noneOf(Ingredient.class);
        if (maker.part().isEmpty()) {
            impossible.add(Ingredient.PART);
        }
        if (protocols.size() == 1) {
            impossible.add(Ingredient.PROTOCOL);
        }
        if (maker.releases() == 1) {
            impossible.addAll(List.of(Ingredient.UPGRADE, Ingredient.ROLLBACK));
        }
        if (maker.application().isPresent()) {
            impossible.addAll(OF_LEDGER);
            Stream.of(Ingredient.values()).filter(Ingredient::bringsLoad).forEach(impossible::add);
            impossible.addAll(OF_ITS_USERS);
            impossible.addAll(List.of(
                    Ingredient.MOVE_TO_DATABASE,
                    Ingredient.RESTORED_COPY,
                    Ingredient.OLD_MAJORITY,
                    Ingredient.NAMESAKE));
        }
        return preset.without(impossible);
    }

    /**
     * Runs consecutive seeds with one thread for each processor, and stops after the first failure.
     *
     * @param from the first seed
     * @param count the number of seeds
     * @return what the runs have reached
     * @throws SimFailure of the lowest seed that failed, with its short story
     */
    public Reach run(long from, int count) {
        return run(from, count, reach -> true);
    }

    /**
     * Runs consecutive seeds in the same way, until a listener ends the search.
     *
     * @param from the first seed
     * @param count the most seeds
     * @param goesOn gets the totals after each seed, one at a time, on any thread. After false, only the running seeds end
     * @return what the runs have reached
     * @throws SimFailure of the lowest seed that failed, with its short story
     */
    public Reach run(long from, int count, Predicate<Reach> goesOn) {
        AtomicReference<Reach> total = new AtomicReference<>(nothing());
        NavigableSet<Long> failed = new ConcurrentSkipListSet<>();
        SeedThreads.SHARED.run(from, count, seed -> {
            try {
                LifeReach run = life(seed, plan(seed)).run();
                synchronized (total) {
                    return goesOn.test(total.updateAndGet(sum -> sum.plus(run)));
                }
            } catch (SimFailure e) {
                failed.add(seed);
                return false;
            }
        });
        if (!failed.isEmpty()) {
            throw shortest(failed.first());
        }
        return total.get();
    }

    private Reach nothing() {
        SortedMap<String, Integer> pairs = new TreeMap<>();
        LifeReach.possiblePairs(possible().possible()).forEach(pair -> pairs.put(pair.toString(), 0));
        return new Reach(0, pairs, new TreeMap<>());
    }

    /**
     * Runs one seed.
     *
     * @param seed the seed
     * @param items the numbers of the items of its plan that happen; empty for all
     * @return the story of the run, a line for each event
     * @throws SimFailure after a violation
     * @throws IllegalArgumentException if the plan lacks an item, or one that an item needs is left out
     */
    public List<String> repeat(long seed, Set<Integer> items) {
        if (plan(seed).only(items).numbers().size() < items.size()) {
            throw new IllegalArgumentException("seed " + seed + " cannot run with only " + new TreeSet<>(items)
                    + "; a trouble needs the step before it, and some items need a feature. Its plan is: "
                    + plan(seed));
        }
        Life life = life(seed, items.isEmpty() ? plan(seed) : plan(seed).only(items));
        life.run();
        return life.story();
    }

    /**
     * Returns whether the plan of a seed has an ingredient.
     *
     * @hidden
     */
    public boolean plans(long seed, Ingredient ingredient) {
        return plan(seed).has(ingredient);
    }

    /**
     * Runs a short life whose only step removes the leader. Few random plans do that, and a fault often follows at once.
     *
     * @hidden
     */
    public void removeTheLeader(long seed) {
        repeatedBy((same, items) -> "the same test")
                .life(seed, new LifePlan(List.of()))
                .removeTheLeader();
    }

    LifePlan plan(long seed) {
        return LifePlan.of(seed, possible());
    }

    Life life(long seed, LifePlan plan) {
        SimSetup setup = SimSetup.swarm(protocols.get(0), seed)
                .withLater(0, protocols.stream().skip(1).toArray(ProtocolFactory[]::new));
        String items = plan.numbers().stream().map(String::valueOf).collect(Collectors.joining(","));
        // The contract for protocols demands neither long links nor smooth steps. The limits for both fit only the load
        // of the
        // simulator's application.
        boolean isDemanding = preset.possible().contains(Ingredient.FAULTS)
                && maker.application().isEmpty();
        LifeDistance distance = isDemanding ? LifeDistance.of(seed, plan) : LifeDistance.NONE;
        return new Life(setup, plan, distance, isDemanding, maker, replay.apply(seed, items));
    }

    /** Repeats a failed seed with fewer and fewer items. */
    SimFailure shortest(long seed) {
        LifePlan whole = plan(seed);
        Function<List<Integer>, Optional<SimFailure>> failure = items ->
                RandomScenario.failure(() -> life(seed, whole.only(items)).run());
        Optional<String> kind = failure.apply(whole.numbers()).map(LifeSearch::kindOf);
        Predicate<List<Integer>> failsAlike =
                items -> whole.only(items).numbers().size() == items.size()
                        && failure.apply(items).map(LifeSearch::kindOf).equals(kind);
        return failure.apply(Fewest.of(whole.numbers(), failsAlike))
                .orElseGet(
                        () -> new SimFailure("seed " + seed + " failed only once, so it is not deterministic", null));
    }

    /** Returns the first words of a violation, without those that have numbers. */
    private static String kindOf(SimFailure failure) {
        return Stream.of(failure.getMessage().split("\\s+"))
                .filter(word -> word.matches("[a-z]+"))
                .limit(KIND_WORDS)
                .collect(Collectors.joining(" "));
    }
}

package io.quorate.testkit.sim;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.internal.verdict.Excerpt;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs a cluster through random steps from one seed. Subclasses choose the steps. A failure lists them.
 *
 * @hidden
 */
public abstract class RandomScenario {
    public final SimCluster cluster;
    public final Randomness random;
    private final List<String> story = new ArrayList<>();
    private long number;

    /** Creates a cluster before its first event. The part names the sequence of random numbers. */
    public RandomScenario(long seed, String part, Function<Randomness, SimSetup> setup) {
        random = Randomness.of(seed, part);
        SimSetup chosen = setup.apply(random);
        cluster = chosen.storesState() ? SimCluster.withStoredState(chosen) : new SimCluster(chosen);
    }

    public RandomScenario(Randomness random, SimCluster cluster) {
        this.random = random;
        this.cluster = cluster;
    }

    /** Runs scenarios, and returns their failure instead of throwing it. */
    public static Optional<SimFailure> failure(Runnable scenarios) {
        try {
            scenarios.run();
            return Optional.empty();
        } catch (SimFailure e) {
            return Optional.of(e);
        }
    }

    /** Runs all steps, and then checks the answers to all clients. */
    public final <T> T play(Supplier<T> steps) {
        try {
            T result = steps.get();
            cluster.checkHistory();
            return result;
        } catch (SimFailure e) {
            throw told(e);
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            throw told(new SimFailure("an exception ends the run: " + e, e));
        }
    }

    private SimFailure told(SimFailure failure) {
        return failure.told(
                setup().seed(),
                "seed " + setup().seed() + " of " + getClass().getSimpleName() + " under "
                        + setup().factory().name() + ":\n  " + Excerpt.end(story, "\n  ", 2_500)
                        + replay().map(command -> "\nreplay it with " + command).orElse(""),
                cluster.trace());
    }

    /** Returns the command that repeats this run, if there is one. */
    public Optional<String> replay() {
        return Optional.empty();
    }

    public final SimSetup setup() {
        return cluster.world.setup;
    }

    public final void tell(String step) {
        story.add(cluster.nowMillis() + ": " + step);
    }

    public final List<String> story() {
        return List.copyOf(story);
    }

    public final String anyNode() {
        return random.any(cluster.names());
    }

    /** Returns a random protocol that all nodes know. */
    public final String anyProtocol() {
        return random.any(List.copyOf(cluster.world.protocols.keySet()));
    }

    /** Returns a command that no other client proposes. */
    public final String command(String kind) {
        return kind + ++number;
    }

    /** Sends a read or a command to a random node. */
    public final void request(double reads) {
        String node = anyNode();
        if (random.chance(reads)) {
            cluster.read(node);
        } else {
            cluster.propose(node, command("c"));
        }
    }

    /** Sends requests for some time, or until a condition is true. */
    public final void serve(long millis, int longestPause, BooleanSupplier done) {
        long end = cluster.nowMillis() + millis;
        while (cluster.nowMillis() < end && !done.getAsBoolean()) {
            request(0.2);
            cluster.runFor(random.between(1, longestPause));
        }
    }

    /** Ends all faults, and starts all nodes. */
    public final void repair() {
        cluster.heal();
        cluster.world.speeds.uneven(false);
        cluster.world.network.wildNumbers(false);
        cluster.names().forEach(cluster::restart);
    }

    public static List<String> members(Configuration configuration) {
        return configuration.members().stream()
                .map(member -> member.id().text())
                .toList();
    }

    public static List<String> voters(Configuration configuration) {
        return configuration.voterIds().stream().map(NodeId::text).toList();
    }
}

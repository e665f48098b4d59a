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
 */
abstract class RandomScenario {
    final SimCluster cluster;
    final Randomness random;
    private final List<String> story = new ArrayList<>();
    private long number;

    /** Creates a cluster before its first event. The part names the sequence of random numbers. */
    RandomScenario(long seed, String part, Function<Randomness, SimSetup> setup) {
        random = Randomness.of(seed, part);
        SimSetup chosen = setup.apply(random);
        cluster = chosen.storesState() ? SimCluster.withStoredState(chosen) : new SimCluster(chosen);
    }

    RandomScenario(Randomness random, SimCluster cluster) {
        this.random = random;
        this.cluster = cluster;
    }

    /** Runs all steps, and then checks the answers to all clients. */
    final <T> T play(Supplier<T> steps) {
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
    Optional<String> replay() {
        return Optional.empty();
    }

    final SimSetup setup() {
        return cluster.world.setup;
    }

    final void tell(String step) {
        story.add(cluster.nowMillis() + ": " + step);
    }

    final List<String> story() {
        return List.copyOf(story);
    }

    final String anyNode() {
        return random.any(cluster.names());
    }

    /** Returns a random protocol that all nodes know. */
    final String anyProtocol() {
        return random.any(List.copyOf(cluster.world.protocols.keySet()));
    }

    /** Returns a command that no other client proposes. */
    final String command(String kind) {
        return kind + ++number;
    }

    /** Sends a read or a command to a random node. */
    final void request(double reads) {
        String node = anyNode();
        if (random.chance(reads)) {
            cluster.read(node);
        } else {
            cluster.propose(node, command("c"));
        }
    }

    /** Sends requests for some time, or until a condition is true. */
    final void serve(long millis, int longestPause, BooleanSupplier done) {
        long end = cluster.nowMillis() + millis;
        while (cluster.nowMillis() < end && !done.getAsBoolean()) {
            request(0.2);
            cluster.runFor(random.between(1, longestPause));
        }
    }

    /** Ends all faults, and starts all nodes. */
    final void repair() {
        cluster.heal();
        cluster.world.speeds.uneven(false);
        cluster.world.network.wildNumbers(false);
        cluster.names().forEach(cluster::restart);
    }

    static List<String> members(Configuration configuration) {
        return configuration.members().stream()
                .map(member -> member.id().text())
                .toList();
    }

    static List<String> voters(Configuration configuration) {
        return configuration.voterIds().stream().map(NodeId::text).toList();
    }
}

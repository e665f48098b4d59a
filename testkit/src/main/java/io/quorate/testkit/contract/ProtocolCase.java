package io.quorate.testkit.contract;

import io.quorate.api.Configuration;
import io.quorate.spi.Admission;
import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.core.CoreCluster;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;

/** The common part of protocol tests: clusters of cores, and methods that wait. */
@ExtendWith(ClauseFailure.class)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class ProtocolCase implements Extension {
    /** Long enough for any election: 20 s. */
    static final int TIMEOUT = 2_000;

    private volatile Optional<CoreCluster> newest = Optional.empty();

    /**
     * Returns the factory of the protocol's cores.
     *
     * @return a factory with its usual settings
     */
    protected abstract ProtocolFactory factory();

    final CoreCluster cluster(int size, long seed) {
        return cluster(Configuration.genesis(factory().name(), CoreCluster.members(size)), seed);
    }

    final CoreCluster cluster(Configuration first, long seed) {
        CoreCluster cluster = CoreCluster.of(factory(), first, seed);
        newest = Optional.of(cluster);
        return cluster;
    }

    /** Returns the actions of this test in its newest cluster. */
    final Optional<String> actions() {
        return newest.map(CoreCluster::toString);
    }

    final CoreCluster led(int size, long seed) {
        CoreCluster cluster = cluster(size, seed);
        leader(cluster);
        return cluster;
    }

    static String leader(CoreCluster cluster) {
        until(cluster, "a node leads", () -> cluster.leader().isPresent(), TIMEOUT);
        return cluster.leader().orElseThrow();
    }

    static List<String> followers(CoreCluster cluster) {
        return others(cluster, leader(cluster));
    }

    static List<String> others(CoreCluster cluster, String... without) {
        return cluster.names().stream()
                .filter(name -> !List.of(without).contains(name))
                .toList();
    }

    /** Repeats a request until it is accepted. A leader may be new, or not ready for a change yet. */
    static void accepted(CoreCluster cluster, Supplier<Admission> request) {
        for (int i = 0; i < TIMEOUT; i++) {
            if (request.get() == Admission.ACCEPTED) {
                return;
            }
            cluster.run(1);
        }
        throw new AssertionError(
                "Expected within " + TIMEOUT + " ticks: the leader accepts. Its last answer: " + request.get());
    }

    static void propose(CoreCluster cluster, String command) {
        accepted(cluster, () -> cluster.propose(leader(cluster), command));
    }

    /** Runs the cluster until a condition is true. A failure names the condition. */
    static void until(CoreCluster cluster, String expected, BooleanSupplier condition, int ticks) {
        for (int i = 0; !condition.getAsBoolean(); i++) {
            if (i == ticks) {
                throw new AssertionError("Expected within " + ticks + " ticks, but still false: " + expected);
            }
            cluster.run(1);
        }
    }

    static void untilDecides(CoreCluster cluster, String node, String command) {
        until(cluster, node + " decides " + command, () -> cluster.decided(node).contains(command), TIMEOUT);
    }

    static void untilLeaderDecides(CoreCluster cluster, String command) {
        until(
                cluster,
                "a leader decides " + command,
                () -> cluster.decided(leader(cluster)).contains(command),
                TIMEOUT);
    }

    static void untilAllHaveDecided(CoreCluster cluster, String command) {
        untilAll(cluster, "decide " + command, name -> cluster.decided(name).contains(command));
    }

    static void untilAll(CoreCluster cluster, String expected, Predicate<String> node) {
        until(cluster, "all nodes " + expected, () -> cluster.names().stream().allMatch(node), TIMEOUT);
    }

    /** Proposes a command and waits until all nodes have decided it. */
    static void decide(CoreCluster cluster, String command) {
        propose(cluster, command);
        untilAllHaveDecided(cluster, command);
    }

    /** Returns the decided entries of a node without the no-ops. */
    static List<String> commands(CoreCluster cluster, String node) {
        return cluster.decided(node).stream().filter(text -> !text.isEmpty()).toList();
    }
}

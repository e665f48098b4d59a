package io.quorate.system.sim.searches;

import io.quorate.api.Change;
import io.quorate.api.Change.Result;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.RandomScenario;
import io.quorate.testkit.sim.SimCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Random requests of operators. Each uses the configuration that its replica knows. */
final class ScriptedRequests {
    private final SimCluster cluster;
    private final Randomness random;
    private int number;

    /** A requested change, with the configuration on which it is based, the node and its current process. */
    record Asked(String what, Configuration base, String node, Replica<?> replica, Change change) {
        /**
         * True if the change may still happen, although its caller is dead or knows no result. Nothing can replace a
         * configuration twice.
         */
        boolean mayStillHappen(Configuration now) {
            Result result = change.result().toCompletableFuture().getNow(new Result.Unknown("no result yet"));
            return result instanceof Result.Unknown && now.id() <= base.id();
        }

        @Override
        public String toString() {
            return "\n  " + what + " at " + node + ": " + change.progress();
        }
    }

    ScriptedRequests(SimCluster cluster, Randomness random) {
        this.cluster = cluster;
        this.random = random;
    }

    /** Sends a random request to some replica. Returns empty if no replica takes part. */
    Optional<Asked> ask() {
        List<String> able = cluster.names().stream()
                .filter(name -> configuration(name).isPresent())
                .toList();
        if (able.isEmpty()) {
            return Optional.empty();
        }
        String node =
                random.chance(0.4) ? cluster.leader().filter(able::contains).orElse(able.get(0)) : random.any(able);
        return Optional.of(ask(node, configuration(node).orElseThrow()));
    }

    private Asked ask(String node, Configuration now) {
        List<String> others = others(now);
        return switch ((int) random.below(16)) {
            case 0, 1, 2 -> voters(node, random.some(cluster.names(), 1 + 2 * (int) random.below(3)));
            case 3 -> voters(node, without(now, cluster.leader().orElse(node)));
            case 4 -> voters(node, without(now, node));
            case 5 -> voters(node, others.stream().limit(now.voters().size()).toList());
            case 6, 7 ->
                voters(
                        node,
                        Stream.concat(
                                        RandomScenario.voters(now).stream(),
                                        others.stream().limit(1))
                                .toList());
            case 8 -> voters(node, without(now, random.any(RandomScenario.voters(now))));
            default -> askForLess(node, now, others);
        };
    }

    /** Requests a change that keeps the voters. */
    private Asked askForLess(String node, Configuration now, List<String> others) {
        return switch ((int) random.below(7)) {
            case 0 -> {
                NodeId who = NodeId.of(others.isEmpty() ? node : random.any(others));
                boolean wait = random.chance(0.5);
                yield asked("learner " + who, node, (replica, from) -> replica.addLearner(who, wait));
            }
            case 1 -> {
                NodeId who = now.learners().isEmpty()
                        ? NodeId.of(node)
                        : now.learners().get(0).id();
                yield asked("no learner " + who, node, (replica, from) -> replica.removeLearner(who));
            }
            case 2 -> transfer(node, random.any(RandomScenario.voters(now)));
            case 3 -> asked("text", node, from -> from.withMetadata(Map.of("text", "t" + ++number)));
            case 4 ->
                asked(
                        "learners",
                        node,
                        from -> from.withLearners(others.stream().limit(2).toArray(String[]::new)));
            default -> anotherProtocol(node, now);
        };
    }

    private Asked anotherProtocol(String node, Configuration now) {
        String protocol = random.any(List.copyOf(cluster.world.protocols.keySet()));
        if (protocol.equals(now.protocol())) {
            return voters(node, random.some(cluster.names(), 3));
        }
        return asked("protocol " + protocol, node, from -> from.withProtocol(protocol));
    }

    /** Removes the nodes that lost their directories. */
    Asked withoutTheLost(String node, List<String> lost) {
        List<String> rest =
                new ArrayList<>(RandomScenario.voters(configuration(node).orElseThrow()));
        rest.removeAll(lost);
        return asked(
                "voters " + rest + " without " + lost,
                node,
                from -> from.withVoters(rest.toArray(String[]::new)).retaining(false));
    }

    private Asked transfer(String node, String to) {
        return asked("leader " + to, node, (replica, from) -> replica.transferLeadership(NodeId.of(to)));
    }

    Asked voters(String node, List<String> wanted) {
        if (wanted.isEmpty()) {
            return transfer(node, node);
        }
        boolean retain = random.chance(0.3);
        Optional<String> leader = random.chance(0.3) ? Optional.of(random.any(wanted)) : Optional.empty();
        return asked(
                "voters " + wanted + (retain ? " retaining" : "")
                        + leader.map(name -> " led by " + name).orElse(""),
                node,
                from -> {
                    Configuration next =
                            from.withVoters(wanted.toArray(String[]::new)).retaining(retain);
                    return leader.map(next::withLeader).orElse(next);
                });
    }

    private Asked asked(String what, String node, UnaryOperator<Configuration> request) {
        return asked(what, node, (replica, from) -> replica.reconfigure(request.apply(from)));
    }

    private Asked asked(String what, String node, BiFunction<Replica<?>, Configuration, Change> request) {
        Replica<?> replica = cluster.replica(node).orElseThrow();
        Configuration base = configuration(node).orElseThrow();
        return new Asked(what, base, node, replica, request.apply(replica, base));
    }

    // Nodes and configurations

    Optional<Configuration> configuration(String node) {
        return cluster.replicaStatus(node).flatMap(ReplicaStatus::configuration);
    }

    /** Returns members with a lost directory: their current incarnation is another one. */
    List<String> lost(Configuration configuration) {
        return configuration.members().stream()
                .filter(member -> cluster.names().contains(member.id().text()))
                .filter(member -> !cluster.epochs()
                        .member(member.id().text())
                        .incarnation()
                        .equals(member.incarnation()))
                .map(member -> member.id().text())
                .toList();
    }

    private List<String> others(Configuration now) {
        return cluster.names().stream()
                .filter(name -> !now.isVoter(NodeId.of(name)))
                .toList();
    }

    private static List<String> without(Configuration now, String node) {
        return RandomScenario.voters(now).stream()
                .filter(name -> !name.equals(node))
                .toList();
    }
}

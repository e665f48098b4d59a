package io.quorate.testkit.internal.life;

import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.Role;
import io.quorate.internal.data.Trust;
import io.quorate.spi.support.Invariant;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A command that has thrown on the leader, but cannot fail because a trusted process is lost. This is the only case in which a search's
 * operator helps with a command that throws, so any other wait ends the run with a timeout.
 *
 * @param leader the node whose health asks for help
 * @param index the log index of the command
 * @param lost the trusted processes that the health names, and that have really ended or are faulty
 */
public record BlockedCommand(SimNode leader, long index, List<Trust.NodeProcess> lost) {
    private static final Pattern ADVICE =
            Pattern.compile("the command at log index (\\d+) has thrown here, but cannot fail alone[^\\[]*\\[([^]]+)]");
    private static final Duration SKIP_TIMEOUT = Duration.ofSeconds(2);

    /** Reads the health of a leader. Checks that it names only trusted processes, and does not claim to serve. */
    public static Optional<BlockedCommand> on(
            SimCluster cluster, SimNode leader, List<SimNode> machines, Predicate<SimNode> isFaulty) {
        Optional<ReplicaStatus> status = leader.replicaStatus().filter(own -> own.role() == Role.LEADER);
        Matcher advice = ADVICE.matcher(status.map(own -> own.health().detail()).orElse(""));
        if (!advice.find() || Long.parseLong(advice.group(1)) > status.get().decided()) {
            return Optional.empty();
        }
        long index = Long.parseLong(advice.group(1));
        List<NodeId> named =
                Stream.of(advice.group(2).split(", ")).map(NodeId::of).toList();
        List<Trust.NodeProcess> trusted = cluster.world.trust.at(index);
        Invariant.check(
                status.get().health().state() != Health.State.SERVING
                        && trusted.stream()
                                .map(Trust.NodeProcess::node)
                                .toList()
                                .containsAll(named),
                () -> leader.place + " reports " + status.get().health() + ", and the trusted processes are "
                        + trusted);
        List<Trust.NodeProcess> lost = trusted.stream()
                .filter(process -> named.contains(process.node()))
                .filter(process ->
                        machines.stream().noneMatch(one -> runs(cluster, one, process) && !isFaulty.test(one)))
                .toList();
        return lost.isEmpty() ? Optional.empty() : Optional.of(new BlockedCommand(leader, index, lost));
    }

    /** True if a process is the present one of a machine. */
    public static boolean runs(SimCluster cluster, SimNode machine, Trust.NodeProcess process) {
        return machine.running()
                && cluster.world
                        .network
                        .listener(machine.place)
                        .filter(listener -> listener.hello().start().id() == process.start())
                        .isPresent();
    }

    /** Returns the machines on which a lost process still runs. The advice tells the operator to stop them before a skip. */
    public List<SimNode> stillRunning(SimCluster cluster, List<SimNode> machines) {
        return machines.stream()
                .filter(machine -> lost.stream().anyMatch(process -> runs(cluster, machine, process)))
                .toList();
    }

    /** Runs {@code admin skip} on the leader, and returns what it has answered. */
    public String skip(SimCluster cluster) {
        try {
            SimOperator.at(cluster, leader.place.text(), SKIP_TIMEOUT).skip(index);
            return "done";
        } catch (IOException e) {
            return e.getMessage();
        }
    }
}

package io.quorate.testkit.internal.life;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.SimNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds a smallest set of machines with which any Raft or Paxos could go on. It contains a quorum of:
 *
 * <ul>
 *   <li>the latest decided configuration;
 *   <li>each later configuration on the disks of these machines;
 *   <li>the last configuration of the previous epoch, if none of these machines has opened the new one.
 * </ul>
 *
 * @param decided all decided configurations, the first one first
 */
record SmallestQuorum(List<Configuration> decided) {
    private static final int ATTEMPTS = 4;

    /** True if a quorum for an election and one for a decision consist of certain voters. */
    static boolean hasQuorum(Configuration configuration, Predicate<Member> isThere) {
        int needed = Math.max(
                configuration.quorums().prepare(), configuration.quorums().accept());
        List<Member> leaving = configuration.leaving();
        return configuration.voters().stream().filter(isThere).count() >= needed
                && (leaving.isEmpty() || leaving.stream().filter(isThere).count() > leaving.size() / 2);
    }

    /** Chooses such a set at random; empty if no quorum is left. */
    Optional<List<SimNode>> among(List<SimNode> machines, Randomness random) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            // One machine with a configuration that can never be decided must not spoil all sets.
            List<SimNode> chosen = new ArrayList<>();
            for (SimNode machine : random.some(machines, machines.size())) {
                chosen.add(machine);
                if (suffice(chosen)) {
                    return Optional.of(withoutSurplus(chosen));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the hardest set, if there is one: a machine that lags, and only such others as it has never heard of. */
    Optional<List<SimNode>> ofStrangers(List<SimNode> machines) {
        return machines.stream()
                .filter(laggard -> !SimMachines.isBlank(laggard))
                .map(laggard -> machines.stream()
                        .filter(one -> one == laggard || !knows(laggard, one))
                        .toList())
                .filter(this::suffice)
                .map(this::withoutSurplus)
                .filter(set -> set.stream().anyMatch(one -> !set.stream().allMatch(other -> knows(one, other))))
                .findFirst();
    }

    private static boolean knows(SimNode machine, SimNode other) {
        return SimMachines.isBlank(machine)
                || Stream.concat(
                                Stream.of(machine.disk.epoch().configuration()),
                                machine.disk.configurationsAfter(0).stream())
                        .anyMatch(configuration -> SimMachines.isIn(configuration, other));
    }

    private List<SimNode> withoutSurplus(List<SimNode> chosen) {
        for (SimNode machine : chosen) {
            List<SimNode> fewer = new ArrayList<>(chosen);
            fewer.remove(machine);
            if (suffice(fewer)) {
                return withoutSurplus(fewer);
            }
        }
        return chosen;
    }

    boolean suffice(List<SimNode> machines) {
        Configuration latest = decided.get(decided.size() - 1);
        List<SimNode> formed =
                machines.stream().filter(one -> !SimMachines.isBlank(one)).toList();
        List<Configuration> needed = new ArrayList<>(List.of(latest));
        formed.forEach(machine -> needed.addAll(machine.disk.configurationsAfter(latest.id())));
        if (formed.stream().noneMatch(machine -> hasOpened(machine, latest))) {
            decided.stream()
                    .filter(one -> one.epoch() < latest.epoch())
                    .reduce((earlier, later) -> later)
                    .ifPresent(needed::add);
        }
        // A machine that has moved counts only once its new address is decided.
        List<SimNode> findable = machines.stream()
                .filter(machine ->
                        !SimMachines.isIn(latest, machine) || latest.members().contains(SimMachines.member(machine)))
                .toList();
        return needed.stream().allMatch(configuration -> hasQuorum(configuration, voter -> has(findable, voter)));
    }

    private static boolean has(List<SimNode> machines, Member voter) {
        return machines.stream().anyMatch(one -> one.disk.incarnation().equals(Optional.of(voter.incarnation())));
    }

    private static boolean hasOpened(SimNode machine, Configuration latest) {
        return machine.disk.epoch().number() >= latest.epoch();
    }
}

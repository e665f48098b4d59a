package io.quorate.system.sim.searches;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.spi.Admission;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.Status;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.RandomScenario;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimSessions;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs one seed of hand-overs. The cluster serves clients while its members, learners and protocol change repeatedly.
 * The next change begins before the last one has reached all nodes, and nodes and links fail. In the end, all faults
 * are repaired. Then the members of the last epoch must agree and decide commands.
 */
public final class HandOvers extends RandomScenario {
    private static final int SPARES = 3;
    private static final int CHANGES = 5;
    private static final int LONGEST_PAUSE_MILLIS = 30;
    private static final long RECOVERY_MILLIS = 40_000;
    private static final int KEPT_ENTRIES = 100;
    /** The number of epochs without faults, enough to see different orders of the last messages of an epoch. */
    private static final int HEALTHY_EPOCHS = 5;
    /** The number of requests of each epoch without faults. */
    private static final int REQUESTS = 12;
    /** Shorter than the time after which an origin repeats its commands because the leader is silent. */
    private static final long SOON_MILLIS = 250;

    private final SimSessions sessions;
    private final Randomness healthy = Randomness.of(setup().seed(), "healthy");
    private int accepted;
    private long soonMillis = SOON_MILLIS;

    /**
     * Creates a run before its first event.
     *
     * @param setup the first state of the cluster
     * @param others protocols for later epochs
     */
    public HandOvers(SimSetup setup, ProtocolFactory... others) {
        super(
                setup.seed(),
                "hand-overs",
                random -> setup.withSnapshots(patient(setup.snapshots()), setup.transfers())
                        .withLater(SPARES, others));
        sessions = new SimSessions(cluster);
    }

    /** Lets the log keep the entries of slightly lagging voters. Their clients would wait for a snapshot. */
    private static SnapshotPolicy patient(SnapshotPolicy policy) {
        return new SnapshotPolicy(
                policy.entries(),
                policy.bytes(),
                policy.step(),
                policy.margin(),
                policy.marginBytes(),
                Math.max(policy.maxEntries(), KEPT_ENTRIES),
                policy.maxBytes());
    }

    /**
     * Sets the time in which the repaired cluster must decide each command.
     *
     * @param millis virtual time; use more for protocols that do not repeat lost messages after a reconnect
     * @return this run
     */
    public HandOvers decidingWithin(long millis) {
        soonMillis = millis;
        return this;
    }

    /**
     * Runs the seed to its end.
     *
     * @return the number of accepted stop-signs
     * @throws SimFailure with the seed and the steps, after any error
     */
    public int run() {
        return play(() -> {
            cluster.runUntil(() -> cluster.leader().isPresent(), 10_000);
            cluster.world.speeds.uneven(true);
            for (int i = 0; i < CHANGES; i++) {
                trouble();
                change();
                serve(random.between(1, 900), LONGEST_PAUSE_MILLIS, () -> false);
            }
            heal();
            sessions.check();
            return accepted;
        });
    }

    /** Crashes or isolates a node for a while. */
    private void trouble() {
        String node = anyNode();
        long begin = cluster.nowMillis() + random.below(400);
        long end = begin + random.between(50, 2_500);
        int kind = (int) random.below(5);
        if (kind < 3) {
            List<String> victims = kind == 0
                    ? cluster.names()
                    : List.of(kind == 1 ? node : cluster.leader().orElse(node));
            tell("crash of " + victims + " from " + begin + " to " + end);
            cluster.at(begin, () -> victims.forEach(cluster::crash));
            cluster.at(end, () -> victims.forEach(cluster::restart));
        } else if (kind == 3) {
            tell("isolation of " + node + " from " + begin + " to " + end);
            cluster.at(begin, () -> cluster.isolate(node));
            cluster.at(end, cluster::heal);
        }
    }

    private void change() {
        List<String> names = new ArrayList<>(cluster.names());
        List<String> voters = random.some(names, random.chance(0.2) ? 1 : random.chance(0.8) ? 3 : 5);
        names.removeAll(voters);
        List<String> learners = random.chance(0.4) ? List.of(random.any(names)) : List.of();
        String protocol = anyProtocol();
        boolean names1 = random.chance(0.6);
        long until = cluster.nowMillis() + 15_000;
        Admission answer = Admission.NOT_LEADER;
        while (answer != Admission.ACCEPTED && cluster.nowMillis() < until) {
            serve(20, LONGEST_PAUSE_MILLIS, () -> false);
            answer = cluster.epochs()
                    .handOver(now -> now.withVoters(voters.toArray(String[]::new))
                            .withLearners(learners.toArray(String[]::new))
                            .withProtocol(protocol)
                            .withLeader(names1 ? voters.get(0) : voters.get(voters.size() - 1)));
        }
        accepted += answer == Admission.ACCEPTED ? 1 : 0;
        tell(voters + " + " + learners + " under " + protocol + ": " + answer);
    }

    private void heal() {
        cluster.runFor(3_000);
        repair();
        sessions.finish();
        cluster.await(
                () -> "the members of the last epoch agree, and all sessions are answered: " + sessions,
                () -> last().filter(
                                now -> sessions.isSettled() && cluster.epochs().converged(members(now), now.epoch()))
                        .isPresent(),
                RECOVERY_MILLIS);
        for (String member : members(last().orElseThrow())) {
            Operation fresh = cluster.propose(member, command("fresh"));
            cluster.await(() -> member + " decides " + fresh, fresh::isDecided, 10_000);
        }
        // A disk may still be busy with a write that began while it was slow.
        cluster.await(() -> "all writes are on disk", this::isDurable, RECOVERY_MILLIS);
        serveWithoutFaults(voters(last().orElseThrow()));
    }

    private boolean isDurable() {
        return cluster.names().stream()
                .flatMap(name -> cluster.status(name).stream())
                .allMatch(status -> status.durable() == status.last());
    }

    /**
     * Checks the service without faults. Every request must be answered soon, also during changes of the leader and the
     * epoch. Tests with faults cannot check this, because any request may fail.
     */
    private void serveWithoutFaults(List<String> voters) {
        during(voters, () -> {});
        during(voters, () -> {
            NodeId to = NodeId.of(healthy.any(voters));
            cluster.leader().flatMap(cluster::replica).ifPresent(leader -> leader.transferLeadership(to));
        });
        for (int i = 0; i < HEALTHY_EPOCHS; i++) {
            during(
                    voters,
                    () -> cluster.leader()
                            .ifPresent(leader -> cluster.epochs().handOver(now -> now.withLeader(leader))));
        }
    }

    private void during(List<String> voters, Runnable change) {
        List<Operation> asked = new ArrayList<>();
        long when = healthy.below(REQUESTS);
        for (int i = 0; i < REQUESTS; i++) {
            if (i == when) {
                change.run();
            }
            boolean isRead = healthy.chance(0.2);
            String node = healthy.any(voters);
            asked.add(isRead ? cluster.read(node) : cluster.propose(node, command("healthy")));
            cluster.runFor(healthy.below(8));
        }
        cluster.await(
                () -> "there are no faults, and all requests are answered: " + asked,
                () -> asked.stream().allMatch(Operation::isDecided),
                soonMillis);
    }

    /** Returns the configuration of the newest epoch with a leader. */
    private Optional<Configuration> last() {
        return cluster.leader().flatMap(cluster::status).map(Status::configuration);
    }
}

package io.quorate.testkit.sim;

import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.session.SessionBounds;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.support.Randomness;
import io.quorate.spi.support.Ticks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Lets remote clients use a cluster during faults of the nodes and of their own connections, changes of the members, and
 * upgrades. Afterwards, every client must be served again, every future must end, and the nodes must release all memory
 * of the clients.
 */
public final class ClientSimulation extends RandomScenario {
    private static final long HORIZON_MILLIS = 9_000;
    private static final long RECOVERY_MILLIS = 60_000;
    private static final int CLIENTS = 3;
    private static final int BURSTS = 40;
    private static final int MOST_FAULTS = 10;
    /** Some commands are larger, so that nodes refuse them. */
    private static final int SMALL_COMMAND_BYTES = 1_000;

    private final String replay;
    private final RemoteHistory history = new RemoteHistory(cluster);
    private final List<RemoteUser> users = new ArrayList<>();
    private final List<RemoteFollower> followers = new ArrayList<>();
    private Optional<RemoteJob> job = Optional.empty();

    private ClientSimulation(SimSetup setup, String replay) {
        super(
                Randomness.of(setup.seed(), "remote clients"),
                new SimCluster(new SimWorld(setup, Optional.empty(), true, setup.storesState())));
        this.replay = replay;
    }

    /**
     * Runs consecutive seeds on all processors, and stops after the first failure.
     *
     * @param protocols the first protocol of the cluster, and others to which it may switch; used by several threads
     * @param from the first seed
     * @param count the number of seeds
     * @param replay the command that repeats a seed, without the seed at its end
     * @return how often each kind of outcome and each situation occurred
     * @throws SimFailure of the lowest seed that failed, with its last events
     */
    public static Map<String, Integer> run(List<ProtocolFactory> protocols, long from, int count, String replay) {
        Map<String, Integer> totals = new TreeMap<>(Map.of("seeds", count));
        Seeds.results(
                        seed -> setupOf(protocols, seed),
                        from,
                        count,
                        setup -> new ClientSimulation(setup, replay).once())
                .forEach(counts -> counts.forEach((what, times) -> totals.merge(what, times, Integer::sum)));
        return totals;
    }

    private static SimSetup setupOf(List<ProtocolFactory> protocols, long seed) {
        Randomness random = Randomness.of(seed, "setup for clients");
        SimSetup setup = SimSetup.swarm(protocols.get(0), seed);
        if (random.chance(0.3)) {
            setup = setup.withNodes(3).withLater(1, protocols.stream().skip(1).toArray(ProtocolFactory[]::new));
        }
        ReplicaLimits usual = setup.limits();
        boolean isTight = random.chance(0.3);
        return setup.with(new ReplicaLimits(
                random.chance(0.9),
                Ticks.ofMillis(random.chance(0.5) ? 5_000 : 1_000),
                isTight ? 8 * SMALL_COMMAND_BYTES : usual.pendingBytes(),
                isTight ? SMALL_COMMAND_BYTES : usual.commandBytes(),
                usual.messageBytes(),
                usual.tailBytes(),
                usual.inboxBytes(),
                usual.waitingReads()));
    }

    @Override
    Optional<String> replay() {
        return Optional.of(replay + setup().seed());
    }

    private Map<String, Integer> once() {
        return play(() -> {
            tell(setup().limits() + ", " + setup().sessions());
            startClients();
            cluster.runFor(1_000);
            long begin = cluster.nowMillis();
            users.forEach(user -> user.process.disturb(HORIZON_MILLIS));
            scheduleFaults(begin);
            scheduleChanges(begin);
            for (int i = 0; i < BURSTS; i++) {
                cluster.at(begin + random.below(HORIZON_MILLIS), this::burst);
            }
            cluster.world.speeds.uneven(true);
            cluster.runFor(HORIZON_MILLIS + 1);
            repair();
            tell("all heals");
            awaitService();
            closeClients();
            cluster.world.checked(history::checkOrders);
            return history.counts;
        });
    }

    private boolean changesMembers() {
        return setup().later().spares() > 0;
    }

    private void startClients() {
        StateMachine<Ledger> machine =
                new Ledger(NodeId.of("client"), SimRelease.SECOND_VERSION, cluster.world).machine();
        for (int i = 0; i < CLIENTS; i++) {
            // A single seed may be removed before the client has learned of other members.
            List<String> seeds = changesMembers() || random.chance(0.7) ? cluster.names() : List.of(anyNode());
            RemoteUser user = new RemoteUser(cluster, history, new SimClient<>(cluster, machine, seeds));
            users.add(user);
            if (random.chance(0.5)) {
                followers.add(new RemoteFollower(cluster.world, history, user, random.chance(0.5)));
            }
        }
        followers.forEach(RemoteFollower::begin);
    }

    /** Each fault interrupts a burst. A whole plan would leave no time for service in so short a run. */
    private void scheduleFaults(long begin) {
        List<Fault> plan = FaultPlan.of(setup().seed(), cluster.names(), HORIZON_MILLIS, false);
        for (Fault fault : random.some(plan, (int) random.between(1, MOST_FAULTS))) {
            cluster.at(begin + fault.atMillis() - random.below(4), this::burst);
            cluster.at(begin + fault.atMillis(), () -> {
                tell(fault.toString());
                cluster.begin(fault);
            });
        }
        if (random.chance(0.3)) {
            cluster.at(
                    begin + random.below(HORIZON_MILLIS),
                    () -> random.any(users).process.pause(random.below(3_000)));
        }
    }

    private void scheduleChanges(long begin) {
        if (changesMembers()) {
            ScriptedWishes wishes = new ScriptedWishes(cluster, random);
            for (int i = 0; i < 3; i++) {
                cluster.at(
                        begin + random.below(HORIZON_MILLIS), () -> wishes.ask().ifPresent(this::follow));
            }
        }
        if (random.chance(0.2)) {
            cluster.names().forEach(node -> cluster.at(begin + random.below(HORIZON_MILLIS / 2), () -> upgrade(node)));
        }
    }

    private void follow(ScriptedWishes.Asked asked) {
        tell("asks " + asked.node() + " for " + asked.what());
        asked.change()
                .result()
                .thenAccept(
                        result -> history.count("change " + result.getClass().getSimpleName()));
    }

    private void upgrade(String node) {
        tell(node + " is upgraded");
        cluster.node(node).install(SimRelease.SECOND_VERSION);
        cluster.crash(node);
        cluster.restart(node);
    }

    // The workload

    /** Lets a client make several calls without waiting. */
    private void burst() {
        RemoteUser user = random.any(users);
        boolean usesSession = random.chance(0.25);
        for (long left = random.between(1, random.chance(0.3) ? 12 : 3); left > 0; left--) {
            if (usesSession) {
                useSession(user);
            } else {
                call(user);
            }
        }
    }

    private void call(RemoteUser user) {
        switch ((int) random.below(10)) {
            case 0, 1 -> user.query();
            case 2, 3 -> {
                var unused = user.query(random.chance(0.7) ? 0 : history.highest);
            }
            case 4 -> watch(user);
            default -> user.propose(anyCommand());
        }
    }

    private void watch(RemoteUser user) {
        CompletableFuture<?> answer = user.watch(random.between(-20, 4));
        if (random.chance(0.2)) {
            cluster.at(cluster.nowMillis() + random.below(200), () -> answer.cancel(false));
        }
    }

    private void useSession(RemoteUser user) {
        if (job.filter(open -> !open.isOver()).isEmpty()) {
            job = Optional.of(new RemoteJob(history, user, !setup().sessions().equals(SessionBounds.DEFAULT)));
            job.get().open();
        }
        job.get().propose(anyCommand());
        if (random.chance(0.1)) {
            job.get().moveTo(user);
        }
    }

    /** Nodes refuse a command of the second version until all have it. */
    private String anyCommand() {
        String text = command("c") + "x".repeat(random.chance(0.05) ? (int) random.below(2 * SMALL_COMMAND_BYTES) : 0);
        return random.chance(0.05) ? SimRelease.ofSecondVersion(text) : text;
    }

    // After the faults

    /** The new commands are enough to end all watches. */
    private void awaitService() {
        for (int round = 0; round < 2; round++) {
            users.forEach(this::awaitDecision);
        }
        cluster.await(
                () -> "the end of " + history.open() + ", and all commands for " + followers,
                () -> history.open().isEmpty() && followers.stream().allMatch(RemoteFollower::hasAll),
                RECOVERY_MILLIS);
    }

    private void awaitDecision(RemoteUser user) {
        Operation[] last = {user.propose(command("fresh"))};
        cluster.await(
                () -> "service for " + last[0] + ", " + user.client.health(),
                () -> {
                    if (last[0].outcome().isPresent() && !last[0].isDecided()) {
                        last[0] = user.propose(command("fresh"));
                    }
                    return last[0].isDecided();
                },
                RECOVERY_MILLIS);
    }

    private void closeClients() {
        followers.forEach(RemoteFollower::stop);
        users.forEach(user -> user.client.close());
        cluster.await(
                () -> "the release of all memory for clients on " + nodesWithClients(),
                () -> nodesWithClients().isEmpty(),
                RECOVERY_MILLIS);
    }

    private List<String> nodesWithClients() {
        return cluster.names().stream()
                .filter(name -> cluster.world
                        .network
                        .listener(cluster.node(name).place)
                        .filter(SimTransport::holdsClients)
                        .isPresent())
                .toList();
    }
}

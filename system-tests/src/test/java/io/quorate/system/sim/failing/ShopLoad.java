package io.quorate.system.sim.failing;

import io.quorate.api.Client;
import io.quorate.api.Consistency;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.SessionToken;
import io.quorate.spi.support.Randomness;
import io.quorate.system.sim.failing.Shop.Put;
import io.quorate.testkit.sim.SimCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** The clients of a {@link Shop}: commands that often throw, sessions, reads and subscribers, on the nodes and remote. */
final class ShopLoad {
    private static final List<List<String>> MIXES = List.of(
            List.of("put", "put", "put", "put", "put", "bug", "bad", "odd"),
            List.of("put", "put", "bug", "bad"),
            List.of("put", "put", "put", "bad"));

    private final Randomness random;
    private final ShopCluster cluster;
    private final SimCluster sim;
    private final ShopHistory history;
    private final Client<Shop> remote;
    private final List<String> prefixes;
    private final List<CompletableFuture<?>> remoteCommands = new ArrayList<>();
    private Optional<SessionToken> token = Optional.empty();
    private int number;
    private long lastRetry;

    /** The number of the first command of {@link #step} that may throw. */
    private long firstHarmful;

    ShopLoad(ShopCluster cluster, ShopHistory history, Client<Shop> remote) {
        this.cluster = cluster;
        this.sim = cluster.sim;
        this.history = history;
        this.remote = remote;
        random = Randomness.of(sim.world.setup.seed(), "shop load");
        prefixes = random.any(MIXES);
        subscribe("the remote client", remote, 0, () -> true);
    }

    /** Lets the first failure come at a random moment of the run. */
    void beginHarmlessly() {
        firstHarmful = number + random.below(80);
    }

    /** Subscribes to a process that has just started. */
    void started(String node) {
        Replica<Shop> replica = cluster.replica(node);
        subscribe(node, replica, 0, () -> sim.isUp(node) && cluster.replica(node) == replica);
    }

    private void subscribe(String name, Client<Shop> client, long after, BooleanSupplier runs) {
        if (sim.world.setup.hasSubscribers() && runs.getAsBoolean()) {
            var unused = client.subscribe(
                    after,
                    history.subscriber(
                            name, index -> sim.at(sim.nowMillis() + 100, () -> subscribe(name, client, index, runs))));
        }
    }

    void step() {
        step(random.any(sim.names()));
    }

    /** Sends one command or a burst through a node or the remote client, and reads on any node. */
    void step(String node) {
        long kind = random.below(10);
        for (int left = random.any(List.of(1, 1, 1, 2, 3, 6)); left > 0; left--) {
            if (kind < 2) {
                String name = name();
                CompletableFuture<Outcome<Integer>> sent = remote.propose(new Put(name));
                remoteCommands.add(sent);
                history.proposed(name, sent);
            } else if (kind < 4 && sim.isUp(node)) {
                inSession(cluster.replica(node));
            } else if (sim.isUp(node)) {
                var unused = propose(node, name());
            }
        }
        read(random.any(sim.names()), random.any(List.of(Consistency.values())));
        if (ShopReleases.hasReports(sim.world.setup.seed())) {
            boolean isLocal = sim.isUp(node) && random.chance(0.7);
            Client<Shop> client = isLocal ? cluster.replica(node) : remote;
            history.read((isLocal ? node : "the remote client") + " (a report)", true, client.query(new Shop.Lines()));
        }
    }

    /** Proposes several commands at once, of which most throw before the correction, and some also after it. */
    void burst(String node) {
        for (long left = random.between(2, 5); left > 0; left--) {
            var unused = propose(node, random.any(List.of("put", "bug", "bug", "bad", "bad")) + ++number);
        }
    }

    /** Proposes a command that throws until the correction. */
    CompletableFuture<Outcome<Integer>> proposeBuggy(String node) {
        return propose(node, "bug" + ++number);
    }

    /** Proposes a command that works in every release. */
    CompletableFuture<Outcome<Integer>> proposeGood(String node) {
        return propose(node, "put" + ++number);
    }

    private CompletableFuture<Outcome<Integer>> propose(String node, String name) {
        CompletableFuture<Outcome<Integer>> sent = cluster.replica(node).propose(new Put(name));
        history.proposed(name, sent);
        return sent;
    }

    private String name() {
        String name = (number < firstHarmful ? "put" : random.any(prefixes)) + ++number;
        return random.chance(0.15) ? name + "+" + name() : name;
    }

    void read(String node, Consistency consistency) {
        if (sim.isUp(node)) {
            Replica<Shop> replica = cluster.replica(node);
            history.read(node, consistency == Consistency.LINEARIZABLE, replica.read(Shop::view, consistency));
            if (random.chance(0.05)) {
                var unused = replica.snapshot();
            }
        }
    }

    /** Proposes a command in a new session, and repeats it later through any node. */
    private void inSession(Replica<Shop> replica) {
        if (token.isEmpty()) {
            var unused = replica.session().thenAccept(session -> token = Optional.of(session.token()));
            return;
        }
        SessionToken used = token.get();
        token = Optional.empty();
        String name = name();
        history.proposedInSession(name, replica.session(used).propose(new Put(name)));
        String other = random.any(sim.names());
        long retry = sim.nowMillis() + random.below(1_000);
        lastRetry = Math.max(lastRetry, retry);
        sim.at(retry, () -> {
            if (sim.isUp(other)) {
                history.proposedInSession(
                        name, cluster.replica(other).session(used).propose(new Put(name)));
            }
        });
    }

    /** True if all retries are sent, and the remote client has all outcomes. */
    boolean hasEnded() {
        return sim.nowMillis() > lastRetry && remoteCommands.stream().allMatch(CompletableFuture::isDone);
    }
}

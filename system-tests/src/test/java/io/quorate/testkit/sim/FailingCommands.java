package io.quorate.testkit.sim;

import io.quorate.api.Client;
import io.quorate.api.Consistency;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.Session;
import io.quorate.api.SessionToken;
import io.quorate.api.StateMachine;
import io.quorate.internal.admin.StateCheck;
import io.quorate.spi.support.Invariant;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.Shop.Put;
import io.quorate.testkit.sim.Shop.Release;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One random run with commands that write and then throw, on all nodes or on one. Nodes crash, close, are cut off, and return
 * with or without the correction. In the end, all answers must fit the state, and each replica has that state or is degraded.
 */
final class FailingCommands {
    private static final int STEPS = 40;
    private static final Pattern SKIP = Pattern.compile(" skip ([0-9]+)$");

    private final Randomness random;
    private final boolean isStored;
    private final ShopCluster cluster;
    private final SimCluster sim;
    private final ShopHistory history = new ShopHistory();
    private final Set<String> corrected = new TreeSet<>();
    private final Set<String> late = new TreeSet<>();
    private final List<CompletableFuture<?>> remoteCommands = new ArrayList<>();
    private final double troubleChance;
    private final double correctionChance;
    private Optional<SessionToken> token = Optional.empty();
    private int number;
    private int skips;

    /** What a run has reached. */
    record Report(int failed, int skips, int late, long fetched) {
        Report plus(Report other) {
            return new Report(failed + other.failed, skips + other.skips, late + other.late, fetched + other.fetched);
        }
    }

    FailingCommands(SimSetup setup) {
        random = Randomness.of(setup.seed(), "failing commands");
        isStored = setup.seed() % 2 == 1;
        troubleChance = random.any(List.of(0.03, 0.1, 0.25));
        correctionChance = random.any(List.of(0.0, 0.3, 0.7));
        cluster = new ShopCluster(setup, machine(Release.BUGGY));
        sim = cluster.sim;
    }

    private StateMachine<Shop> machine(Release release) {
        return Shop.plain(release, isStored).failingAlone();
    }

    Report run() {
        try {
            cluster.untilAllServe();
            Client<Shop> remote = new SimClient<>(sim, machine(Release.BUGGY), sim.names()).client();
            for (int i = 0; i < STEPS; i++) {
                work(remote);
                sim.runFor(random.any(List.of(0, 1, 1, 2, 5, 20, 150)));
                if (random.chance(troubleChance)) {
                    trouble(random.any(sim.names()));
                }
                noteLate();
            }
            check();
            return new Report(history.failed.size(), skips, late.size(), sim.snapshotsFetched());
        } catch (IOException | RuntimeException | AssertionError e) {
            throw new SimFailure("seed " + sim.world.setup.seed() + ": " + e.getMessage() + sim.statuses(), e);
        }
    }

    private String name() {
        String name = random.any(List.of("put", "put", "put", "put", "put", "bug", "bug", "odd")) + ++number;
        return random.chance(0.2) ? name + "+" + name() : name;
    }

    private void work(Client<Shop> remote) {
        String node = random.any(sim.names());
        String name = name();
        long kind = random.below(10);
        if (kind < 2) {
            CompletableFuture<Outcome<Integer>> sent = remote.propose(new Put(name));
            remoteCommands.add(sent);
            history.proposed(name, sent);
        } else if (sim.isUp(node)) {
            Replica<Shop> replica = cluster.replica(node);
            if (kind < 4) {
                inSession(replica, name);
            } else {
                history.proposed(name, replica.propose(new Put(name)));
            }
            Consistency consistency = random.any(List.of(Consistency.values()));
            history.read(node, consistency == Consistency.LINEARIZABLE, replica.read(Shop::view, consistency));
            if (random.chance(0.05)) {
                var unused = replica.snapshot();
            }
        }
    }

    /** Proposes a command in a new session, and repeats it later through any node. */
    private void inSession(Replica<Shop> replica, String name) {
        if (token.isEmpty()) {
            var unused = replica.session().thenAccept(session -> token = Optional.of(session.token()));
            return;
        }
        SessionToken used = token.get();
        token = Optional.empty();
        history.proposedInSession(name, replica.session(used).propose(new Put(name)));
        String other = random.any(sim.names());
        sim.at(sim.nowMillis() + random.below(2_000), () -> {
            if (sim.isUp(other)) {
                Session<Shop> again = cluster.replica(other).session(used);
                history.proposedInSession(name, again.propose(new Put(name)));
            }
        });
    }

    private void trouble(String node) {
        long kind = random.below(6);
        if (!sim.isUp(node)) {
            start(node);
        } else if (kind == 0) {
            sim.isolate(node);
            sim.at(sim.nowMillis() + random.below(3_000), sim::heal);
        } else if (kind == 1) {
            sim.node(node).hang(lanes -> List.of(lanes.applier()), random.below(3_000_000));
        } else {
            noteLate();
            if (kind < 4) {
                sim.crash(node);
            } else {
                sim.node(node).close();
            }
            sim.at(sim.nowMillis() + random.between(1, 1_500), () -> start(node));
        }
    }

    /** A correction is never taken back. Only n3 may have a fault of its own. */
    private void start(String node) {
        if (sim.isUp(node)) {
            return;
        } else if (random.chance(correctionChance)) {
            corrected.add(node);
        }
        Release faulty = node.equals("n3") && random.chance(0.5) ? Release.QUIRKY : Release.BUGGY;
        sim.restart(node, machine(corrected.contains(node) ? Release.FIXED : faulty));
    }

    private void noteLate() {
        sim.names().stream().filter(this::isLate).forEach(late::add);
    }

    private boolean isLate(String node) {
        return cluster.is(node, Health.State.DEGRADED)
                && cluster.health(node).detail().contains("has failed on the others");
    }

    /** Heals all faults, and lets an operator follow the advice of the nodes. Then it compares answers and states. */
    private void check() throws IOException {
        sim.runFor(1_600);
        sim.heal();
        sim.names().forEach(this::start);
        repeatUntil("an end of all verdicts", () -> settle() || needsRepairFirst());
        for (String node : sim.names()) {
            if (cluster.is(node, Health.State.DEGRADED) && !isLate(node)) {
                corrected.add(node);
                cluster.upgrade(node, machine(Release.FIXED));
            }
        }
        repeatUntil("a quiet cluster", this::isQuiet);
        List<String> serving = serving();
        Invariant.check(!serving.isEmpty(), () -> "no replica is right");
        List<String> last = cluster.view(serving.get(0));
        for (String node : serving) {
            List<String> view = cluster.view(node);
            Invariant.check(view.equals(last), () -> node + " differs in silence: " + view + " and " + last);
        }
        history.check(last, late);
        if (serving.size() == sim.names().size()) {
            StateCheck check = cluster.admin(serving.get(0)).check();
            Invariant.check(check.isEqual(), () -> "sessions, timers or failures differ in silence: " + check);
        }
    }

    /** A degraded replica exports no state, so the only other one may be unable to catch up. */
    private boolean needsRepairFirst() {
        return sim.names().stream()
                .map(node -> cluster.health(node).state())
                .sorted(Comparator.comparing(Health.State::name))
                .toList()
                .equals(List.of(Health.State.CATCHING_UP, Health.State.DEGRADED, Health.State.DEGRADED));
    }

    /** Repeats steps of the operator. They change the cluster, so they are not asked again after they have succeeded. */
    private void repeatUntil(String what, BooleanSupplier steps) {
        long end = sim.nowMillis() + 60_000;
        while (!steps.getAsBoolean()) {
            Invariant.check(sim.nowMillis() < end, () -> "not within a minute: " + what);
            sim.runFor(20);
        }
    }

    /** True if all commands, also those of timers and of retries, are applied, and no replica is on its way anywhere. */
    private boolean isQuiet() {
        if (!settle()) {
            return false;
        }
        long decided = sim.decided();
        sim.runFor(700);
        sim.names().stream()
                .filter(node -> cluster.is(node, Health.State.DEGRADED) && !isLate(node) && corrected.add(node))
                .toList()
                .forEach(node -> cluster.upgrade(node, machine(Release.FIXED)));
        return settle()
                && remoteCommands.stream().allMatch(CompletableFuture::isDone)
                && sim.decided() == decided
                && sim.names().stream()
                        .allMatch(node -> isLate(node) || serving().contains(node));
    }

    private List<String> serving() {
        return sim.names().stream()
                .filter(node -> cluster.is(node, Health.State.SERVING))
                .toList();
    }

    /** Follows the advice to skip an entry. Returns true if each replica is degraded, or has applied all entries. */
    private boolean settle() {
        noteLate();
        sim.names().forEach(this::start);
        for (String node : sim.names()) {
            String detail = cluster.health(node).detail();
            Matcher advice = SKIP.matcher(detail);
            if (detail.contains("may only be cut off")) {
                return false; // All nodes are connected again.
            } else if (advice.find()) {
                skip(node, Long.parseLong(advice.group(1)));
                return false;
            }
        }
        return sim.names().stream()
                .allMatch(node -> cluster.is(node, Health.State.DEGRADED)
                        || sim.replicaStatus(node).orElseThrow().applied() == sim.decided());
    }

    /** The advice may be outdated when the request arrives. */
    private void skip(String node, long index) {
        try {
            cluster.admin(node).skip(index);
            skips++;
        } catch (IOException e) {
            if (!e.getMessage()
                    .matches(
                            ".*(does not wait|no report of an origin|further process|state machine failed|on the others).*")) {
                throw new UncheckedIOException(e);
            }
            sim.runFor(20);
        }
    }
}

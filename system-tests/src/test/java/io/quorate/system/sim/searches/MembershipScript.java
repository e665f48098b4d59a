package io.quorate.system.sim.searches;

import io.quorate.api.Change;
import io.quorate.api.Change.Progress.Step;
import io.quorate.api.Change.Result;
import io.quorate.api.Configuration;
import io.quorate.spi.ProtocolFactory;
import io.quorate.system.sim.searches.ScriptedRequests.Asked;
import io.quorate.testkit.internal.search.DirectoryTrouble;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.RandomScenario;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Runs one seed of changes through the API of whole replicas. Operators change voters, learners, leaders and
 * protocols under load. Some changes overlap or are cancelled. Nodes die at any step, links fail, and directories are
 * lost. Removed nodes are switched off, and return with an empty directory. In the end, all faults are repaired. Then
 * every change must end, and the members must agree and decide commands. Some scripts then cancel further changes at
 * random steps, and compare each result with the voters in force.
 */
public final class MembershipScript extends RandomScenario {
    private static final int SPARES = 2;
    private static final int MAX_REQUESTS = 4;
    private static final int CANCELLATIONS = 3;
    private static final long RECOVERY_MILLIS = 90_000;
    private static final long BACKUP_MILLIS = 10_000;
    private static final int LONGEST_PAUSE_MILLIS = 60;
    private static final long LONGEST_SLEEP_MILLIS = 15_000;

    private final ScriptedRequests requests;
    private final ScriptedTrouble trouble;
    private final List<Asked> asked = new ArrayList<>();
    /** Voters that lost their directories and are not removed yet. */
    private final Set<String> lost = new TreeSet<>();

    private Optional<Operation> fresh = Optional.empty();

    /**
     * Creates a script before its first event.
     *
     * @param setup the first state of the cluster
     * @param others protocols for later epochs
     */
    public MembershipScript(SimSetup setup, ProtocolFactory... others) {
        super(setup.seed(), "script", random -> {
            int nodes = random.chance(0.2) ? 1 : 3;
            return setup.withNodes(nodes).withLater(nodes == 1 ? 2 * SPARES : SPARES, others);
        });
        requests = new ScriptedRequests(cluster, random);
        trouble = new ScriptedTrouble(cluster, random, this::tell);
    }

    /**
     * Puts wrong numbers into some messages between runtimes, until all faults are repaired.
     *
     * @return this script
     */
    public MembershipScript withWildNumbers() {
        cluster.world.network.wildNumbers(true);
        return this;
    }

    /**
     * Runs the script to its end.
     *
     * @return the number of changes for each kind of result
     * @throws SimFailure with the seed and the steps, after any error
     */
    public Map<String, Integer> run() {
        return play(() -> {
            DirectoryTrouble directories = new DirectoryTrouble(cluster, BACKUP_MILLIS);
            cluster.runUntil(() -> cluster.leader().isPresent(), 10_000);
            cluster.world.speeds.uneven(true);
            long count = random.between(2, MAX_REQUESTS);
            for (int i = 0; i < count; i++) {
                next();
            }
            heal();
            List<String> voters = voters(settled().orElseThrow());
            if (voters.size() >= 3 && isWhole() && random.chance(0.5)) {
                tell("a directory is restored or copied");
                directories.run(voters);
            } else {
                for (int i = 0; i < CANCELLATIONS && hasNoRival(); i++) {
                    cancelAtAnyStep();
                }
            }
            return ends();
        });
    }

    private void next() {
        serve(random.between(1, 400), LONGEST_PAUSE_MILLIS, () -> false);
        if (isCalm() && random.chance(0.5)) {
            switchOff();
        }
        if (isCalm() && random.chance(0.15)) {
            lose();
        }
        trouble.atAnyTime();
        long lasts = random.between(100, 3_000);
        for (int operators = random.chance(0.3) ? 2 : 1; operators > 0; operators--) {
            (isWhole() ? requests.ask() : lostOne()).ifPresent(this::follow);
        }
        serve(lasts, LONGEST_PAUSE_MILLIS, this::isCalm);
    }

    private void follow(Asked change) {
        asked.add(change);
        tell("asks " + change.node() + " for " + change.what());
        change.change()
                .result()
                .thenAccept(result -> tell(change.node() + " answers to " + change.what() + ": " + result));
        if (random.chance(0.5)) {
            trouble.alongWith(change.change(), change.node());
        }
        if (random.chance(0.15)) {
            cluster.at(cluster.nowMillis() + random.below(900), () -> {
                tell("calls back " + change.what());
                change.change().cancel();
            });
        }
    }

    /** Asks to remove the nodes that lost their directories. No other change is allowed before. */
    private Optional<Asked> lostOne() {
        return cluster.leader()
                .flatMap(leader -> requests.configuration(leader)
                        .map(requests::lost)
                        .map(gone -> requests.withoutTheLost(leader, gone)));
    }

    private boolean isWhole() {
        lost.removeIf(name ->
                settled().filter(now -> !requests.lost(now).contains(name)).isPresent());
        return lost.isEmpty();
    }

    /** True if no change runs, as far as the nodes can tell. */
    private boolean isCalm() {
        return asked.stream().noneMatch(this::isOpen)
                && settled().filter(now -> requests.lost(now).isEmpty()).isPresent();
    }

    private boolean isOpen(Asked one) {
        boolean sameLife = cluster.names().contains(one.node())
                && cluster.replica(one.node())
                        .filter(now -> now == one.replica())
                        .isPresent();
        return sameLife && !one.change().result().toCompletableFuture().isDone();
    }

    /** Returns the leader's configuration, if it is decided and not joint. */
    private Optional<Configuration> settled() {
        return cluster.leader()
                .flatMap(cluster::status)
                .filter(status -> status.configuration().id() <= status.decided()
                        && !status.configuration().isJoint())
                .map(status -> status.configuration());
    }

    /** Switches off all nodes that are not members. They return as new nodes. */
    private void switchOff() {
        Configuration now = settled().orElseThrow();
        boolean unseen = cluster.names().stream()
                .flatMap(name -> requests.configuration(name).stream())
                .anyMatch(other -> other.id() > now.id());
        for (String name : unseen ? List.<String>of() : cluster.names()) {
            if (!members(now).contains(name)) {
                tell(name + " is switched off, and comes back with an empty directory");
                cluster.switchOff(name);
                cluster.join(name);
            }
        }
    }

    /** Loses the directory of a voter, but not if a change in some log may still leave too few other voters. */
    private void lose() {
        Configuration now = settled().orElseThrow();
        List<String> voters = voters(now);
        if (voters.size() >= 3
                && cluster.names().stream().allMatch(cluster::isUp)
                && asked.stream().noneMatch(one -> one.mayStillHappen(now))) {
            String victim = random.any(voters);
            tell(victim + " loses its directory");
            lost.add(victim);
            if (random.chance(0.5)) {
                freeze(victim);
            } else {
                cluster.crash(victim);
                cluster.join(victim);
            }
        }
    }

    /**
     * Replaces a node while its process stands still. The process continues later, beside its successor. If it is
     * still a member then, it dies, because operators must end a process before they give up its directory.
     */
    private void freeze(String victim) {
        long lasts = random.between(1_000, LONGEST_SLEEP_MILLIS);
        SimNode former = cluster.node(victim);
        former.pause(lasts * 1_000);
        cluster.join(victim);
        cluster.at(cluster.nowMillis() + lasts - 1, () -> {
            boolean isReplaced = settled()
                    .filter(now -> !requests.lost(now).contains(victim))
                    .isPresent();
            tell("the former " + victim + (isReplaced ? " continues" : " dies"));
            if (!isReplaced) {
                former.crash();
            }
        });
    }

    // The end of the script

    private void heal() {
        cluster.runFor(3_000);
        trouble.end();
        repair();
        tell("all heals");
        must("every change ends", () -> asked.stream().noneMatch(this::isOpen));
        must("no change stays unfinished, and all members agree", this::agree);
        Configuration now = settled().orElseThrow();
        for (String voter : members(now)) {
            if (!requests.lost(now).contains(voter)) {
                // A change in the log can still remove the node now, even if its caller is dead.
                must(
                        voter + " decides a fresh command",
                        () -> decidesFresh(voter)
                                || !settled()
                                        .map(RandomScenario::members)
                                        .orElse(members(now))
                                        .contains(voter));
            }
        }
        must("all members still agree", this::agree);
    }

    /**
     * True once a new command is decided. Proposes again after another outcome, because a learner that continues from
     * a snapshot cannot know the result of its commands.
     */
    private boolean decidesFresh(String node) {
        if (fresh.isEmpty()
                || !fresh.get().node().text().equals(node)
                || (fresh.get().outcome().isPresent() && !fresh.get().isDecided())) {
            fresh = Optional.of(cluster.propose(node, command("fresh")));
        }
        return fresh.get().isDecided();
    }

    /** True if no earlier request can alter the voters, so that they show the effect of the next one. */
    private boolean hasNoRival() {
        return isCalm()
                && asked.stream().noneMatch(one -> one.mayStillHappen(settled().orElseThrow()));
    }

    /** Gives a vote to a node or takes it away, and cancels that change. Without faults, its result must be known and true. */
    private void cancelAtAnyStep() {
        List<String> wanted = new ArrayList<>(voters(settled().orElseThrow()));
        String caller = random.any(wanted);
        String subject = random.any(
                cluster.names().stream().filter(name -> !name.equals(caller)).toList());
        if (!wanted.remove(subject)) {
            wanted.add(subject);
        }
        Asked one = requests.voters(caller, wanted);
        asked.add(one);
        Change change = one.change();
        Step step = random.any(List.of(Step.PLANNING, Step.CATCHING_UP, Step.JOINT, Step.OPENING));
        must(
                "the change reaches " + step,
                () -> !isOpen(one) || change.progress().step().compareTo(step) >= 0);
        cluster.runFor(random.below(10));
        tell(caller + " cancels " + one.what() + " at " + change.progress());
        change.cancel();
        must("the cancelled change ends", () -> !isOpen(one));
        cluster.runFor(500); // A change that was wrongly refused needs time to show.
        must("all members agree after the cancellation", this::agree);
        Result result = change.result().toCompletableFuture().getNow(new Result.Unknown("died"));
        List<String> voters = voters(settled().orElseThrow());
        boolean isInForce = Set.copyOf(voters).equals(Set.copyOf(wanted));
        if (!(isInForce ? result instanceof Result.Done : result instanceof Result.Refused)) {
            throw new AssertionError("a cancelled change ends as " + result + ", but the voters are " + voters);
        }
    }

    private boolean agree() {
        return settled()
                .filter(now -> {
                    List<String> members = new ArrayList<>(members(now));
                    members.removeAll(requests.lost(now));
                    return cluster.epochs().converged(members, now.epoch());
                })
                .isPresent();
    }

    private void must(String what, BooleanSupplier done) {
        cluster.await(() -> what + "; changes: " + asked, done, RECOVERY_MILLIS);
    }

    private Map<String, Integer> ends() {
        Map<String, Integer> ends = new TreeMap<>();
        for (Asked one : asked) {
            Result result = one.change().result().toCompletableFuture().getNow(new Result.Unknown("died"));
            ends.merge(result.getClass().getSimpleName(), 1, Integer::sum);
        }
        return ends;
    }
}

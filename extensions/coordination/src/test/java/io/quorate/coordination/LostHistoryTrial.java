package io.quorate.coordination;

import io.quorate.api.DecidedEntry;
import io.quorate.api.EntryKind;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.StateMachine;
import io.quorate.coordination.ChainUser.Chain;
import io.quorate.coordination.CoordinationState.Enter;
import io.quorate.coordination.CoordinationState.Leave;
import io.quorate.coordination.CoordinationState.Place;
import io.quorate.coordination.CoordinationState.Renew;
import io.quorate.internal.format.CommandFormat;
import io.quorate.internal.format.RequestFormats;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.internal.life.SimDisasters;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * Remote workers hold locks, write and subscribe while their cluster loses history, twice. Checks that:
 *
 * <ul>
 *   <li>the log of a history renews and gives up only places that were taken in it, each by its own worker;
 *   <li>no two workers that have noticed the same losses hold one lock;
 *   <li>a subscriber misses no command without {@code behind};
 *   <li>the watch loops for a key and a prefix never fail, and reach the present entries;
 *   <li>each worker notices each loss, and nothing else as one, and then works again.
 * </ul>
 */
final class LostHistoryTrial {
    enum Loss {
        RESTORE,
        RESTORE_AGAIN,
        RECOVERY,
        WIPE,
        PUT_BACK,
        /** All nodes restart, and lose nothing. */
        NONE
    }

    private static final int WORKERS = 3;
    private static final long LEASE_MILLIS = 2_000;
    private static final long TIMEOUT_MILLIS = 60_000;

    private record Holding(String lock, int losses) {}

    private final Set<ChainUser.Step> steps = new HashSet<>();
    private final StateMachine<Chain> machine = ChainUser.machine(steps);
    private final CommandFormat commands = RequestFormats.of(machine).commands();
    private final SimCluster cluster;
    private final SimDisasters disasters;
    private final Randomness random;
    private final Path backup;
    private final List<ChainUser> users = new ArrayList<>();
    private final List<WatchLoops> watchers = new ArrayList<>();
    private final Map<Lease, Holding> leases = new LinkedHashMap<>();
    private final Set<ChainUser> served = new HashSet<>();
    private final List<String> violations = new ArrayList<>();
    final List<Loss> story = new ArrayList<>();

    private String name = "sim";
    private int losses;
    /** The entries up to here may be from earlier histories. */
    private long inherited;

    private boolean isWriting = true;

    LostHistoryTrial(SimSetup setup, Path backup) {
        random = Randomness.of(setup.seed(), "lost history");
        cluster = new SimCluster(setup.withNodes(random.chance(0.3) ? 1 : 3), Optional.of(machine));
        disasters = new SimDisasters(cluster);
        this.backup = backup;
    }

    void run() {
        disasters.declareLogsInMemory(); // Otherwise the workers would refuse the cluster after a wipe.
        for (int i = 0; i < WORKERS; i++) {
            SimClient<Chain> process = new SimClient<>(cluster, machine, cluster.names());
            RemoteWorker worker = new RemoteWorker(cluster, process, i, random.between(995, 1_005));
            ChainUser user = new ChainUser(process.client(), worker, steps, violations);
            users.add(user);
            watchers.add(new WatchLoops(worker, () -> random.below(random.chance(0.2) ? 5_000 : 20), violations));
            changeMap(worker, watchers.get(i).map);
            write(user);
            compete(user, "a");
            compete(user, "b");
        }
        awaitWork();
        for (int round = 0; round < 2 && !story.contains(Loss.RECOVERY); round++) {
            Loss loss = random.any(List.of(Loss.values()));
            story.add(loss == Loss.RESTORE_AGAIN && !story.contains(Loss.RESTORE) ? Loss.RESTORE : loss);
            suffer(story.get(round));
            awaitWork();
        }
        checkLog();
        awaitCopies();
    }

    // The workload

    private void write(ChainUser user) {
        user.worker.after(random.between(1, random.chance(0.5) ? 30 : 400), () -> {
            if (isWriting) {
                user.append(random.nextLong());
                write(user);
            }
        });
    }

    private void changeMap(RemoteWorker worker, VersionedMap<String> map) {
        String key = WatchLoops.PREFIX + random.below(6);
        CompletionStage<?> change = map.get(key)
                .thenCompose(read ->
                        read instanceof Outcome.Decided && read.orThrow().isPresent() && random.chance(0.5)
                                ? map.remove(key, read.orThrow().get().version())
                                : map.put(key, "value " + random.nextLong()));
        change.thenRun(() -> worker.after(random.between(1, 600), () -> {
            if (isWriting) {
                changeMap(worker, map);
            }
        }));
    }

    /** The duration of a lease names its worker in the log. Some leases are closed long after their loss. */
    private void compete(ChainUser user, String lock) {
        Duration duration = Duration.ofMillis(LEASE_MILLIS + users.indexOf(user));
        CompletionStage<Lease> request = user.worker.coordination.lock(lock).request(duration);
        request.whenComplete((lease, failure) -> {
            if (failure != null) {
                violations.add("a request has failed: " + failure);
                return;
            }
            granted(user, lease, new Holding(lock, user.losses()));
            user.worker.after(random.below(random.chance(0.2) ? 3_000 : 200), () -> {
                lease.close();
                leases.remove(lease);
                compete(user, lock);
            });
        });
    }

    private void granted(ChainUser user, Lease lease, Holding holding) {
        leases.put(lease, holding);
        served.add(user);
        if (leases.keySet().stream()
                        .filter(one -> one.held() && leases.get(one).equals(holding))
                        .count()
                > 1) {
            violations.add("two workers hold " + holding + " at " + cluster.nowMillis() + " ms");
        }
    }

    // The losses

    private void suffer(Loss loss) {
        long kept = 0;
        Runnable event;
        switch (loss) {
            case RESTORE -> {
                kept = disasters.backUp(random.any(cluster.names()), backup);
                name = "copy" + losses;
                event = () -> disasters.restore(backup, name);
            }
            case RESTORE_AGAIN -> {
                kept = inherited;
                event = () -> disasters.restore(backup, name);
            }
            case PUT_BACK -> {
                kept = last();
                if (random.chance(0.5)) { // Both histories then begin with the same election.
                    cluster.names().forEach(cluster::crash);
                }
                event = disasters.images();
                cluster.names().forEach(cluster::restart);
            }
            case RECOVERY -> event = recovery();
            case WIPE -> event = () -> disasters.wipe(name);
            default -> event = () -> cluster.names().forEach(cluster::restart);
        }
        long beyond = kept;
        await("later entries for all workers", () -> users.stream().allMatch(user -> user.highest > beyond));
        runFor(random.chance(0.5) ? 0 : random.below(1_000));
        if (loss != Loss.NONE) {
            checkLog();
            inherited = kept;
            losses++;
        }
        users.stream().filter(user -> random.chance(0.4)).forEach(this::delay);
        cluster.names().forEach(cluster::crash);
        runFor(random.between(100, 1_500));
        event.run();
        if (loss == Loss.PUT_BACK) {
            inheritWhatTheImagesHold();
        }
    }

    /** An image lacks the entries that were not synced yet, so the new history can begin before the old log's end. */
    private void inheritWhatTheImagesHold() {
        await("start", () -> cluster.names().stream().map(cluster::status).allMatch(Optional::isPresent));
        inherited = Math.min(inherited, last());
    }

    /** The survivor may have missed the last entries. It serves alone afterwards. */
    private Runnable recovery() {
        String survivor = random.any(cluster.names());
        if (cluster.names().size() == 1) {
            return () -> disasters.wipe(name);
        }
        cluster.isolate(survivor);
        return () -> {
            cluster.heal();
            inherited = disasters.recover(survivor);
        };
    }

    /** Lets a worker meet the cluster only when the others have used its indexes again. */
    private void delay(ChainUser user) {
        long millis = random.between(1_000, 6_000);
        if (random.chance(0.5)) {
            user.worker.pause(millis);
        } else {
            user.worker.process.cutOff(millis);
        }
    }

    // The checks

    private void runFor(long millis) {
        cluster.runFor(millis);
        users.stream()
                .filter(user -> user.losses() > losses)
                .forEach(user -> violations.add("a worker imagines a loss"));
        if (!violations.isEmpty()) {
            throw new AssertionError(violations.get(0) + ", after " + story);
        }
    }

    private void await(String what, BooleanSupplier done) {
        for (long waited = 0; !done.getAsBoolean(); waited += 10) {
            if (waited > TIMEOUT_MILLIS) {
                throw new AssertionError("no " + what + " after " + story + ": "
                        + users.stream().map(user -> user.client.health()).toList() + cluster.statuses());
            }
            runFor(10);
        }
    }

    private <T> T await(CompletableFuture<T> future) {
        await("answer", future::isDone);
        return future.join();
    }

    private void awaitWork() {
        await("notice of the loss", () -> users.stream().allMatch(user -> user.losses() == losses));
        served.clear();
        await("lock for each worker", () -> served.size() == WORKERS);
        await("service", () -> statuses().stream().allMatch(ReplicaStatus::canServe));
    }

    private List<ReplicaStatus> statuses() {
        return cluster.names().stream()
                .flatMap(node -> cluster.replicaStatus(node).stream())
                .toList();
    }

    private long last() {
        return statuses().stream().mapToLong(ReplicaStatus::last).max().orElseThrow();
    }

    /** Reads the entries of the present history. A timer's Leave is no command in the log, so each one here is a worker's. */
    private void checkLog() {
        await("leader", () -> cluster.leader().isPresent());
        Replica<?> replica = cluster.replica(cluster.leader().orElseThrow()).orElseThrow();
        long end = replica.status().applied();
        Map<Place, Long> owners = new HashMap<>();
        for (long next = inherited + 1; next <= end; ) {
            for (DecidedEntry entry : await(replica.decided(next, 1 << 20))) {
                check(entry, owners);
                next = entry.index() + 1;
            }
        }
        runFor(0);
    }

    private void check(DecidedEntry entry, Map<Place, Long> owners) {
        Object command = entry.kind() == EntryKind.COMMAND ? commands.decode(entry.payload()) : entry.kind();
        if (command instanceof Enter enter) {
            owners.put(new Place(enter.lock(), entry.index()), enter.leaseMillis());
        } else if ((command instanceof Renew renew && owners.getOrDefault(renew.place(), 0L) != renew.leaseMillis())
                || (command instanceof Leave leave && !owners.containsKey(leave.place()))) {
            violations.add("entry " + entry.index() + " is " + command + " of a lost history");
        }
    }

    private void awaitCopies() {
        isWriting = false;
        await("copies that are equal to the state", () -> {
            Outcome<Long> state = await(users.get(0).client.query(new ChainUser.Hash()));
            return state instanceof Outcome.Decided<Long> decided
                    && users.stream().allMatch(user -> user.hash == decided.result());
        });
        await("watchers with the present entries", () -> {
            var listed = await(watchers.get(0).map.list(WatchLoops.PREFIX, Optional.empty(), 100));
            return listed instanceof Outcome.Decided
                    && watchers.stream().allMatch(loops -> loops.haveReached(listed.orThrow()));
        });
    }
}

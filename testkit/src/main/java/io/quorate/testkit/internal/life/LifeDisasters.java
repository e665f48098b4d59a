package io.quorate.testkit.internal.life;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.internal.recovery.SurvivingDirectory;
import io.quorate.testkit.internal.life.RoutineOracle.Impact;
import io.quorate.testkit.internal.platform.TemporaryDirectory;
import io.quorate.testkit.model.CoreWatch;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.SimDirectories;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimRecovery;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The backups, restores and recoveries of a {@link Life}, as docs/disaster.md describes them. The oracles then forget exactly the
 * entries that the manual calls lost, and go on.
 */
final class LifeDisasters {
    private static final long LONGEST_DOWNTIME_MILLIS = 2_500;
    /** The calendars differ by up to a second, and the clocks of a new cluster must be later than the last lost write. */
    private static final long SHORTEST_DOWNTIME_MILLIS = 1_100;

    private final Life life;
    private Optional<Path> directory = Optional.empty();
    /** The backups of the present history, by their last index. */
    private final NavigableMap<Long, Path> backups = new TreeMap<>();

    /** The name of the cluster in each backup. */
    private final Map<Path, String> clusters = new HashMap<>();

    private int files;

    LifeDisasters(Life life) {
        this.life = life;
    }

    boolean backUp() {
        life.trouble.strike();
        takeBackup(life.trouble.happened().isPresent());
        return true;
    }

    private Path newFile() {
        directory = directory.or(() -> Optional.of(TemporaryDirectory.create()));
        Path file = directory.get().resolve("backup" + ++files);
        clusters.put(file, life.cluster.name);
        return file;
    }

    /** A careful operator copies the last good state of a degraded node before its repair. It has none after a failed load. */
    void backUpDegraded(SimNode node) {
        Optional<SimNode.Life> process = node.life();
        if (!life.members().contains(node) || life.trouble.hasFaults()) {
            return;
        }
        try {
            Path file = newFile();
            backups.put(new SimDisasters(life.cluster).backUp(node.place.text(), file), file);
            life.reach.count("backup of a degraded node");
        } catch (UncheckedIOException e) {
            life.check(
                    e.getMessage().contains("has no good state") || !node.life().equals(process),
                    () -> "the degraded " + node.place + " gives no backup: " + e.getMessage());
        }
    }

    /** A backup that is not local has all writes that were acknowledged before it began. */
    private void takeBackup(boolean mayFail) {
        Path file = newFile();
        SimNode node = life.choices.any(life.members());
        boolean isLocal = life.choices.chance(0.3) || !life.majority.askable().contains(node);
        long acknowledged = isLocal ? 0 : life.service.acknowledged();
        life.routine.watch(Impact.NONE);
        try {
            long index = new SimDisasters(life.cluster).backUp(node.place.text(), file, isLocal);
            life.tell("takes a backup of " + node.place + ", up to " + index);
            life.check(index >= acknowledged, () -> "a backup ends at " + index + ", before the write " + acknowledged);
            backups.put(index, file);
        } catch (UncheckedIOException e) {
            life.tell("the backup of " + node.place + " fails: " + e.getCause().getMessage());
            // A command that throws lets all requests wait for the operator if its origin has crashed.
            life.check(
                    !life.routine.isRoutine()
                            && (mayFail
                                    || life.plan.has(Ingredient.FAILING_COMMANDS)
                                    || life.plan.has(Ingredient.AUTOPILOT)),
                    () -> "a backup without a fault has failed: " + e.getMessage());
        }
    }

    /** Returns any backup of the present history. Takes one if there is none. */
    Optional<Path> anyBackup() {
        if (backups.isEmpty()) {
            takeBackup(false);
        }
        return backups.isEmpty() ? Optional.empty() : Optional.of(life.choices.any(List.copyOf(backups.values())));
    }

    /** Loses all machines, and restores any backup as a new cluster at the first addresses. */
    boolean restore() {
        if (backups.isEmpty()) {
            takeBackup(false);
            life.pass(life.choices.below(2_000));
        }
        if (backups.isEmpty()) {
            return false;
        }
        long index = life.choices.any(List.copyOf(backups.keySet()));
        stopAll();
        life.machines.all().forEach(life.machines::lose);
        life.service.restoredFrom(clusters.get(backups.get(index)));
        life.cluster.name = "copy" + ++files;
        SortedMap<NodeId, String> members = new TreeMap<>();
        for (int left = life.choices.chance(0.2) ? 1 : 3; left > 0; left--) {
            members.put(NodeId.of("n" + left), "n" + left + ":7400");
        }
        life.tell("restores the backup up to " + index + " as " + members.keySet());
        for (NodeId name : members.keySet()) {
            SimDisasters.restore(backups.get(index), life.machines.setUp(name, name, members), life.choices, false);
        }
        life.cluster
                .world
                .protocols
                .values()
                .forEach(factory -> CoreWatch.of(factory).end());
        life.cluster.world.recovered(index, life.machines.all().get(0).disk);
        life.machines.heal(life.machines.all());
        goOnAfter(index, () -> {});
        return true;
    }

    /** Loses all machines but one member, which may have missed the last entries, and recovers the cluster from that one. */
    boolean recover() {
        SimNode survivor = life.choices.any(life.members());
        Optional<SimNode> returning = mayReturn(survivor);
        if (life.choices.chance(0.6)) {
            life.trouble.takeAway(List.of(survivor));
            life.pass(life.choices.below(3_000));
        }
        return recover(survivor, returning);
    }

    /** Loses all machines but one. Returns false if that one was the only member, so that nothing is recovered. */
    boolean recover(SimNode survivor, Optional<SimNode> returning) {
        stopAll();
        SimDirectories directories = life.cluster.directories();
        Optional<SimDirectories.Image> image = returning.map(old -> directories.image(old.id.text()));
        life.machines.all().stream().filter(machine -> machine != survivor).forEach(life.machines::lose);
        life.cluster.name(survivor);
        boolean isAlone =
                SurvivingDirectory.open(survivor.directory(life.choices)).isAlone();
        SimRecovery recovery = SimRecovery.of(life.cluster, List.of(survivor.id.text()));
        life.tell("only " + survivor.place + " survives: " + recovery);
        life.machines.succeed(survivor);
        if (isAlone) {
            life.service.begin();
            return false;
        }
        goOnAfter(recovery.kept(), () -> returning.ifPresent(old -> startInVain(old, image.orElseThrow(), old.place)));
        return true;
    }

    /** Returns a member whose disk is only thought to be lost. It knows the survivor, and is no quorum by itself. */
    private Optional<SimNode> mayReturn(SimNode survivor) {
        SimNode old = life.choices.any(life.members());
        return Optional.of(old)
                .filter(one -> one != survivor
                        && !life.plan.has(Ingredient.AUTOPILOT)
                        && !SmallestQuorum.hasQuorum(life.latest(), SimMachines.member(one)::equals));
    }

    private void stopAll() {
        life.routine.watch(Impact.OUTAGE);
        life.machines.stop(life.machines.all());
        life.pass(life.choices.between(SHORTEST_DOWNTIME_MILLIS, LONGEST_DOWNTIME_MILLIS));
        life.service.stopped();
    }

    private void goOnAfter(long kept, Runnable beforeTrouble) {
        backups.tailMap(kept, false).clear();
        life.service.lost(kept);
        life.service.begin();
        life.pass(life.choices.below(1_500));
        beforeTrouble.run();
        life.trouble.strike();
    }

    /** Lets the others refuse an older image or a copy of a directory. The machine is lost then. */
    boolean startOldDirectory() {
        Configuration now = life.latest();
        List<SimNode> voters = life.machines.present(now.voters());
        if (voters.size() < 3
                || voters.size() < now.voters().size()
                || !now.quorums().equals(Quorums.majority(voters.size()))) {
            return false;
        }
        SimNode victim = life.choices.any(voters);
        SimDirectories directories = life.cluster.directories();
        SimDirectories.Image image = directories.image(victim.id.text());
        long before = victim.disk.last();
        life.majority.allServe();
        life.must(() -> victim.place + " writes", () -> victim.disk.last() > before);
        life.pass(1_000);
        if (!life.trouble.canSpare(victim)) {
            return false;
        }
        boolean isCopy = life.choices.chance(0.5);
        if (!isCopy) {
            life.machines.lose(victim);
        }
        startInVain(victim, image, isCopy ? life.machines.newPlace(victim.id) : victim.place);
        return true;
    }

    private void startInVain(SimNode machine, SimDirectories.Image image, NodeId place) {
        life.tell("an older image of " + machine.place + " starts at " + place);
        SimNode old = life.cluster.directories().startImage(machine, image, place);
        life.must(() -> "the older image at " + place + " is refused", old::isRefused);
        life.check(!old.hasTakenPart(), () -> "the refused directory at " + place + " took part before its refusal");
    }

    void close() {
        directory.ifPresent(TemporaryDirectory::remove);
    }
}

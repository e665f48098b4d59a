package io.quorate.testkit.internal.life;

import io.quorate.api.NodeId;
import io.quorate.testkit.internal.engine.SlowTask;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimRelease;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Gives some running machines of a {@link Life} an {@link Unfitness}, and cures them. */
final class UnfitNodes {
    /** Longer than the pause in service that a {@link ServiceProbe} accepts. */
    private static final long SHORTEST_WAIT_MILLIS = 9_000;
    /** Longer than the time after which a change gives up on a node that is stuck. */
    private static final long LONGEST_LOAD_MILLIS = 50_000;

    private static final long LONGEST_DOWNLOAD_MILLIS = 20_000;
    private static final int HEAVY_MICROS = 20_000;

    final Unfitness unfitness;
    private final Life life;
    private final List<SimNode> machines;
    /** The release that cures an older one. */
    private final SimRelease present;

    private final Set<SimNode> haveLoaded = new HashSet<>();
    private final List<List<NodeId>> blocked = new ArrayList<>();
    private boolean isCured;

    UnfitNodes(Life life, List<SimNode> machines, Unfitness unfitness) {
        this.life = life;
        this.machines = machines;
        this.unfitness = unfitness;
        this.present = machines.get(0).release();
    }

    void afflict() {
        life.tell(SimMachines.places(machines) + " are unfit: " + unfitness);
        machines.forEach(this::afflict);
    }

    private void afflict(SimNode machine) {
        switch (unfitness) {
            case DEGRADED -> limitHeap(machine, () -> {});
            case DEGRADED_LATE -> limitHeap(machine, () -> SlowTask.spend(SHORTEST_WAIT_MILLIS * 1_000));
            case RESTARTING -> restartAtFullHeap(machine, life.choices.between(200, 4_000));
            case OLDER_RELEASE -> restart(machine, SimRelease.of(life.releases.inForce() - 1));
            case SLOW -> slowDown(machine);
            case LOADING -> delayFirstLoad(machine, micros(LONGEST_LOAD_MILLIS));
            case DOWNLOADING -> machine.hang(lanes -> List.of(lanes.snapshots()), micros(LONGEST_DOWNLOAD_MILLIS));
            case UNLINKED -> blockLinksOf(machine);
        }
    }

    private void blockLinksOf(SimNode machine) {
        for (SimNode other : machines) {
            if (other != machine && life.choices.chance(0.6)) {
                life.tell(machine.place + " cannot send to " + other.place);
                life.cluster.world.network.block(machine.place, other.place);
                blocked.add(List.of(machine.place, other.place));
            }
        }
    }

    private long micros(long longestMillis) {
        return life.choices.between(SHORTEST_WAIT_MILLIS, longestMillis) * 1_000;
    }

    private static Ledger ledger(SimNode machine) {
        return machine.life().orElseThrow().ledger;
    }

    private static void limitHeap(SimNode machine, Runnable atFullHeap) {
        Runnable fail = () -> {
            atFullHeap.run();
            throw new OutOfMemoryError("the simulator has filled the heap of " + machine.id);
        };
        ledger(machine).fillHeap();
        ledger(machine).beforeLoad(fail);
        ledger(machine).beforeCommand(fail);
    }

    private void restartAtFullHeap(SimNode machine, long downMillis) {
        SimNode.Life process = machine.life().orElseThrow();
        Runnable end = () -> {
            if (machine.life().filter(process::equals).isPresent()) {
                machine.crash();
                life.cluster.at(life.cluster.nowMillis() + downMillis, () -> startUncured(machine, downMillis));
            }
        };
        limitHeap(machine, () -> life.cluster.world.scheduler.after(1, end));
    }

    private void startUncured(SimNode machine, long downMillis) {
        if (!isCured) {
            machine.start();
            restartAtFullHeap(machine, downMillis);
        }
    }

    /** The probes alone are 1.5 to 5 times as many commands as the machine can apply. */
    private void slowDown(SimNode machine) {
        life.cluster.world.heavyMicros = HEAVY_MICROS;
        long slowMicros = life.choices.between(1_500, 5_000) * ServiceProbe.PAUSE_MILLIS;
        ledger(machine).slowDown((int) (slowMicros / HEAVY_MICROS));
    }

    private void delayFirstLoad(SimNode machine, long micros) {
        ledger(machine).beforeLoad(() -> {
            if (!isCured && haveLoaded.add(machine)) {
                SlowTask.spend(micros);
            }
        });
    }

    private static void restart(SimNode machine, SimRelease release) {
        machine.crash();
        machine.install(release);
        machine.start();
    }

    /** Restarts the machines with enough heap, a fast processor, all links and the present release. */
    void cure() {
        life.tell(SimMachines.places(machines) + " are cured");
        isCured = true;
        life.cluster.world.heavyMicros = 0;
        blocked.forEach(link -> life.cluster.world.network.unblock(link.get(0), link.get(1)));
        machines.forEach(
                machine -> restart(machine, unfitness == Unfitness.OLDER_RELEASE ? present : machine.release()));
    }

    boolean contains(SimNode machine) {
        return machines.contains(machine);
    }

    boolean isAnyNamedIn(String text) {
        return machines.stream()
                .anyMatch(machine -> Pattern.compile("\\b" + machine.id + "\\b")
                        .matcher(text)
                        .find());
    }
}

package io.quorate.testkit.internal.life;

import io.quorate.api.ReplicaStatus;
import io.quorate.testkit.sim.SimNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A step of a {@link Life} in which an orchestrator replaces every machine with an empty one, as a Kubernetes Deployment does. Each
 * ready successor lets it stop one old node gracefully and delete its disk. It waits for nothing else, and the cluster must survive.
 */
final class LifeRollOut {
    private final Life life;
    private final Supplier<SimNode> successors;
    private final List<SimNode> terminating = new ArrayList<>();

    LifeRollOut(Life life, Supplier<SimNode> successors) {
        this.life = life;
        this.successors = successors;
    }

    void run() {
        List<SimNode> all = life.machines.all();
        List<SimNode> old = new ArrayList<>(life.choices.some(all, all.size()));
        long surge = life.choices.any(List.of(1, 1, 2, old.size()));
        long preStopMillis = life.choices.any(List.of(0, 0, 300, 5_000));
        life.tell("a roll-out replaces " + SimMachines.places(old) + ", " + surge + " at a time");
        List<SimNode> starting = new ArrayList<>();
        while (!old.isEmpty()) {
            while (starting.size() < Math.min(surge, old.size())) {
                starting.add(successors.get());
            }
            life.must(() -> "a successor is ready", () -> anyReady(starting).isPresent());
            starting.remove(anyReady(starting).orElseThrow());
            SimNode next = old.remove(0);
            terminating.add(next);
            life.cluster.at(life.cluster.nowMillis() + preStopMillis, () -> terminate(next, Optional.empty()));
        }
        life.must(() -> SimMachines.places(terminating) + " end", terminating::isEmpty);
    }

    private static Optional<SimNode> anyReady(List<SimNode> machines) {
        return machines.stream()
                .filter(one ->
                        one.replicaStatus().filter(ReplicaStatus::canServe).isPresent())
                .findFirst();
    }

    /** Closes each process once. The operator may restart a machine meanwhile, to upgrade it. */
    private void terminate(SimNode machine, Optional<SimNode.Life> closing) {
        Optional<SimNode.Life> process = machine.life();
        if (process.isEmpty()) {
            life.tell(machine.place + " has ended, and its disk is deleted");
            life.machines.lose(machine);
            terminating.remove(machine);
            return;
        }
        if (!process.equals(closing)) {
            life.tell(machine.place + " closes");
            machine.close();
        }
        life.cluster.world.claims.disturbed();
        life.cluster.at(life.cluster.nowMillis() + 10, () -> terminate(machine, process));
    }
}

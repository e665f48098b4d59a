package io.quorate.testkit.internal.life;

import io.quorate.api.Client;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.LifeSearch;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimWorld;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Runs the users of a {@link LifeSearch.Part} in virtual time: one in each remote client, and one in each process of a member. */
final class PartUsers {
    /** The users of a lost history get this time to notice it. */
    private static final long GRACE_MILLIS = 3_000;

    private static final int MAX_LOCAL_USERS = 2;

    private final Life life;
    private final SimWorld world;
    private final LifeSearch.Part part;
    private final List<User> users = new ArrayList<>();
    private final Set<SimNode.Life> hosts = new LinkedHashSet<>();
    private long graceEnds;
    private long identities;
    private int turn;
    private boolean isStopped;

    private record User(Runnable step, BooleanSupplier isAlive) {}

    PartUsers(Life life, LifeSearch.Part part) {
        this.life = life;
        this.world = life.cluster.world;
        this.part = part;
        UserProcess.repeat(life.cluster, () -> {
            if (!isStopped && life.cluster.nowMillis() >= graceEnds) {
                world.checked(part::check);
            }
            return !isStopped;
        });
    }

    /** Starts a user with a client. A library can ask that client for the threads and the clock of its process. */
    void add(Client<?> client, BooleanSupplier isAlive) {
        Client<?> both = UserProcess.offeredBy(
                client, life.cluster, () -> ++identities, () -> !isStopped && isAlive.getAsBoolean());
        users.add(new User(part.start(both), isAlive));
    }

    void work() {
        users.removeIf(user -> !user.isAlive.getAsBoolean());
        hosts.removeIf(host -> !runs(host));
        for (SimNode member : life.members()) {
            SimNode.Life host = member.life().orElseThrow();
            if (hosts.size() < MAX_LOCAL_USERS && hosts.add(host)) {
                add(host.replica, () -> runs(host));
            }
        }
        if (!users.isEmpty() && !isStopped) {
            life.reach.saw(Ingredient.PART);
            world.checked(users.get(turn++ % users.size()).step);
        }
    }

    private boolean runs(SimNode.Life host) {
        return life.machines.all().stream().anyMatch(machine -> machine.life().equals(Optional.of(host)));
    }

    void lost() {
        graceEnds = life.cluster.nowMillis() + GRACE_MILLIS;
    }

    void stop() {
        isStopped = true;
    }
}

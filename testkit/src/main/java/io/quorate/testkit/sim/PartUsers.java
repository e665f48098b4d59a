package io.quorate.testkit.sim;

import io.quorate.api.Client;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.internal.lanes.VirtualProcess;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs the users of a {@link LifeSearch.Part} in virtual time: one in each remote client, and one in each process of a member. */
final class PartUsers {
    private static final long PERIOD_MILLIS = 40;
    /** The users of a lost history get this time to notice it. */
    private static final long GRACE_MILLIS = 3_000;

    private static final int MOST_LOCAL_USERS = 2;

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
        // After lost history, the manual promises rising fencing numbers only with right clocks.
        if (Stream.of(Ingredient.RESTORE, Ingredient.RECOVERY, Ingredient.OLD_MAJORITY)
                .anyMatch(life.plan::has)) {
            IntStream.rangeClosed(1, 6).forEach(number -> world.clocks.set(NodeId.of("n" + number), 0));
        }
        repeat(() -> {
            if (life.cluster.nowMillis() >= graceEnds) {
                world.checked(part::check);
            }
            return true;
        });
    }

    /** Starts a user with a client. A library can ask that client for the threads and the clock of its process. */
    void add(Client<?> client, BooleanSupplier isAlive) {
        VirtualProcess.Source source = new VirtualProcess.Source() {
            @Override
            public <S> VirtualProcess<S> startProcess(StateMachine<S> machine) {
                return new UserProcess<>(client.part(machine), ++identities, isAlive);
            }
        };
        Object both = Proxy.newProxyInstance(
                Client.class.getClassLoader(),
                new Class<?>[] {Client.class, VirtualProcess.Source.class},
                (proxy, method, arguments) ->
                        method.invoke(method.getDeclaringClass().isInstance(source) ? source : client, arguments));
        users.add(new User(part.start((Client<?>) both), isAlive));
    }

    void work() {
        users.removeIf(user -> !user.isAlive.getAsBoolean());
        hosts.removeIf(host -> !runs(host));
        for (SimNode member : life.members()) {
            SimNode.Life host = member.life().orElseThrow();
            if (hosts.size() < MOST_LOCAL_USERS && hosts.add(host)) {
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

    private void repeat(BooleanSupplier task) {
        life.cluster.at(life.cluster.nowMillis() + PERIOD_MILLIS, () -> {
            if (!isStopped && task.getAsBoolean()) {
                repeat(task);
            }
        });
    }

    /** A process in which nothing waits. */
    private final class UserProcess<S> implements VirtualProcess<S> {
        private final Client<S> client;
        private final long identity;
        private final BooleanSupplier isAlive;

        UserProcess(Client<S> client, long identity, BooleanSupplier isAlive) {
            this.client = client;
            this.identity = identity;
            this.isAlive = isAlive;
        }

        @Override
        public Client<S> client() {
            return client;
        }

        @Override
        public long identity() {
            return identity;
        }

        @Override
        public long millis() {
            return life.cluster.nowMillis();
        }

        @Override
        public void limitLeaps(long mostMillis) {
            // The clock never leaps.
        }

        @Override
        public void repeat(BooleanSupplier task) {
            PartUsers.this.repeat(() -> isAlive.getAsBoolean() && task.getAsBoolean());
        }

        @Override
        public void execute(Runnable task) {
            world.scheduler.after(1, () -> {
                if (isAlive.getAsBoolean() && !isStopped) {
                    world.checked(task);
                }
            });
        }

        @Override
        public Thread newThread(Runnable task, String name) {
            throw new UnsupportedOperationException("the users of a part in a search have no threads; use callbacks");
        }

        @Override
        public void await(BooleanSupplier done, long mostMillis) {
            // The caller goes on, as after a timeout.
        }

        @Override
        public <T> CompletableFuture<T> newFuture(String advice) {
            return new CompletableFuture<>();
        }
    }
}

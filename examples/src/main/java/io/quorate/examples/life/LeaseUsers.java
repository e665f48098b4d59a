package io.quorate.examples.life;

import io.quorate.api.Client;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.coordination.LeaseLock;
import io.quorate.testkit.sim.LifeSearch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Users that compete for one lock in a {@link LifeSearch}. It never has two holders, and its fencing numbers rise. They also rotate the
 * {@link SharedLists}, which must never fail.
 */
final class LeaseUsers implements LifeSearch.Part {
    private static final Duration LEASE = Duration.ofSeconds(2);
    /** Some holders need several renewals. */
    private static final int MAX_STEPS = 6;

    private final List<Lease> granted = new ArrayList<>();
    private long highest;
    private Optional<Throwable> failedRotation = Optional.empty();

    @Override
    public StateMachine<?> machine() {
        return SharedLists.MACHINE;
    }

    @Override
    public Runnable start(Client<?> client) {
        Client<SharedLists> lists = client.part(SharedLists.MACHINE);
        User user = new User(Coordination.of(lists).lock("the lock"));
        return () -> {
            user.run();
            var unused = lists.propose(new SharedLists.Rotate()).whenComplete((outcome, failure) -> {
                if (failure != null) {
                    failedRotation = Optional.of(failure);
                }
            });
        };
    }

    @Override
    public void check() {
        if (failedRotation.isPresent()) {
            throw new IllegalStateException("a command has failed: " + failedRotation.get(), failedRotation.get());
        }
        granted.removeIf(lease -> !lease.held());
        List<Long> numbers = granted.stream().map(Lease::number).toList();
        if (numbers.size() > 1) {
            throw new IllegalStateException("the lock has several holders, with the numbers " + numbers);
        }
        for (long number : numbers) {
            if (number < highest) {
                throw new IllegalStateException("the fencing number " + number + " follows " + highest);
            }
            highest = number;
        }
    }

    /** Asks for the lock, holds it for some steps, and frees it. */
    private final class User implements Runnable {
        private final LeaseLock lock;
        private CompletableFuture<Lease> request;
        private int rounds;
        private int stepsLeft;

        User(LeaseLock lock) {
            this.lock = lock;
            ask();
        }

        private void ask() {
            stepsLeft = rounds++ % MAX_STEPS;
            request = lock.request(LEASE);
            var unused = request.thenAccept(granted::add);
        }

        @Override
        public void run() {
            if (request.isDone() && stepsLeft-- == 0) {
                var unused = request.thenAccept(Lease::close);
                ask();
            }
        }
    }
}

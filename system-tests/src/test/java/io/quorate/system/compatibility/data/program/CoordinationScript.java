package io.quorate.system.compatibility.data.program;

import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;
import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes each command of coordination into the log, in each situation that it distinguishes. The published methods
 * cause some of these only after a failure, so the script creates the commands by reflection, and runs only on a release.
 *
 * <p>Each situation has a lock, a counter or a key of its own. Its effect therefore stays in the state, where no later
 * command can hide a difference.
 */
final class CoordinationScript {
    private static final long DAY = Duration.ofDays(1).toMillis();

    private final Replica<?> replica;
    private long requests;

    /** A request for a lock, and its place in the queue. */
    private record Entered(String lock, UUID request, Object place) {}

    CoordinationScript(Replica<?> replica) {
        this.replica = replica;
    }

    /** Returns the names of all commands that coordination has in this build, separated by spaces. */
    static String commands() {
        return Coordination.MACHINE.types().stream()
                .filter(StateMachine.Type::isCommand)
                .map(type -> type.type().getSimpleName())
                .collect(Collectors.joining(" "));
    }

    String run() {
        entering();
        renewing();
        leaving();
        withdrawing();
        expiring();
        counting();
        writing();
        return "done";
    }

    private void entering() {
        enter("free");
        propose("Enter", "tried", request(), DAY, false, false);
        propose("Enter", "tried", request(), DAY, false, false);
        propose("Enter", "tried", request(), DAY, false, true);
        propose("Enter", "new again", request(), DAY, true, true);

        Entered holder = enter("repeated");
        Entered waiter = enter("repeated");
        propose("Enter", "repeated", holder.request, 2 * DAY, false, true);
        propose("Enter", "repeated", waiter.request, 3 * DAY, true, true);
        propose("Enter", "repeated", holder.request, 4 * DAY, true, false);
        propose("Enter", "longest", request(), Long.MAX_VALUE, true, false);
    }

    private void renewing() {
        Entered holder = enter("renewed");
        Entered waiter = enter("renewed");
        propose("Renew", holder.place, 2 * DAY);
        propose("Renew", waiter.place, DAY / 2);
        propose("Renew", create("Place", "renewed", 1L), DAY);
    }

    private void leaving() {
        Entered holder = enter("left");
        Entered waiter = enter("left");
        Entered next = enter("left");
        enter("left");
        propose("Leave", waiter.place);
        propose("Leave", holder.place);
        propose("Leave", holder.place);
        propose("Renew", holder.place, DAY);
        propose("Renew", next.place, DAY);
        propose("Leave", enter("left free").place);
    }

    private void withdrawing() {
        Entered holder = enter("withdrawn");
        Entered waiter = enter("withdrawn");
        Entered next = enter("withdrawn");
        propose("Withdraw", waiter.lock, waiter.request);
        propose("Withdraw", holder.lock, holder.request);
        propose("Withdraw", "another lock", next.request);

        UUID late = request();
        propose("Withdraw", "withdrawn early", late);
        propose("Enter", "withdrawn early", late, DAY, true, false);
    }

    private void expiring() {
        Entered holder = enter("expired");
        Entered waiter = enter("expired");
        Entered next = enter("expired");
        propose("Renew", waiter.place, 0L);
        propose("Renew", holder.place, 20L);
        propose("Enter", "negative", request(), -1L, true, false);

        // Timers fire in the order of their times, so the other leases have ended when this one has.
        propose("Enter", "last", request(), 50L, true, false);
        Object standing;
        do {
            standing = propose("Enter", "last", request(), DAY, false, false).result();
        } while (standing.equals(Optional.empty()));
        propose("Renew", holder.place, DAY);
        propose("Renew", next.place, DAY);
    }

    private void counting() {
        propose("Add", "negative", 5L);
        propose("Add", "negative", -7L);
        propose("Add", "back to zero", 3L);
        propose("Add", "back to zero", -3L);
        propose("Add", "zero", 0L);
        propose("Add", "overflow", Long.MAX_VALUE);
        propose("Add", "overflow", 2L);
    }

    private void writing() {
        Optional<Long> any = Optional.empty();
        for (Optional<byte[]> value :
                List.of(Optional.of(new byte[] {2, -1}), Optional.of(new byte[0]), Optional.<byte[]>empty())) {
            String map = Trace.show(value);
            write(map, "absent, any version", any, value);
            write(map, "absent, as expected", Optional.of(0L), value);
            write(map, "absent, but expected", Optional.of(1L), value);
            put(map, "present, any version");
            write(map, "present, any version", any, value);
            put(map, "present, but not expected");
            write(map, "present, but not expected", Optional.of(0L), value);
            for (long error = -1; error <= 1; error++) {
                String key = "version off by " + error;
                write(map, key, Optional.of(put(map, key) + error), value);
            }
        }
    }

    /** Returns the version of the new item. */
    private long put(String map, String key) {
        return write(map, key, Optional.empty(), Optional.of(new byte[] {1}));
    }

    private long write(String map, String key, Optional<Long> expected, Optional<byte[]> value) {
        return propose("Write", create("Key", map, key), expected, value).index();
    }

    private Entered enter(String lock) {
        UUID request = request();
        long index = propose("Enter", lock, request, DAY, true, false).index();
        return new Entered(lock, request, create("Place", lock, index));
    }

    private UUID request() {
        return new UUID(1, ++requests);
    }

    private Outcome.Decided<?> propose(String command, Object... components) {
        try {
            // The type of the state is not public, so no ordinary call could be typed.
            Object future =
                    Replica.class.getMethod("propose", Command.class).invoke(replica, create(command, components));
            Outcome<?> outcome = (Outcome<?>) ((CompletableFuture<?>) future).join();
            outcome.orThrow();
            return (Outcome.Decided<?>) outcome;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object create(String name, Object... components) {
        Constructor<?> constructor = Coordination.MACHINE.types().stream()
                .map(StateMachine.Type::type)
                .filter(type -> type.getSimpleName().equals(name))
                .flatMap(type -> Stream.of(type.getDeclaredConstructors()))
                .filter(candidate -> candidate.getParameterCount() == components.length)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "this release has no " + name + " with " + components.length + " components"));
        try {
            constructor.setAccessible(true);
            return constructor.newInstance(components);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}

package io.quorate.testkit.internal.life;

import io.quorate.api.Client;
import io.quorate.api.Event;
import io.quorate.api.EventsLostException;
import io.quorate.api.Replica;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.EventOracle;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.LedgerEvent;
import io.quorate.testkit.sim.SimRelease;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Reads the events of one type in a {@link Life}, with pauses. If its process is gone, it resumes in another one. */
final class EventConsumer {
    private static final long LONGEST_PAUSE_MILLIS = 15_000;

    /** A replica that is degraded or removed fails its calls. Other oracles judge whether it may be. */
    private static final Pattern ENDED =
            Pattern.compile("failed at index|at index \\d+.* cannot be (read|loaded)|removed from the cluster");

    /** A member's process or a remote client. */
    record Host(String name, Client<Ledger> client, SimRelease release, BooleanSupplier isAlive) {}

    private final Life life;
    private final RemoteHistory history;
    private final Class<? extends LedgerEvent> type;
    private final Supplier<Optional<Host>> anyHost;
    private final Randomness random;
    private final EventOracle.Progress progress;
    private Optional<Host> host = Optional.empty();
    private CompletableFuture<?> call = CompletableFuture.completedFuture(null);
    private long pauseEnds;
    private boolean isStopped;

    EventConsumer(
            Life life, RemoteHistory history, Class<? extends LedgerEvent> type, Supplier<Optional<Host>> anyHost) {
        this.life = life;
        this.history = history;
        this.type = type;
        this.anyHost = anyHost;
        this.random = Randomness.of(life.setup().seed(), "consumer of " + type.getSimpleName());
        this.progress = life.cluster.world.events.new Progress();
        UserProcess.repeat(life.cluster, this::step);
    }

    /** Sometimes leaves the process, and returns after a pause. Otherwise, a call waits for as long as its process lives. */
    void work() {
        if (random.chance(0.03)) {
            leave();
            pauseEnds = life.cluster.nowMillis() + random.below(LONGEST_PAUSE_MILLIS >> random.below(4));
        }
    }

    private void leave() {
        host = Optional.empty();
        call.cancel(false);
    }

    private boolean step() {
        if (host.isPresent() && !host.get().isAlive.getAsBoolean()) {
            leave();
        }
        if (call.isDone() && !isStopped && life.cluster.nowMillis() >= pauseEnds) {
            host = host.or(anyHost);
            host.ifPresent(one -> life.cluster.world.checked(() -> ask(one, type)));
        }
        return !isStopped;
    }

    private <E extends LedgerEvent> void ask(Host asked, Class<E> wanted) {
        int losses = history.losses;
        CompletableFuture<List<Event<E>>> answer = asked.client.events(wanted, progress.position);
        call = answer;
        var unused = answer.whenComplete((events, failure) -> life.cluster.world.checked(() -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause == null) {
                life.check(!events.isEmpty(), () -> this + " gets an empty answer");
                events.forEach(event -> progress.received(event, this::isWanted));
                life.reach.saw(Ingredient.EVENTS);
                history.count("events");
            } else if (cause instanceof EventsLostException loss) {
                // The answer may be from either history if one was lost meanwhile. The next call gets it again.
                if (losses == history.losses) {
                    history.count(loss.oldest() < progress.position ? "events of lost history" : "events not retained");
                    progress.told(loss, this::isWanted);
                }
            } else if (asked.client instanceof Replica
                    && ENDED.matcher(cause.toString()).find()) {
                leave();
            } else if (!answer.isCancelled()) {
                life.cluster.world.failed(this + " has failed: " + cause, cause);
            }
        }));
    }

    /** The first release skips the class that it lacks. */
    private boolean isWanted(LedgerEvent event) {
        return type.isInstance(event)
                && (!(event instanceof LedgerEvent.Audited)
                        || host.orElseThrow().release.version() >= 2);
    }

    boolean hasAll() {
        return host.isPresent() && progress.hasAll(this::isWanted);
    }

    void stop() {
        isStopped = true;
        leave();
    }

    @Override
    public String toString() {
        return progress + " of " + type.getSimpleName() + " in "
                + host.map(Host::name).orElse("no process");
    }
}

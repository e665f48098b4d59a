package io.quorate.benchmarks.cluster;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.Role;
import io.quorate.api.StateMachine;
import io.quorate.benchmarks.trial.Cluster;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Sets many timers on three replicas in this process. Measures their memory, and how fast all of them fire at once. */
public final class ManyTimers implements Closeable {
    private static final int PER_COMMAND = 1_000;
    private static final Duration LATER = Duration.ofDays(1);

    private static final StateMachine<Alarms> MACHINE = StateMachine.of(Alarms::new)
            .command(1, Add.class)
            .command(2, Advance.class)
            .command(3, Fire.class)
            .command(4, Count.class);

    private final List<Replica<Alarms>> replicas;

    /**
     * Starts three replicas.
     *
     * @param protocol the protocol's name
     * @param directory an empty directory
     * @throws IOException if the directories cannot be created
     */
    public ManyTimers(String protocol, Path directory) throws IOException {
        replicas = new Quorates(protocol).startThree(directory, MACHINE);
    }

    /** The state: the numbers of the waiting timers, and how many have fired. */
    static final class Alarms {
        private long first;
        private long last;
        private long fired;
    }

    /** Sets timers that are due much later. */
    record Add(int count) implements Command<Alarms, Void> {
        @Override
        public Void apply(Alarms state, Context context) {
            for (int i = 0; i < count; i++) {
                state.last = context.after(LATER, new Fire(i));
                state.first = state.first == 0 ? state.last : state.first;
            }
            return null;
        }
    }

    /** Replaces all timers by others that are due now. */
    record Advance() implements Command<Alarms, Void> {
        @Override
        public Void apply(Alarms state, Context context) {
            for (long timer = state.first; timer <= state.last; timer++) {
                context.cancel(timer);
                context.after(Duration.ZERO, new Fire(timer));
            }
            return null;
        }
    }

    /** The command of a timer. */
    record Fire(long timer) implements Command<Alarms, Void> {
        @Override
        public Void apply(Alarms state, Context context) {
            state.fired++;
            return null;
        }
    }

    /** Returns the number of timers that have fired. */
    record Count() implements Command<Alarms, Long> {
        @Override
        public Long apply(Alarms state, Context context) {
            return state.fired;
        }
    }

    /**
     * The results.
     *
     * @param bytes the memory of a waiting timer on one replica, in bytes
     * @param perSecond the number of timers that fire in a second
     * @param answers the number of commands that a client got answered, one after the other, while timers fired
     * @param longest the longest time that one of them took, in milliseconds
     */
    public record Result(double bytes, double perSecond, int answers, long longest) {}

    /**
     * Sets timers, lets all of them become due at once, and waits until they have fired.
     *
     * @param thousands the number of timers, in thousands
     * @return the results
     */
    public Result measure(int thousands) {
        Replica<Alarms> leader = Cluster.awaitLeader(() -> replicas.stream()
                .filter(replica -> replica.status().role() == Role.LEADER)
                .findFirst());
        decided(leader, new Add(1));
        long before = Heap.liveBytes();
        for (int i = 0; i < thousands; i++) {
            decided(leader, new Add(PER_COMMAND));
        }
        long all = 1L + (long) thousands * PER_COMMAND;
        double bytes = (Heap.liveBytes() - before) / (double) replicas.size() / all;
        leader.propose(new Advance()).join(); // It may take longer than a client waits for an outcome.
        long early = counted(leader);
        long begin = System.nanoTime();
        long longest = 0;
        int answers = 0;
        for (long fired = early; fired < all; ) {
            long asked = System.nanoTime();
            fired = counted(leader);
            longest = Math.max(longest, System.nanoTime() - asked);
            answers += fired < all ? 1 : 0;
        }
        double seconds = (System.nanoTime() - begin) / (double) TimeUnit.SECONDS.toNanos(1);
        return new Result(bytes, (all - early) / seconds, answers, TimeUnit.NANOSECONDS.toMillis(longest));
    }

    /** Returns the number of timers that have fired. Waits until the replica answers. */
    private static long counted(Replica<Alarms> replica) {
        Outcome<Long> outcome = replica.propose(new Count()).join();
        while (outcome instanceof Outcome.Unknown) {
            outcome = replica.propose(new Count()).join();
        }
        return outcome.orThrow();
    }

    private static <R> R decided(Replica<Alarms> replica, Command<Alarms, R> command) {
        return replica.propose(command).join().orThrow();
    }

    @Override
    public void close() {
        replicas.forEach(Replica::close);
    }
}

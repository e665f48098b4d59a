package io.quorate.testkit.internal.engine;

import io.quorate.api.NodeId;
import io.quorate.internal.request.ClusterClock;
import io.quorate.spi.support.Randomness;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The clocks of the simulated machines. All run at the same speed. The calendar of one machine may jump by years at any
 * time; those of the others differ by less than a second. A test can also stop all clocks and move them itself. Elections
 * and deadlines do not use them.
 */
public final class SimClocks {
    /** A day in 2026, in milliseconds since 1970. */
    private static final long TODAY = 1_798_000_000_000L;

    private static final long YEAR = 365L * 24 * 3600 * 1000;
    private static final long PERIOD_MILLIS = 3_000;

    private final SimScheduler scheduler;
    private final long seed;
    /** The machine with a jumping calendar, if it exists. */
    private final NodeId wrong;
    /** The calendars that a test has set. */
    private final Map<NodeId, Long> ahead = new TreeMap<>();
    /** The time since the beginning, if the test moves the clocks. */
    private OptionalLong moved = OptionalLong.empty();

    public SimClocks(SimScheduler scheduler, long seed) {
        this.scheduler = scheduler;
        this.seed = seed;
        this.wrong = NodeId.of("n" + Randomness.of(seed, "wrong clock").between(1, 6));
    }

    /** Sets the clock of a machine ahead of the true time, or behind it. Also affects a running replica. */
    public void set(NodeId machine, long millis) {
        ahead.put(machine, millis);
    }

    /** Moves all clocks forward. After the first call, they stand still until the next one. */
    public void move(long millis) {
        moved = OptionalLong.of(now() + millis);
    }

    /** Returns the true time since the beginning, in milliseconds. */
    public long now() {
        return moved.orElseGet(() -> scheduler.now() / 1000);
    }

    /** Returns the true time, in milliseconds since 1970. */
    public long today() {
        return TODAY + now();
    }

    private long ahead(NodeId machine) {
        if (ahead.containsKey(machine)) {
            return ahead.get(machine);
        }
        boolean jumps = machine.equals(wrong);
        Randomness random = Randomness.of(seed, "clock " + machine + (jumps ? now() / PERIOD_MILLIS : ""));
        return jumps ? random.between(-60, 60) * YEAR : random.between(-500, 500);
    }

    public ClusterClock.Source of(NodeId machine) {
        long begin = Randomness.of(seed, "running " + machine).between(-YEAR, YEAR);
        return new ClusterClock.Source() {
            @Override
            public long running() {
                return begin + now();
            }

            /** Also runs while a test moves the other clocks. */
            @Override
            public long nanos() {
                return scheduler.now() * 1000;
            }

            @Override
            public long calendar() {
                return today() + ahead(machine);
            }
        };
    }
}

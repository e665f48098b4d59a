package io.quorate.testkit.sim;

import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.Fault.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Creates a schedule of faults from a seed. Each seed selects its own kinds of faults (swarm testing, Groce et al.),
 * because some defects need a few kinds often instead of all kinds at once. Every plan has at least three faults of
 * two kinds, including a crash. All faults end before the horizon.
 */
public final class FaultPlan {
    private static final int FEWEST = 4;
    private static final int MAX_IN_CALM = 16;
    private static final int MAX_IN_STORM = 60;
    private static final int SIEGE = 8;
    private static final int MAX_PAUSES = 12;
    /** A leader reads its clocks less often for a command, from its arrival to its result. */
    private static final int MAX_READS = 12;

    private static final long SHORTEST_MILLIS = 30;
    private static final long LONGEST_IN_CALM_MILLIS = 8_000;
    private static final long LONGEST_IN_STORM_MILLIS = 2_500;

    private final Randomness random;
    private final List<String> nodes;
    private final long horizonMillis;
    /** True for half of the plans. They have many short faults that overlap the recovery from earlier ones. */
    private final boolean storm;

    private final boolean files;

    private FaultPlan(long seed, List<String> nodes, long horizonMillis, boolean files) {
        this.files = files;
        random = Randomness.of(seed, "faults");
        this.nodes = List.copyOf(nodes);
        this.horizonMillis = horizonMillis;
        storm = random.chance(0.5);
    }

    /**
     * Creates the plan of a seed.
     *
     * @param seed the seed of the plan
     * @param nodes the names of all nodes, at least two
     * @param horizonMillis the time at which all faults have ended; at least a second
     * @param files true for nodes with simulated disks; then at least one fault affects a disk
     * @return the faults, in order of their beginning
     */
    public static List<Fault> of(long seed, List<String> nodes, long horizonMillis, boolean files) {
        return new FaultPlan(seed, nodes, horizonMillis, files).grow();
    }

    /**
     * Creates the plan of a seed for a search. A third of its crashes are dead machines, but never the first one.
     *
     * @hidden
     */
    public static List<Fault> withDeadMachines(long seed, List<String> nodes, long horizonMillis, boolean files) {
        Randomness random = Randomness.of(seed, "dead machines");
        List<Fault> faults = new ArrayList<>();
        boolean hasCrash = false;
        for (Fault fault : of(seed, nodes, horizonMillis, files)) {
            boolean isCrash = fault.kind() == Kind.CRASH;
            faults.add(
                    isCrash && hasCrash && random.below(3) == 0
                            ? new Fault(fault.atMillis(), Kind.DEAD_MACHINE, fault.forMillis(), fault.targets(), 0)
                            : fault);
            hasCrash |= isCrash;
        }
        return List.copyOf(faults);
    }

    private List<Fault> grow() {
        List<Kind> kinds = selection();
        long count = random.between(FEWEST, storm ? MAX_IN_STORM : MAX_IN_CALM);
        List<Fault> faults = new ArrayList<>();
        faults.add(fault(Kind.CRASH));
        faults.add(fault(kinds.get(1)));
        while (faults.size() < count) {
            faults.add(fault(random.any(kinds)));
        }
        if (random.chance(0.5)) {
            faults.addAll(siege());
        }
        if (random.chance(0.1)) {
            faults.add(fault(Kind.HANG_STATE_MACHINE));
        }
        addFaultsOfTheHost(faults);
        faults.sort(Comparator.comparingLong(Fault::atMillis));
        return List.copyOf(faults);
    }

    /** Adds pauses in the middle of tasks, and a state machine that hangs for so long that its leader must give way. */
    private void addFaultsOfTheHost(List<Fault> faults) {
        for (long left = random.chance(0.4) ? random.between(1, MAX_PAUSES) : 0; left > 0; left--) {
            faults.add(fault(Kind.PAUSE_AT_CLOCK));
        }
        if (random.chance(0.15)) {
            long at = random.between(300, horizonMillis - 500);
            long lasts = Math.min(random.between(3_000, LONGEST_IN_CALM_MILLIS), horizonMillis - at);
            faults.add(new Fault(at, Kind.HANG_STATE_MACHINE, lasts, List.of(Fault.LEADER), 0));
        }
    }

    /** Selects crashes, one other kind, and a random part of the remaining kinds. */
    private List<Kind> selection() {
        List<Kind> others = new ArrayList<>(List.of(Kind.values()));
        others.removeAll(List.of(Kind.CRASH, Kind.HANG_STATE_MACHINE, Kind.PAUSE_AT_CLOCK, Kind.DEAD_MACHINE));
        List<Kind> certain = new ArrayList<>(Kind.OF_FILES);
        if (!files) {
            others.removeAll(certain);
            certain = others;
        }
        Kind one = random.any(certain);
        others.remove(one);
        List<Kind> kinds = new ArrayList<>(List.of(Kind.CRASH, one));
        others.stream().filter(kind -> random.chance(0.4)).forEach(kinds::add);
        return kinds;
    }

    private Fault fault(Kind kind) {
        long at = random.between(300, horizonMillis - 500);
        long lasts = Math.min(duration(), horizonMillis - at);
        return new Fault(at, kind, lasts, targets(kind), strength(kind));
    }

    /**
     * Returns a random duration. Its logarithm is distributed evenly, so that short and long faults are equally
     * frequent.
     */
    private long duration() {
        long longest = storm ? LONGEST_IN_STORM_MILLIS : LONGEST_IN_CALM_MILLIS;
        long duration = SHORTEST_MILLIS;
        while (duration < longest && random.chance(0.85)) {
            duration = duration * random.between(11, 20) / 10;
        }
        return Math.min(duration, longest);
    }

    /**
     * Stops each new leader at about the time of its election. So old leaders often return with entries that no other
     * node has, when the current leader stops.
     */
    private List<Fault> siege() {
        List<Fault> faults = new ArrayList<>();
        long pace = random.between(700, 2_500);
        long at = random.between(1_000, horizonMillis / 2);
        for (int i = 0; i < SIEGE && at < horizonMillis - 1_000; i++) {
            long lasts = Math.min(pace * random.between(7, 14) / 10, horizonMillis - at);
            faults.add(new Fault(at, besieged(), lasts, List.of(Fault.LEADER), 0));
            if (random.chance(0.4)) {
                faults.add(new Fault(at, besieged(), lasts, List.of(Fault.LEADER), 0));
            }
            at += pace + random.between(-100, 100);
        }
        return faults;
    }

    private Kind besieged() {
        List<Kind> kinds = List.of(Kind.ISOLATE, Kind.CRASH, Kind.PAUSE, Kind.MUTE, Kind.DEAF);
        return random.any(kinds);
    }

    private List<String> targets(Kind kind) {
        return switch (kind) {
            case CRASH,
                    DEAD_MACHINE,
                    CRASH_AT_PROMISE,
                    PAUSE,
                    ISOLATE,
                    DEAF,
                    MUTE,
                    SLOW_DISK,
                    HANG_DISK,
                    HANG_STATE_MACHINE -> List.of(anyone());
            case PAUSE_AT_CLOCK, SYNC_FAILS, FULL_DISK, READ_FAILS, BIT_ROT -> List.of(anyone());
            case CUT_LINK, CUT_ONE_WAY, RESET -> pair();
            case SPLIT -> random.some(nodes, nodes.size()).subList(0, (int) random.between(1, nodes.size() - 1));
            case POWER_CUT, LOSS, DUPLICATION, REORDERING, DELAY -> List.of();
        };
    }

    private int strength(Kind kind) {
        return switch (kind) {
            case LOSS, DUPLICATION, REORDERING -> (int) random.between(1, 40);
            case DELAY -> (int) random.between(2, 400);
            case CRASH_AT_PROMISE -> (int) random.between(5, 500);
            case PAUSE_AT_CLOCK -> (int) random.between(1, MAX_READS);
            case SLOW_DISK -> (int) random.between(5, 200);
            default -> 0;
        };
    }

    private String anyone() {
        return random.chance(0.5) ? Fault.LEADER : random.any(nodes);
    }

    private List<String> pair() {
        List<String> some = random.some(nodes, nodes.size());
        return random.chance(0.3) ? List.of(Fault.LEADER, some.get(0)) : some.subList(0, 2);
    }
}

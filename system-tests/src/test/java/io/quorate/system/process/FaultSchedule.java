package io.quorate.system.process;

import io.quorate.spi.support.Randomness;
import io.quorate.system.process.ProcessFault.Part;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/**
 * The faults of one round in random order. The protocol changes in the middle, and each protocol gets all faults of the
 * network. All other faults happen once, often together with one of the network.
 *
 * @param steps the faults, one step after the other
 */
record FaultSchedule(List<Step> steps) {
    private static final int SHORTEST_MILLIS = 500;
    private static final int LONGEST_MILLIS = 3_000;
    private static final int LONGEST_CALM_MILLIS = 800;

    /**
     * Faults that begin and end together.
     *
     * @param faults one or two faults
     * @param millis the duration
     * @param calmMillis the time until the next step
     */
    record Step(List<ProcessFault> faults, long millis, long calmMillis) {
        boolean has(Part part) {
            return faults.stream().anyMatch(fault -> fault.part() == part);
        }
    }

    static FaultSchedule of(long seed) {
        Randomness random = Randomness.of(seed, "faults");
        List<ProcessFault> others = shuffled(random, Part.NODE, Part.MEMBERS, Part.DIRECTORY);
        others.remove(ProcessFault.PROTOCOL);
        int middle = others.size() / 2;
        others.add(middle, ProcessFault.PROTOCOL);
        List<Step> steps = new ArrayList<>();
        addSteps(steps, random, others.subList(0, middle));
        addSteps(steps, random, others.subList(middle, others.size()));
        return new FaultSchedule(steps);
    }

    /** Adds the given faults in their order, and all faults of the network. */
    private static void addSteps(List<Step> steps, Randomness random, List<ProcessFault> some) {
        Deque<ProcessFault> others = new ArrayDeque<>(some);
        Deque<ProcessFault> network = new ArrayDeque<>(shuffled(random, Part.NETWORK));
        while (!network.isEmpty() || !others.isEmpty()) {
            List<ProcessFault> faults = new ArrayList<>();
            boolean alone = !others.isEmpty() && others.element().part() == Part.DIRECTORY;
            if (!network.isEmpty() && !alone) {
                faults.add(network.remove());
            }
            if (!others.isEmpty() && (faults.isEmpty() || random.chance(0.7))) {
                faults.add(others.remove());
            }
            long millis = random.between(SHORTEST_MILLIS, LONGEST_MILLIS);
            steps.add(new Step(faults, millis, random.below(LONGEST_CALM_MILLIS)));
        }
    }

    private static List<ProcessFault> shuffled(Randomness random, Part... parts) {
        List<ProcessFault> faults = new ArrayList<>(Arrays.asList(ProcessFault.values()));
        faults.removeIf(fault -> !List.of(parts).contains(fault.part()));
        return shuffled(random, faults);
    }

    static <T> List<T> shuffled(Randomness random, List<T> items) {
        List<T> copy = new ArrayList<>(items);
        Collections.shuffle(copy, new Random(random.nextLong()));
        return copy;
    }
}

package io.quorate.testkit.internal.check;

import io.quorate.testkit.internal.check.MachineCopy.Entry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;

/**
 * Rearranges a sample of the given commands, so that users need not find the order that shows a mistake. The sequences are the
 * same in each run. Their total work is limited to a few times that of the given order, plus an allowance for short lists.
 */
final class OtherOrders {
    private static final int SAMPLE_SIZE = 20;
    private static final int RANDOM_SEQUENCES_PER_COMMAND = 40;
    private static final int MAX_RANDOM_STEPS = 4;
    private static final int COMMAND_ALLOWANCE = 8_000;
    private static final long BYTE_ALLOWANCE = 2 << 20;

    private final CheckedRun<?> run;
    private final List<Entry> sample;

    OtherOrders(CheckedRun<?> run) {
        this.run = run;
        Map<Class<?>, Integer> counts = new HashMap<>();
        this.sample = new ArrayList<>();
        for (Entry entry : run.log()) {
            int count = counts.merge(run.restarted.command(entry).getClass(), 1, Integer::sum);
            if (count <= 2 || entry.index() <= SAMPLE_SIZE) {
                sample.add(entry);
            }
        }
    }

    /** In the second round, each command has all others before it. */
    List<Entry> sampleTwice() {
        return numbered(sample, sample).all();
    }

    /** Returns each beginning of the sample, followed by each of its commands, and by random ones. */
    List<Sequence> sequences() {
        Random random = new Random(1);
        List<Supplier<Sequence>> candidates = new ArrayList<>();
        for (int length = 1; length <= sample.size(); length++) {
            List<Entry> beginning = sample.subList(0, length);
            known(length).forEach(next -> candidates.add(() -> numbered(beginning, List.of(next))));
        }
        Collections.shuffle(candidates, random);
        candidates.addAll(Collections.nCopies(RANDOM_SEQUENCES_PER_COMMAND * sample.size(), () -> draw(random)));

        List<Sequence> chosen = new ArrayList<>();
        long commandsLeft = COMMAND_ALLOWANCE + 2L * run.log().size();
        long bytesLeft = BYTE_ALLOWANCE
                + 2 * run.log().stream().mapToLong(this::stateBytes).sum();
        long bytesPerState = sample.stream().mapToLong(this::stateBytes).max().orElse(0);
        for (int i = 0; i < candidates.size() && commandsLeft > 0 && bytesLeft > 0; i++) {
            Sequence next = candidates.get(i).get();
            chosen.add(next);
            commandsLeft -= next.size();
            bytesLeft -= bytesPerState * next.after().size();
        }
        return chosen;
    }

    private long stateBytes(Entry entry) {
        return run.effect(entry.index()).state().remaining();
    }

    /** Returns the commands whose predecessors have all run. A later one may need their setup even to terminate. */
    private List<Entry> known(int applied) {
        return sample.subList(0, Math.min(sample.size(), applied + 1));
    }

    private Sequence draw(Random random) {
        int length = random.nextBoolean() ? sample.size() - 1 : random.nextInt(sample.size() + 1);
        List<Entry> before = new ArrayList<>(sample.subList(0, length));
        before.addAll(drawFrom(known(length), random));
        return numbered(before, drawFrom(known(length), random));
    }

    private static List<Entry> drawFrom(List<Entry> commands, Random random) {
        return random.ints(1L + random.nextInt(MAX_RANDOM_STEPS), 0, commands.size())
                .mapToObj(commands::get)
                .toList();
    }

    /** An entry keeps its index if it can, because later commands may use that as an id. */
    private static Sequence numbered(List<Entry> before, List<Entry> after) {
        List<Entry> all = new ArrayList<>();
        Entry last = Entry.BEGINNING;
        for (Entry entry : new Sequence(before, after).all()) {
            boolean fits = entry.index() > last.index() && entry.time() >= last.time();
            long later = Math.max(
                    last.time(), last.time() + CheckedRun.STEP_MILLIS); // A timer may be due at the end of time.
            last = fits ? entry : new Entry(last.index() + 1, later, 0, entry.command());
            all.add(last);
        }
        return new Sequence(all.subList(0, before.size()), all.subList(before.size(), all.size()));
    }
}

package io.quorate.examples.life;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/**
 * A state that depends on the notes of its snapshots: each of its lists is in two collections, and has a fixed size. Its command throws
 * after any load that has lost one of these properties. The coordination is its part, so that parts are nested, too.
 */
final class SharedLists {
    static final StateMachine<SharedLists> MACHINE =
            StateMachine.of(SharedLists::new).command(1, Rotate.class).with(2, Coordination.MACHINE);

    private static final int MAX_LISTS = 3;

    private final TreeMap<Long, List<Long>> byIndex = new TreeMap<>();
    private final ArrayDeque<List<Long>> byAge = new ArrayDeque<>();

    /** Checks the oldest list, and adds a new one, so that the notes differ from one snapshot to the next. */
    record Rotate() implements Command<SharedLists, Void> {
        @Override
        public Void apply(SharedLists state, Context context) {
            if (!state.byAge.isEmpty()) {
                state.checkOldest(context.index());
            }
            if (state.byAge.size() == MAX_LISTS) {
                state.byAge.remove();
                state.byIndex.pollFirstEntry();
            }
            List<Long> list = Arrays.asList(new Long[1 + (int) (context.index() % MAX_LISTS)]);
            list.replaceAll(any -> context.index());
            state.byAge.add(list);
            state.byIndex.put(context.index(), list);
            return null;
        }
    }

    private void checkOldest(long index) {
        List<Long> oldest = byAge.element();
        oldest.set(0, index);
        if (!oldest.equals(byIndex.firstEntry().getValue())) {
            throw new IllegalStateException("a load has turned a shared list into two lists");
        }
        if (canGrow(oldest)) {
            throw new IllegalStateException("a load has turned a list of a fixed size into one that can grow");
        }
    }

    private static boolean canGrow(List<Long> list) {
        try {
            return list.add(0L);
        } catch (UnsupportedOperationException e) {
            return false;
        }
    }
}

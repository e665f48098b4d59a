package io.quorate.testkit.sim;

import io.quorate.api.Command;
import io.quorate.api.NodeId;
import io.quorate.spi.Mark;
import io.quorate.spi.Snapshot;
import io.quorate.spi.support.Invariant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that all state machines apply the same history, with each command once and no gaps.
 *
 * @hidden
 */
public final class AppliedOracle {
    /** An applied command and the state after it. */
    record Applied(String command, Ledger.View view) {}

    final TreeMap<Long, Applied> history = new TreeMap<>();
    /** All applied commands, including those of timers. */
    public final TreeMap<Long, Command<?, ?>> commands = new TreeMap<>();

    private final Map<String, Long> places = new TreeMap<>();
    private final Map<Mark, Set<Snapshot>> snapshots = new LinkedHashMap<>();
    private boolean unequal;
    private boolean ended;

    /** Ends the checks, because histories may contradict each other from now on. */
    void end() {
        ended = true;
    }

    /** Forgets all commands after an index, because the cluster has lost them. */
    void forgetAfter(long index) {
        history.tailMap(index, false).clear();
        commands.tailMap(index, false).clear();
        places.values().removeIf(place -> place > index);
        snapshots.keySet().removeIf(mark -> mark.index() > index);
    }

    void applied(NodeId node, long index, String command, Ledger.View view) {
        if (ended) {
            return;
        }
        Applied now = new Applied(command, view);
        Applied before = history.putIfAbsent(index, now);
        Invariant.check(
                before == null || before.equals(now),
                () -> node + " applies " + now + " at " + index + " where another node applied " + before);
        Long place = places.putIfAbsent(command, index);
        Invariant.check(
                place == null || place == index,
                () -> node + " applies " + command + " at " + index + "; it was applied at " + place + " before");
    }

    /** Checks that a read has returned exactly the state at its index. */
    public void read(long index, Ledger.View view) {
        Map.Entry<Long, Applied> last = history.floorEntry(index);
        Ledger.View expected =
                last == null ? Ledger.View.EMPTY : last.getValue().view();
        Invariant.check(
                ended || view.equals(expected),
                () -> "a read at " + index + " has returned " + view + ", but the state was " + expected);
    }

    /** Checks that a state from a snapshot is a state of the history. */
    void restored(NodeId node, Ledger.View view) {
        Invariant.check(
                ended
                        || view.equals(Ledger.View.EMPTY)
                        || history.values().stream()
                                .anyMatch(applied -> applied.view().equals(view)),
                () -> node + " restored " + view + ", which is no state of the history");
    }

    /** Ends the comparison of snapshots, because the replicas themselves must find a difference. */
    public void expectUnequalSnapshots() {
        unequal = true;
    }

    /** Checks that snapshots with the same mark have the same bytes on all nodes, in each of the forms that a state has. */
    void published(NodeId node, Snapshot made, int forms) {
        Set<Snapshot> all = snapshots.computeIfAbsent(made.mark(), mark -> new LinkedHashSet<>());
        all.add(made);
        Invariant.check(
                unequal || all.size() <= forms,
                () ->
                        "the states differ. A command or the format of the state is not deterministic, or a release has changed an"
                                + " effect without asking context.version(): " + node
                                + " has the snapshot " + made + " where another node has "
                                + all.iterator().next());
    }

    /** Returns the index of an applied command, or 0. */
    public long place(String command) {
        return places.getOrDefault(command, 0L);
    }

    /** Returns the first index with a state. Checks that it is a state of the history. */
    public long indexOf(Ledger.View view) {
        long index = history.entrySet().stream()
                .filter(entry -> entry.getValue().view().equals(view))
                .mapToLong(Map.Entry::getKey)
                .findFirst()
                .orElse(0);
        read(index, view);
        return index;
    }

    boolean isApplied(String command) {
        return places.containsKey(command);
    }

    /** Returns the state after all commands up to an index. */
    public Ledger.View viewAt(long index) {
        Map.Entry<Long, Applied> last = history.floorEntry(index);
        return last == null ? Ledger.View.EMPTY : last.getValue().view();
    }
}

package io.quorate.internal.join;

import io.quorate.api.NodeId;
import io.quorate.internal.data.DirectoryId;
import io.quorate.internal.peers.ConnectedNodes;
import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.internal.wire.RuntimeMessage.Entering;
import io.quorate.spi.support.Ticks;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Holds a replica back after its start until all reachable members accept the start. A member refuses the directory if
 * it knows more writes than the directory holds. So an older copy does not vote, lead or answer reads while such a
 * member can be reached. The replica does not wait for members that it cannot reach for {@link #UNREACHABLE_TICKS}.
 *
 * <p>But it waits until it is part of a possible quorum. Otherwise, an old process of a moved directory could write
 * beside a member that is cut off. That member would then refuse the directory with the newest state. The times above and
 * below begin when a quorum is possible. So when a partition ends, the other side can still refuse an old process. Owned
 * by the loop.
 */
final class StartAdmission {
    /** The time after which the replica no longer waits for members without a connection. */
    static final int UNREACHABLE_TICKS = Ticks.ofMillis(2_000);
    /** The time after which the replica waits for no member. A {@link StartGuard} needs less time to judge a start. */
    static final int SILENT_TICKS = StartGuard.TIMEOUT_TICKS + Ticks.ofMillis(2_000);

    private static final int PERIOD_TICKS = Ticks.ofMillis(100);

    private final ConnectedNodes connected;
    private final BiConsumer<NodeId, RuntimeMessage> tell;
    private final Predicate<Set<DirectoryId>> quorum;
    private final Set<DirectoryId> accepting = new HashSet<>();
    private final Set<NodeId> missing = new TreeSet<>();
    private final List<Runnable> waiting = new ArrayList<>();
    private int unreachableTicks = UNREACHABLE_TICKS;
    private boolean open = true;
    /** True once enough voters for a decision have accepted this start, or a member that hears so many. */
    private boolean hasQuorum;

    /** The time since a quorum became possible. */
    private long waited;

    private long now;

    /**
     * Creates an admission that holds nothing back yet.
     *
     * @param connected the nodes that this one reaches
     * @param tell sends a message to another member
     * @param quorum true if the given directories and this replica could decide something
     */
    public StartAdmission(
            ConnectedNodes connected, BiConsumer<NodeId, RuntimeMessage> tell, Predicate<Set<DirectoryId>> quorum) {
        this.connected = connected;
        this.tell = tell;
        this.quorum = quorum;
    }

    /**
     * Asks all other members to accept this start.
     *
     * @param members the other members
     */
    public void begin(Set<NodeId> members) {
        open = false;
        hasQuorum = quorum.test(accepting);
        missing.addAll(members);
    }

    /** Waits for no unreachable member, because this process has created the directory, so it is not an outdated copy. */
    void ignoreUnreachable() {
        unreachableTicks = 0;
    }

    /** Runs a task as soon as the replica may take part. */
    public void whenOpen(Runnable task) {
        if (open) {
            task.run();
        } else {
            waiting.add(task);
        }
    }

    /** True unless the replica is waiting for members. */
    public boolean isOpen() {
        return open;
    }

    /** Asks a member at once, because this node has connected to it. */
    public void reached(NodeId member) {
        if (!open) {
            tell.accept(member, new Entering());
        }
    }

    /**
     * Notes that another node accepts this start.
     *
     * @param by the directory of the other node
     * @param inQuorum true if that node hears enough voters to decide something
     */
    public void accepted(DirectoryId by, boolean inQuorum) {
        missing.remove(by.node());
        accepting.add(by);
        hasQuorum |= inQuorum || quorum.test(accepting);
    }

    /** Advances time by one tick. */
    public void tick() {
        if (open) {
            return;
        }
        if (now++ % PERIOD_TICKS == 0) {
            connected.names().forEach(member -> tell.accept(member, new Entering()));
        }
        waited += hasQuorum ? 1 : 0;
    }

    /** True if the replica has waited, and may take part now. Then it takes part, and calls {@link #end}. */
    public boolean admits() {
        if (open || !hasQuorum) {
            return false;
        }
        boolean waits = missing.stream()
                .anyMatch(member ->
                        waited < unreachableTicks || connected.at(member).isPresent());
        return !waits || waited >= SILENT_TICKS;
    }

    /** Ends the admission and runs the waiting tasks, even if the replica ends without taking part. */
    public void end() {
        open = true;
        List<Runnable> tasks = List.copyOf(waiting);
        waiting.clear();
        tasks.forEach(Runnable::run);
    }

    /** Returns the reason why the replica does not take part yet. */
    public String waitsFor() {
        return missing.isEmpty()
                ? "waits until it reaches enough voters for a quorum"
                : "asks " + missing + " if this directory is the newest";
    }
}

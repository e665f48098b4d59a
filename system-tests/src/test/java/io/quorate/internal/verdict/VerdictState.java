package io.quorate.internal.verdict;

import io.quorate.testkit.model.Fingerprint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A state of {@link VerdictModel}. A step changes a copy. Nodes have the numbers 0 to 2, and an origin is
 * {@code 3 * start + node}. Indexes begin at 1.
 */
final class VerdictState {
    static final int NODES = 3;

    enum Kind {
        COMMAND,
        APPLIED,
        FAILED
    }

    /** Only a command has an origin. */
    record Entry(Kind kind, int origin) {}

    enum Phase {
        RUNS,
        /** The first command has thrown. */
        WAITS,
        /** Closed or degraded. */
        STOPPED
    }

    /**
     * A replica.
     *
     * @param hasVerdict true if it has got the verdict as a leader. The log of any other node may lag
     * @param skipped true if its state lacks the effect of the first command, although it has passed it
     * @param answered the last command to which this start has given an answer
     */
    record Node(int start, Phase phase, boolean hasVerdict, int applied, boolean skipped, int answered) {
        Node in(Phase next) {
            return new Node(start, next, hasVerdict, applied, skipped, answered);
        }

        Node holding(boolean verdict) {
            return new Node(start, phase, verdict, applied, skipped, answered);
        }

        Node passing(boolean hasSkipped) {
            return new Node(start, Phase.RUNS, hasVerdict, applied + 1, hasSkipped, answered);
        }

        Node answering(int index) {
            return new Node(start, phase, hasVerdict, applied, skipped, index);
        }

        Node restarted(boolean keepsState) {
            return new Node(start + 1, Phase.RUNS, hasVerdict, keepsState ? applied : 0, keepsState && skipped, 0);
        }

        boolean hasEffect() {
            return applied > 0 && !skipped;
        }
    }

    /**
     * All reports that were ever sent. The leader may have heard any of them, however old.
     *
     * @param threw a bit for each origin at which the first command has thrown
     * @param closed the origin that has closed; -1 if there is none
     * @param answered the last command that it had answered
     * @param applied true if a replica has ever had the effect of the first command
     */
    record Reports(int threw, int closed, int answered, boolean applied) {
        static final Reports NONE = new Reports(0, -1, 0, false);

        Reports withThrow(int origin) {
            return new Reports(threw | 1 << origin, closed, answered, applied);
        }

        Reports withSuccess() {
            return new Reports(threw, closed, answered, true);
        }
    }

    /** The log of the leader. It is empty only before the first step. */
    List<Entry> log = List.of();

    int decided = 1;
    int leader;
    boolean hasChangedLeader;
    Node[] nodes = new Node[NODES];
    Reports reports = Reports.NONE;

    /** True if a client has got an answer from a state with the effect of the first command. */
    boolean answeredWithEffect;

    boolean answeredWithoutEffect;

    /** True if a verdict has survived on a follower, although the leader that appended it has lost it in a crash. */
    boolean hasOrphan;

    VerdictState() {
        Arrays.fill(nodes, new Node(0, Phase.RUNS, false, 0, false, 0));
    }

    VerdictState(VerdictState other) {
        log = other.log;
        decided = other.decided;
        leader = other.leader;
        hasChangedLeader = other.hasChangedLeader;
        nodes = other.nodes.clone();
        reports = other.reports;
        answeredWithEffect = other.answeredWithEffect;
        answeredWithoutEffect = other.answeredWithoutEffect;
        hasOrphan = other.hasOrphan;
    }

    int origin(int node) {
        return NODES * nodes[node].start + node;
    }

    int restarts() {
        return nodes[0].start + nodes[1].start + nodes[2].start;
    }

    Entry entry(int index) {
        return log.get(index - 1);
    }

    /** Returns the index of the first entry of a kind after the first command; the highest number if there is none. */
    int indexOf(Kind kind) {
        for (int index = 2; index <= log.size(); index++) {
            if (entry(index).kind == kind) {
                return index;
            }
        }
        return Integer.MAX_VALUE;
    }

    int firstVerdict() {
        return Math.min(indexOf(Kind.APPLIED), indexOf(Kind.FAILED));
    }

    boolean hasDecided(Kind kind) {
        return indexOf(kind) <= decided;
    }

    void append(Kind kind, int origin) {
        List<Entry> longer = new ArrayList<>(log);
        longer.add(new Entry(kind, origin));
        log = longer;
        nodes[leader] = nodes[leader].holding(firstVerdict() <= log.size());
    }

    /** Lets a node lead whose log has this length. The later entries are lost. */
    void lead(int node, int length) {
        leader = node;
        hasChangedLeader = true;
        log = List.copyOf(log.subList(0, length));
        for (int other = 0; other < NODES; other++) {
            nodes[other] = nodes[other].holding(firstVerdict() <= length && (other == node || nodes[other].hasVerdict));
        }
    }

    /** Passes the next entry on a node, which answers it if it is its origin. */
    void pass(int node, boolean skipped) {
        nodes[node] = nodes[node].passing(skipped);
        int index = nodes[node].applied;
        if (entry(index).equals(new Entry(Kind.COMMAND, origin(node)))) {
            nodes[node] = nodes[node].answering(index);
            answeredWithEffect |= !skipped;
            answeredWithoutEffect |= skipped;
        }
    }

    void close(int node) {
        nodes[node] = nodes[node].in(Phase.STOPPED);
        reports = new Reports(reports.threw, origin(node), nodes[node].answered, reports.applied);
    }

    void write(Fingerprint out) {
        out.add(log.size()).add(decided);
        log.forEach(entry -> out.add(entry.kind.ordinal()).add(entry.origin));
        for (Node node : nodes) {
            out.add(node.start)
                    .add(node.phase.ordinal())
                    .add(bit(node.hasVerdict))
                    .add(node.applied);
            out.add(bit(node.skipped)).add(node.answered);
        }
        if (firstVerdict() > decided) { // Afterwards, no step depends on these.
            out.add(reports.threw).add(reports.closed).add(reports.answered).add(bit(reports.applied));
            out.add(leader).add(bit(hasChangedLeader));
        }
        out.add(bit(hasOrphan)).add(bit(answeredWithEffect)).add(bit(answeredWithoutEffect));
    }

    private static int bit(boolean value) {
        return value ? 1 : 0;
    }

    @Override
    public String toString() {
        return log + ", " + decided + " decided, " + Arrays.toString(nodes);
    }
}

package io.quorate.system.sim.failing;

import io.quorate.testsupport.model.Fingerprint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A state of {@link VerdictModel}. Commands have the names A and B, and verdicts refer to their positions 1 and 2.
 *
 * <p>A <em>history</em> is the state of an application, as a text: {@code A-B+} says that A has failed and then B has worked.
 *
 * @param leader the number of the leader, or {@link #NOBODY}
 * @param decided the entries that every later leader has
 * @param shown the longest history that an answer or a read could have shown
 * @param violation the invariant that the last step has violated; empty if there is none
 * @param faults the number of faults so far
 */
record VerdictState(List<Node> nodes, int leader, Log decided, String shown, String violation, int faults) {
    static final int NOBODY = -1;

    static final char COMMAND = '=';
    static final char WORKED = '+';
    static final char FAILED = '-';
    static final char REFUSED = '~';
    static final char DOUBTFUL = '?';
    static final char HANGS = '!';

    static final String CONTRADICTED = "an answer or a read is contradicted";
    static final String UNTRIED = "a verdict claims a success that no trial has had";

    /** A log with two characters for each entry: {@code =A=B~1+2} has two commands, refused(1) and applied(2). */
    record Log(String text) {
        int size() {
            return text.length() / 2;
        }

        Log first(int size) {
            return size >= size() ? this : new Log(text.substring(0, 2 * size));
        }

        Log with(char kind, Object subject) {
            return new Log(text + kind + subject);
        }

        boolean startsWith(Log other) {
            return text.startsWith(other.text);
        }

        /** Returns true if an entry of this kind, after the given number of entries, refers to the position. */
        boolean has(char kind, int position, int after) {
            for (int at = 2 * after; at < text.length(); at += 2) {
                if (text.charAt(at) == kind && text.charAt(at + 1) == '0' + position) {
                    return true;
                }
            }
            return false;
        }

        boolean hasVerdictAfter(int size) {
            return text.indexOf(WORKED, 2 * size) >= 0 || text.indexOf(FAILED, 2 * size) >= 0;
        }

        String commands() {
            int first = text.indexOf(COMMAND);
            int last = text.lastIndexOf(COMMAND);
            return first < 0 ? "" : text.charAt(first + 1) + (last == first ? "" : text.substring(last + 1, last + 2));
        }

        /** Returns the number of commands that verdicts cover. The later ones are open. */
        int judged() {
            int judged = 0;
            for (int at = 0; at < text.length(); at += 2) {
                if (text.charAt(at) == WORKED || text.charAt(at) == FAILED) {
                    judged = Math.max(judged, text.charAt(at + 1) - '0');
                }
            }
            return judged;
        }

        /** Returns the history that a replay of this log gives. */
        String history() {
            StringBuilder history = new StringBuilder();
            for (int position = 1; position <= judged(); position++) {
                char outcome = has(FAILED, position, 0) ? FAILED : WORKED;
                history.append(commands().charAt(position - 1)).append(has(REFUSED, position, 0) ? REFUSED : outcome);
            }
            return history.toString();
        }
    }

    /** A trial of the commands from the position {@code first} on, with the whole history that it has reached. */
    record Trial(int first, String history) {
        static final Trial NONE = new Trial(1, "");

        int last() {
            return history.length() / 2;
        }

        char outcome(int position) {
            return position < 1 || position > last() ? ' ' : history.charAt(2 * position - 1);
        }

        boolean endsWith(char outcome) {
            return outcome(last()) == outcome;
        }

        boolean hasWorked() {
            return endsWith(WORKED) || endsWith(REFUSED);
        }

        /** Returns true if the replica has rewound, and only remembers the failure. */
        boolean hasThrown() {
            return endsWith(FAILED) || endsWith(DOUBTFUL);
        }
    }

    enum Health {
        SERVES,
        /** Has thrown at a success, or hangs in one. It still votes, and may lead. */
        DEGRADED,
        /** Hangs in a void trial that nothing interrupts. */
        FORGOTTEN,
        DEAD
    }

    /**
     * A voter.
     *
     * @param release the outcomes of A and B on this node, such as {@code +-}
     * @param known the number of entries that it knows to be decided
     * @param applied the history that it has committed, and shows
     */
    record Node(String release, Health health, Log log, int known, String applied, Trial trial) {
        static Node started(String release, Log log, String applied) {
            return new Node(release, Health.SERVES, log, 0, applied, Trial.NONE);
        }

        Node in(Health next) {
            return new Node(release, next, log, known, applied, trial);
        }

        Node holding(Log entries, int decided) {
            return new Node(release, health, entries, Math.max(known, decided), applied, trial);
        }

        Node showing(String history) {
            return new Node(release, health, log, known, history, trial);
        }

        Node trying(Trial next) {
            return new Node(release, health, log, known, applied, next);
        }

        Log decided() {
            return log.first(known);
        }

        boolean serves() {
            return health == Health.SERVES;
        }
    }

    Node node(int number) {
        return nodes.get(number);
    }

    /** Replaces a node. Clients may see all that it has applied, so any two replicas are compared, too. */
    VerdictState with(int number, Node node) {
        List<Node> changed = new ArrayList<>(nodes);
        changed.set(number, node);
        Log longest = node.known > decided.size() ? node.decided() : decided;
        return new VerdictState(changed, leader, longest, shown, violation, faults).showing(node.applied);
    }

    VerdictState showing(String history) {
        if (shown.startsWith(history)) {
            return this;
        }
        return history.startsWith(shown)
                ? new VerdictState(nodes, leader, decided, history, violation, faults)
                : violating(CONTRADICTED);
    }

    VerdictState violating(String invariant) {
        return new VerdictState(nodes, leader, decided, shown, invariant, faults);
    }

    VerdictState ledBy(int number) {
        return new VerdictState(nodes, number, decided, shown, violation, faults);
    }

    VerdictState withFaults(int count) {
        return new VerdictState(nodes, leader, decided, shown, violation, count);
    }

    /** Leaves out the numbers of the nodes, because no rule depends on them. */
    void write(Fingerprint out) {
        List<Node> sorted = new ArrayList<>(nodes);
        sorted.sort(Comparator.comparingInt(Node::hashCode));
        for (Node node : sorted) {
            out.add(node.health.ordinal()).add(node.known).add(node.trial.first);
            write(out, node.release, node.log.text, node.applied, node.trial.history);
        }
        out.add(leader == NOBODY ? NOBODY : sorted.indexOf(node(leader))).add(faults);
        out.add(violation.length());
        write(out, decided.text, shown);
    }

    private static void write(Fingerprint out, String... texts) {
        for (String text : texts) {
            out.add(text.length());
            for (int at = 0; at < text.length(); at += 2) {
                out.add(text.charAt(at) << 16 | text.charAt(at + 1));
            }
        }
    }
}

package io.quorate.testkit.sim;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A fault, as data.
 *
 * @param atMillis the time at which the fault begins
 * @param kind the kind of the fault
 * @param forMillis the duration; a crashed node restarts afterwards
 * @param targets the names of the affected nodes; {@link #LEADER} stands for the leader at the beginning of the fault
 * @param strength percent, milliseconds, a factor or a count, depending on the kind; 0 if it has no meaning
 */
public record Fault(long atMillis, Kind kind, long forMillis, List<String> targets, int strength) {
    /** A target: the leader at the beginning of the fault, or the first node if there is no leader. */
    public static final String LEADER = "leader";

    /** The kinds of faults. */
    public enum Kind {
        /** The process is killed. Writes that are not on disk are lost. */
        CRASH,
        /**
         * The process is killed directly after its next promise or vote, which may not be on disk. It restarts after
         * the given number of milliseconds. Nothing happens without a promise.
         */
        CRASH_AT_PROMISE,
        /** All processes are killed. */
        POWER_CUT,
        /** The process pauses, and frames wait for it. */
        PAUSE,
        /** All frames from and to the node are lost. */
        ISOLATE,
        /** All frames between the targets and the other nodes are lost. */
        SPLIT,
        /** All frames to the node are lost, but its own frames arrive. */
        DEAF,
        /** All frames from the node are lost, but it receives frames. */
        MUTE,
        /** All frames between two nodes are lost. */
        CUT_LINK,
        /** All frames from the first target to the second are lost. */
        CUT_ONE_WAY,
        /** The connection between two nodes breaks, and the nodes connect again. */
        RESET,
        /** A percentage of all frames is lost. */
        LOSS,
        /** A percentage of all frames arrives twice. */
        DUPLICATION,
        /** A percentage of all frames arrives out of order. */
        REORDERING,
        /** Frames arrive later, by at most the given number of milliseconds. */
        DELAY,
        /** The disk of the node is slower by a factor. */
        SLOW_DISK,
        /** The disk of the node does not answer, and does all requested work afterwards. */
        HANG_DISK,
        /** The state machine of the node does not return, and does all requested work afterwards. */
        HANG_STATE_MACHINE,
        /** The next sync of the node's disk fails once. The next crash loses the writes before it. */
        SYNC_FAILS,
        /** No file can be created on the node's disk. */
        FULL_DISK,
        /** No file can be read from the node's disk. */
        READ_FAILS,
        /**
         * A bit flips in a file that the node no longer writes. The node stays down after its storage finds the
         * damage. Affects only a minority.
         */
        BIT_ROT,
        /**
         * The process pauses in the middle of a task, as in a garbage collection, until the end of the fault. The strength
         * tells after how many reads of its clocks this happens.
         */
        PAUSE_AT_CLOCK,
        /**
         * The machine dies, and restarts at the end of the fault. Unlike after a {@link #CRASH}, its connections stay open and
         * silent, so the other nodes must wait for their timeouts.
         */
        DEAD_MACHINE;

        /** Faults that need a real storage on a simulated disk, and HANG_DISK, which has tests of its own. */
        static final Set<Kind> OF_FILES = EnumSet.of(HANG_DISK, SYNC_FAILS, FULL_DISK, READ_FAILS, BIT_ROT);
    }

    /** Copies the list. */
    public Fault {
        targets = List.copyOf(targets);
    }

    @Override
    public String toString() {
        return "at " + atMillis + " ms " + kind + targets + (strength == 0 ? "" : " of " + strength) + " for "
                + forMillis + " ms";
    }
}

package io.quorate.internal.state;

import io.quorate.api.NodeId;
import io.quorate.internal.data.CommandFailure;
import io.quorate.internal.data.SystemEntry.Verdict;
import io.quorate.internal.format.StoredState;
import io.quorate.internal.lanes.Guard;
import java.util.Optional;

/**
 * The state machine cannot continue: it has thrown, or this release cannot read the next command. The log itself is
 * correct.
 */
public final class ApplyFailure extends RuntimeException {
    private static final int MAX_CHARACTERS = 2_000;

    private final long index;

    /** True if the state before the entry at the index is good, and the replica can return to it. */
    private final boolean isOfEntry;

    private final String values;
    private final String forCallers;
    private long needed;
    private transient Optional<Verdict> verdictIfSkipped = Optional.empty();

    /** Creates a failure whose message is {@code what}, the text of the cause, and the advice. */
    private ApplyFailure(long index, String what, String quoted, String advice, Throwable cause) {
        this(index, what + quoted + advice, what + cause.getClass().getName() + advice, cause, false, "");
    }

    private ApplyFailure(
            long index, String message, String forCallers, Throwable cause, boolean isOfEntry, String values) {
        super(message, cause);
        this.index = index;
        this.needed = index;
        this.forCallers = forCallers;
        this.isOfEntry = isOfEntry;
        this.values = values;
    }

    private ApplyFailure ofEntry(String described) {
        return new ApplyFailure(index, getMessage(), forCallers, getCause(), true, described);
    }

    /** Creates the failure of a command or a migration that has thrown. */
    static ApplyFailure ofCommand(long index, String values, boolean mayFailAlone, Throwable cause) {
        // A migration may always fail alone, and a full heap never does.
        ApplyFailure failure = mayFailAlone || CommandFailure.isOfFullHeap(cause)
                ? thrown(index, cause)
                : thrown(
                        index,
                        cause,
                        "a restart replays this command, so deploy a release in which it does not throw. It cannot fail alone, because"
                                + " the state cannot be undone, or because it precedes the upgrade of all members to Quorate 0.11.0");
        return failure.ofEntry(values);
    }

    /** Creates the failure of an entry before the marker. It may have worked elsewhere, so only an operator can let it fail alone. */
    static ApplyFailure beforeMarker(Verdict ifSkipped, String values, Throwable cause) {
        long index = ifSkipped.index();
        String advice = "this entry precedes the marker, so it cannot fail alone. Deploy a release in which it does not"
                + " throw. Or, if it has never worked on any node, run `admin skip " + index
                + "`, and restart the nodes";
        ApplyFailure failure = thrown(index, cause, advice).ofEntry(values);
        failure.verdictIfSkipped = Optional.of(ifSkipped);
        return failure;
    }

    /** Creates the failure of the migration that prepares an empty state. */
    static ApplyFailure ofFirstMigration(Throwable cause) {
        return new ApplyFailure(
                0,
                "the migration of version 1 has thrown ",
                described(cause),
                "; correct it, and start this node again",
                cause);
    }

    /** Creates the failure of an application that gives no empty state. */
    static ApplyFailure ofEmptyState(Throwable cause) {
        return new ApplyFailure(0, "the state cannot return to its beginning: ", Guard.reason(cause), "", cause);
    }

    /** Creates the failure of a replica that has applied an entry which the others have skipped. */
    public static ApplyFailure contradicted(long index, Verdict verdict) {
        String message = "this replica has applied an entry up to index " + verdict.index() + " that has failed on the"
                + " others, perhaps because it has a corrected release. Start it again. If that does not help, replace it"
                + " by a node with empty directories";
        ApplyFailure failure = new ApplyFailure(index, message, message, new IllegalStateException(message), true, "");
        failure.needed = verdict.index();
        return failure;
    }

    /** Creates the failure of a state machine that has thrown. */
    static ApplyFailure thrown(long index, Throwable cause) {
        String advice = CommandFailure.isOfFullHeap(cause) ? "give the process more heap (-Xmx), or " : "";
        return thrown(
                index, cause, "a restart repeats this, so " + advice + "deploy a release that does not fail here");
    }

    private static ApplyFailure thrown(long index, Throwable cause, String advice) {
        return new ApplyFailure(
                index, "the state machine failed at index " + index + ": ", described(cause), "; " + advice, cause);
    }

    /** The health repeats this text, so its length has a limit. */
    private static String described(Throwable cause) {
        String text = Guard.describe(cause);
        return text.length() > MAX_CHARACTERS ? text.substring(0, MAX_CHARACTERS) + "..." : text;
    }

    /** Creates the failure of a codec that does not know a command. */
    static ApplyFailure unreadable(long index, NodeId proposer, boolean isSelf, Throwable cause) {
        String advice = isSelf
                ? "this node proposed it under another release: start that release again"
                : "upgrade this node to the release that runs on " + proposer
                        + ". If that is the same one, start a release that still has this command";
        return new ApplyFailure(
                        index,
                        "the command at index " + index + ", proposed by " + proposer + ", cannot be read: ",
                        Guard.reason(cause),
                        "; " + advice,
                        cause)
                .ofEntry("");
    }

    /** Creates the failure of a codec that does not know the command of a timer. */
    static ApplyFailure ofTimer(long index, long timer, Throwable cause) {
        return new ApplyFailure(
                        index,
                        "the command of timer " + timer + ", which fired at index " + index + ", cannot be read: ",
                        Guard.reason(cause),
                        "; start a release that knows this command",
                        cause)
                .ofEntry("");
    }

    /** Creates the failure of a release that cannot read a snapshot. It may be older or newer than the snapshot. */
    static ApplyFailure ofSnapshot(long index, Throwable cause) {
        return new ApplyFailure(
                index,
                "the snapshot at index " + index + " cannot be read: ",
                Guard.reason(cause),
                "; upgrade this node to the release that runs on the other nodes. If it has the newest release,"
                        + " correct that release",
                cause);
    }

    /** Creates the failure of a store. Unlike the others, it need not happen on other nodes, or after a restart. */
    static ApplyFailure ofStore(long index, Throwable cause) {
        String advice = cause instanceof OutOfMemoryError
                ? "give the process more heap (-Xmx)"
                : "check the disk and the free space of quorate.state.directory";
        return new ApplyFailure(
                index,
                "the database failed at index " + index + ": ",
                Guard.reason(cause),
                "; " + advice + ", and start this node again. It continues from its last commit",
                cause);
    }

    /** Creates the failure of a snapshot that a store has not loaded. */
    static ApplyFailure ofImport(long index, Throwable cause) {
        String advice = cause instanceof StoredState.ConversionException
                ? "correct that function, or start the previous release"
                : "check the free space of quorate.state.directory, and that this node has the release of the other"
                        + " nodes. Then start it again";
        return new ApplyFailure(
                index,
                "the snapshot at index " + index + " cannot be loaded into the database: ",
                Guard.reason(cause),
                "; " + advice,
                cause);
    }

    /** Creates the failure of a release that is too old for a switch of the version. */
    static ApplyFailure outdated(long index, Throwable cause) {
        return new ApplyFailure(
                        index,
                        "the switch at index " + index + " cannot be read: ",
                        Guard.reason(cause),
                        "; upgrade this node to the release that runs on the other nodes",
                        cause)
                .ofEntry("");
    }

    /**
     * Returns the index of the failure.
     *
     * @return the index of the entry that was being applied, or the end of the snapshot
     */
    public long index() {
        return index;
    }

    /**
     * Returns the message with only the class of the cause. The cause's own message may quote a command or the state, and every
     * caller of a degraded replica gets this text, whatever its rights.
     */
    public String forCallers() {
        return forCallers;
    }

    /** Returns the entry that a better leader has passed. */
    public long needed() {
        return needed;
    }

    /** Returns the verdict with which an operator can let the entry fail; empty unless it has thrown before the marker. */
    public Optional<Verdict> verdictIfSkipped() {
        return verdictIfSkipped;
    }

    /** True if the state before the entry at the {@link #index} is good, and the replica can return to it. */
    public boolean isOfEntry() {
        return isOfEntry;
    }

    /** Returns the command that has thrown, with its values, or an empty text. They may be private, so only administrators see them. */
    public String values() {
        return values;
    }
}

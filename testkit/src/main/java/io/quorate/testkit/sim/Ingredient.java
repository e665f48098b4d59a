package io.quorate.testkit.sim;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * All that can meet in the {@code Life} of a service.
 *
 * @hidden
 */
public enum Ingredient {
    /** Saving, exporting, loading and downloading the state outlast every timeout. Such a life is short, and has no faults. */
    LARGE_STATE(Kind.FEATURE),
    STORED_STATE(Kind.FEATURE),
    MIGRATIONS(Kind.FEATURE),
    /** The migration of the third release throws. */
    FAILING_MIGRATION(Kind.FEATURE),
    /** Some commands throw, in all processes or until a correction. */
    FAILING_COMMANDS(Kind.FEATURE),
    /** The application calls {@code failingAlone()}, so no process is trusted. */
    FAILING_ALONE(Kind.FEATURE),
    /** Only its first release does. */
    FAILING_ALONE_DROPPED(Kind.FEATURE),
    TIMERS(Kind.FEATURE),
    /** Commands emit events, which consumers read at members and through remote clients. */
    EVENTS(Kind.FEATURE),
    /** Another state machine shares the log, and has users of its own. */
    PART(Kind.FEATURE),
    AUTOPILOT(Kind.FEATURE),
    REMOTE_CLIENTS(Kind.FEATURE),
    SESSIONS(Kind.FEATURE),
    SLOW_QUERIES(Kind.FEATURE),
    WATCHES(Kind.FEATURE),
    SUBSCRIBERS(Kind.FEATURE),
    /** Short deadlines, and little room for commands. */
    TIGHT_LIMITS(Kind.FEATURE),
    /** Machines stay down or cut off through several operations. */
    ABSENCES(Kind.FEATURE),
    /** The cluster grows from one node, whose file goes on naming only itself. */
    SOLE_FOUNDER(Kind.FEATURE),

    VOTERS(Kind.CHANGE),
    REPLACEMENT(Kind.CHANGE),
    LEARNERS(Kind.CHANGE),
    ADDRESS(Kind.CHANGE),
    QUORUMS(Kind.CHANGE),
    PROTOCOL(Kind.CHANGE),
    LEADER(Kind.CHANGE),

    UPGRADE(Kind.OPERATION),
    ROLLBACK(Kind.OPERATION),
    MOVE_TO_DATABASE(Kind.OPERATION),
    RESTORE(Kind.OPERATION),
    RECOVERY(Kind.OPERATION),
    /** A change to voters that need one which has just died. */
    DEAD_VOTER(Kind.OPERATION),
    /** A leader that is cut off appends a configuration. */
    UNDECIDED_CHANGE(Kind.OPERATION),
    /** The operator only waits. */
    PAUSE(Kind.OPERATION),

    BACKUP(Kind.CHORE),
    /** The members compare their states. */
    CHECK(Kind.CHORE),
    /** A directory is restored from an older image, or copied. */
    OLD_DIRECTORY(Kind.CHORE),
    /** A backup is restored beside the running cluster, at an address that a client was given. */
    RESTORED_COPY(Kind.CHORE),
    /** After a recovery, the old majority returns and serves, too. */
    OLD_MAJORITY(Kind.CHORE),
    /** An unrelated cluster with the same name answers at an address that a client was given. */
    NAMESAKE(Kind.CHORE),
    /** A member restarts with its old file and an empty directory, and an operator replaces it. */
    LOST_DISK(Kind.CHORE),
    /** Machines and disks are lost and replaced, and only the autopilot repairs that. */
    CHURN(Kind.CHORE),
    /** An orchestrator replaces every machine with an empty one, each as soon as a successor is ready. */
    ROLL_OUT(Kind.CHORE),
    /** A member runs, but has an {@code Ailment}. */
    HALF_ALIVE(Kind.CHORE),
    /** A caller sends more slow commands than the cluster can apply. */
    OVERLOAD(Kind.CHORE),
    /** The state machine of a member is too slow for a load that the others can carry. */
    SLOW_MEMBER(Kind.CHORE),
    /** A full heap degrades a member, whose process then pauses. */
    DEGRADED_MEMBER(Kind.CHORE),
    /** A membership change involves nodes with an {@code Unfitness}. */
    UNFIT_CHANGE(Kind.CHORE),

    /** Faults of processes, disks, links and connections of clients. */
    FAULTS(Kind.TROUBLE),
    /** Some machines are absent for up to a minute. */
    INTERRUPTION(Kind.TROUBLE),
    /** Another operator asks for a change. */
    RIVAL(Kind.TROUBLE),
    CANCELLATION(Kind.TROUBLE),
    /** All machines fail, and only a smallest quorum returns. */
    SMALLEST_QUORUM(Kind.TROUBLE);

    /**
     * The role of an ingredient in a plan.
     *
     * @hidden
     */
    public enum Kind {
        /** Lasts for the whole run. */
        FEATURE,
        /** A step that changes the configuration or the leader. */
        CHANGE,
        /** Another step in which any trouble can happen. */
        OPERATION,
        /** A step that runs the cluster itself, so that no second procedure can happen within it. */
        CHORE,
        /** Happens in the middle of a step. */
        TROUBLE
    }

    public final Kind kind;

    Ingredient(Kind kind) {
        this.kind = kind;
    }

    public boolean isStep() {
        return kind != Kind.FEATURE && kind != Kind.TROUBLE;
    }

    /** Returns the feature without which this one does nothing. */
    public Optional<Ingredient> needs() {
        return Optional.ofNullable(
                switch (this) {
                    case FAILING_MIGRATION -> MIGRATIONS;
                    case FAILING_ALONE -> FAILING_COMMANDS;
                    case FAILING_ALONE_DROPPED -> FAILING_ALONE;
                    case SLOW_QUERIES, WATCHES, SUBSCRIBERS, RESTORED_COPY, OLD_MAJORITY, NAMESAKE -> REMOTE_CLIENTS;
                    case CHURN, ROLL_OUT -> AUTOPILOT;
                    default -> null;
                });
    }

    /** True if a run with some features can have this, too. */
    public boolean fits(Set<Ingredient> features) {
        return features.stream().allMatch(this::canMeet)
                && needs().map(features::contains).orElse(true);
    }

    /** True if both can happen in one run. A trouble meets a step only if it happens during that step. */
    public boolean canMeet(Ingredient other) {
        return this != other
                && !excludes(other)
                && !other.excludes(this)
                && !isFaultInLargeLife(other)
                && !other.isFaultInLargeLife(this);
    }

    private boolean isFaultInLargeLife(Ingredient other) {
        return isFault() && other == LARGE_STATE;
    }

    private boolean excludes(Ingredient other) {
        if (kind == Kind.CHORE && other.kind == Kind.TROUBLE) {
            return !admits(other);
        }
        return (this == CANCELLATION && other.kind == Kind.OPERATION)
                || (this == STORED_STATE && other == MOVE_TO_DATABASE)
                || (other.needsOperator() && changesMembersUnasked())
                || (this == TIGHT_LIMITS && other.bringsLoad());
    }

    /** False for the features of a healthy service, and for the steps that an operator takes on an ordinary day or after a disaster. */
    public boolean isFault() {
        return switch (this) {
            case FAILING_MIGRATION, AUTOPILOT, SLOW_QUERIES, TIGHT_LIMITS, ABSENCES -> true;
            case UPGRADE, MOVE_TO_DATABASE, RESTORE, RECOVERY, PAUSE, BACKUP, CHECK -> false;
            default -> kind != Kind.FEATURE && kind != Kind.CHANGE;
        };
    }

    private boolean changesMembersUnasked() {
        return this == AUTOPILOT || needs().equals(Optional.of(AUTOPILOT));
    }

    private boolean needsOperator() {
        return this == UNFIT_CHANGE || this == SOLE_FOUNDER || this == LOST_DISK;
    }

    /** True if this step proposes heavy lines of the {@link Ledger} at any member. */
    boolean bringsLoad() {
        return this == OVERLOAD || this == SLOW_MEMBER || this == DEGRADED_MEMBER || this == UNFIT_CHANGE;
    }

    /** True if a trouble can happen within this chore. */
    private boolean admits(Ingredient trouble) {
        return switch (this) {
            case BACKUP -> trouble == FAULTS || trouble == RIVAL;
            case OVERLOAD -> trouble == FAULTS || trouble == INTERRUPTION || trouble == RIVAL;
            default -> false;
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}

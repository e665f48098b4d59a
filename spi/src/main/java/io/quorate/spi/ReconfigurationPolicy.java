package io.quorate.spi;

import io.quorate.api.Configuration;
import java.util.Objects;

/**
 * Decides how a cluster changes from one configuration to another, or refuses the change. Thread-safe and stateless.
 * All replicas of a cluster should use the same policy. Only the policy of the replica that receives the request has an
 * effect.
 *
 * <p>This policy refuses fewer than three voters, and leaves all other decisions to another policy, such as
 * {@link io.quorate.spi.support.BuiltInPolicy}. As a {@link io.quorate.spi.support.SimplePolicy}, it needs only one method:
 *
 * <pre>{@code
 * record AtLeastThree(ReconfigurationPolicy rest) implements SimplePolicy {
 *     public Plan plan(Configuration current, Configuration next, Capabilities capabilities) {
 *         return next.voters().size() < 3
 *                 ? new Plan.Refuse("only " + next.voterIds() + " would vote; name at least 3 voters")
 *                 : rest.plan(current, next, capabilities);
 *     }
 * }
 * }</pre>
 */
public interface ReconfigurationPolicy {
    /** The decision about a change. */
    sealed interface Plan {
        /**
         * A log entry changes the configuration within the present epoch, directly or through a joint configuration.
         */
        record InPlace() implements Plan {}

        /** A stop-sign ends the epoch. The next epoch begins with the new configuration. */
        record HandOver() implements Plan {}

        /**
         * The change is refused.
         *
         * @param reason explains the refusal and names an alternative, for operators
         */
        record Refuse(String reason) implements Plan {
            /** Rejects null. */
            public Refuse {
                Objects.requireNonNull(reason, "reason");
            }
        }
    }

    /**
     * The abilities of the present protocol.
     *
     * @param protocol its name
     * @param changesVoters true if it can change the voters within an epoch
     */
    record Capabilities(String protocol, boolean changesVoters) {}

    /** The nodes from which a node fetches missing data. */
    enum Donors {
        /** Only the leader. Other members send a snapshot if the leader is unknown or does not have it. */
        LEADER,
        /** All members that have the data, at the same time. */
        ALL
    }

    /**
     * Plans a change. Never called for a request that changes nothing. Must not refuse a new address or a new learner,
     * because the repair of a cluster needs them.
     *
     * @param current the configuration in force
     * @param next the requested configuration; all its members are known. A node that replaces a member under its name
     *     has another incarnation. The framework first removes the old member, and uses the same plan for that step
     * @param capabilities the abilities of the protocol in {@code current}
     * @return the decision
     */
    Plan plan(Configuration current, Configuration next, Capabilities capabilities);

    /**
     * Returns the number of decided entries that a learner may lack when it becomes a voter. With the default of 1,000, it also
     * suffices that the learner lacks only the entries of the last few seconds. Any other value is kept exactly.
     *
     * @return at least 0
     */
    long lag();

    /**
     * Returns the nodes from which other nodes fetch missing data.
     *
     * @return the donors
     */
    Donors donors();

    /**
     * Returns the time during which the members still exchange messages with removed nodes. The removed nodes learn of
     * the change, and provide data that only they have. The time begins when the change is in force and all members are
     * in the epoch.
     *
     * @return milliseconds, at least 0
     */
    default int retentionMillis() {
        return 10_000;
    }

    /**
     * Tells if a new voter must already be a caught-up learner when the change is requested. If not, the framework adds
     * the learner first.
     *
     * @return true to refuse a change with a new voter that is not a learner yet
     */
    boolean requireLearners();
}

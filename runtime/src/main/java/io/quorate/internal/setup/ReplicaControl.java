package io.quorate.internal.setup;

import io.quorate.internal.state.ApplyFailure;

/** The calls from the parts of a replica to the loop that runs them. Used on the loop. */
public interface ReplicaControl {
    /**
     * Stops the replica after a failure that makes all promises invalid. Logs the reason, and answers all waiting
     * clients.
     */
    void halt(Throwable cause);

    /** Notes that the state machine has failed. The log and the protocol continue. */
    void degraded(ApplyFailure failure);

    /**
     * Handles the permanent refusal of this directory by other members. The replica ends once the reason is on disk,
     * where the next start must find it.
     */
    void refused(String reason);

    /** False if the replica has ended or its disk hangs. Then it ignores all messages. */
    boolean hears();
}

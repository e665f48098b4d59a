package io.quorate.transport.tcp;

import java.util.Arrays;
import java.util.Optional;

/** The reasons to refuse a handshake. */
enum RefusalReason {
    UNKNOWN_FORMAT(1),
    WRONG_CLUSTER(2),
    /** The node at the dialed address is not the expected one. */
    WRONG_NODE(3),
    /** Both nodes have the same name. */
    SAME_NODE(4),
    TOO_MANY(5),
    /** The node does not accept this visitor. */
    NO_VISITOR(6),
    /** The certificate is missing or belongs to another node. */
    NOT_CERTIFIED(7),
    /** The process shares the port among groups, but does not run the named one. That counts as a closed port. */
    NO_GROUP(8),
    /** The address lacks the number of a group, or must not have one. */
    WRONG_ADDRESS(9);

    private final int code;

    RefusalReason(int code) {
        this.code = code;
    }

    int code() {
        return code;
    }

    static Optional<RefusalReason> of(int code) {
        return Arrays.stream(values()).filter(r -> r.code == code).findFirst();
    }
}

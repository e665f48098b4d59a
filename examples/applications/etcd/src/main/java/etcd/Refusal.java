package etcd;

import static io.grpc.Status.Code.FAILED_PRECONDITION;
import static io.grpc.Status.Code.INVALID_ARGUMENT;
import static io.grpc.Status.Code.NOT_FOUND;
import static io.grpc.Status.Code.OUT_OF_RANGE;
import static io.grpc.Status.Code.RESOURCE_EXHAUSTED;
import static io.grpc.Status.Code.UNAVAILABLE;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/** The server's errors. Clients recognize those of etcd by their exact text. */
enum Refusal {
    NO_KEY(INVALID_ARGUMENT, "etcdserver: key is not provided"),
    KEY_NOT_FOUND(INVALID_ARGUMENT, "etcdserver: key not found"),
    VALUE_PROVIDED(INVALID_ARGUMENT, "etcdserver: value is provided"),
    LEASE_PROVIDED(INVALID_ARGUMENT, "etcdserver: lease is provided"),
    DUPLICATE_KEY(INVALID_ARGUMENT, "etcdserver: duplicate key given in txn request"),
    TOO_MANY_OPERATIONS(INVALID_ARGUMENT, "etcdserver: too many operations in txn request"),
    TOO_LARGE(INVALID_ARGUMENT, "etcdserver: request is too large"),
    COMPACTED(OUT_OF_RANGE, "etcdserver: mvcc: required revision has been compacted"),
    FUTURE_REVISION(OUT_OF_RANGE, "etcdserver: mvcc: required revision is a future revision"),
    NO_SPACE(RESOURCE_EXHAUSTED, "etcdserver: mvcc: database space exceeded"),
    LEASE_NOT_FOUND(NOT_FOUND, "etcdserver: requested lease not found"),
    LEASE_EXISTS(FAILED_PRECONDITION, "etcdserver: lease already exists"),
    LEASE_TOO_LONG(OUT_OF_RANGE, "etcdserver: too large lease TTL"),
    OVERLOADED(RESOURCE_EXHAUSTED, "etcdserver: too many requests"),
    /** The Go client retries a write on another node only after this text. */
    TRY_ANOTHER_NODE(UNAVAILABLE, "there is no connection available"),
    TIMED_OUT(UNAVAILABLE, "etcdserver: request timed out"),
    MALFORMED(INVALID_ARGUMENT, "the request is not valid protobuf, or is nested too deeply"),
    TOO_DEEP(INVALID_ARGUMENT, "the transaction has more than eight levels; flatten it"),
    READS_TOO_MUCH(INVALID_ARGUMENT, "the transaction reads more than the whole store; split it"),
    TOO_MANY_WATCHES(RESOURCE_EXHAUSTED, "the stream has 1000 watches; open another one, or watch a prefix"),
    DUPLICATE_WATCH(INVALID_ARGUMENT, "mvcc: duplicate watch ID provided on the WatchStream"),
    EMPTY_WATCH(INVALID_ARGUMENT, "mvcc: watcher range is empty"),
    NO_ROOM_TO_RESPOND(
            RESOURCE_EXHAUSTED,
            "the request was executed, but this node's unread responses would exceed 128 MiB; read in pages");

    private final Status.Code code;
    private final String text;

    Refusal(Status.Code code, String text) {
        this.code = code;
        this.text = text;
    }

    void when(boolean condition) {
        if (condition) {
            throw exception();
        }
    }

    RefusedException exception() {
        return new RefusedException(this);
    }

    static final class RefusedException extends StatusRuntimeException {
        private static final long serialVersionUID = 1;
        final Refusal refusal;

        private RefusedException(Refusal refusal) {
            super(refusal.code.toStatus().withDescription(refusal.text));
            this.refusal = refusal;
        }
    }
}

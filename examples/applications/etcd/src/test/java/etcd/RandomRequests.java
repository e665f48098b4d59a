package etcd;

import static etcd.Requests.bytes;
import static etcd.Requests.number;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Draws requests for so few keys and leases that they often meet. It avoids the known differences on the package page. */
final class RandomRequests {
    private final Random random;

    RandomRequests(long seed) {
        random = new Random(seed);
    }

    boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    long lease() {
        return 1 + random.nextInt(4);
    }

    long revisionNear(long present) {
        return Math.max(1, present + 2 - random.nextInt(25));
    }

    private long rarely(long value) {
        return oneIn(6) ? value : 0;
    }

    private ByteString key() {
        byte[] bytes = {(byte) (0x7c + random.nextInt(6)), 0};
        return ByteString.copyFrom(bytes, 0, 1 + random.nextInt(2));
    }

    private ByteString end() {
        return List.of(ByteString.EMPTY, ByteString.EMPTY, key(), key(), bytes("\0"))
                .get(random.nextInt(5));
    }

    private ByteString value() {
        return bytes("v".repeat(random.nextInt(4)));
    }

    PutRequest.Builder anyPut() {
        return PutRequest.newBuilder()
                .setKey(oneIn(100) ? ByteString.EMPTY : key())
                .setValue(value())
                .setLease(oneIn(4) ? lease() : 0)
                .setPrevKv(oneIn(2))
                .setIgnoreValue(oneIn(15))
                .setIgnoreLease(oneIn(15));
    }

    DeleteRangeRequest.Builder anyDeletion() {
        return DeleteRangeRequest.newBuilder().setKey(key()).setRangeEnd(end()).setPrevKv(oneIn(2));
    }

    RangeRequest.Builder anyRange(long present) {
        RangeRequest.Builder range = RangeRequest.newBuilder().setKey(key()).setRangeEnd(end());
        if (oneIn(2)) { // etcd keeps the order of ties among at most six keys.
            range.setRangeEnd(ByteString.copyFrom(
                            new byte[] {(byte) (range.getKey().byteAt(0) + 3)}))
                    .setSortOrderValue(1 + random.nextInt(2))
                    .setSortTargetValue(random.nextInt(5));
        }
        return range.setRevision(oneIn(3) ? revisionNear(present) : 0)
                .setLimit(random.nextInt(5) - 1)
                .setKeysOnly(oneIn(6))
                .setCountOnly(oneIn(10))
                .setSerializable(oneIn(4))
                .setMinModRevision(rarely(revisionNear(present)))
                .setMaxModRevision(rarely(revisionNear(present)))
                .setMinCreateRevision(rarely(revisionNear(present)))
                .setMaxCreateRevision(rarely(revisionNear(present)));
    }

    TxnRequest.Builder anyTxn(long present) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        IntStream.range(0, random.nextInt(3)).forEach(any -> txn.addCompare(anyComparison(present)));
        IntStream.range(0, random.nextInt(4)).forEach(any -> txn.addSuccess(anyOperation(present)));
        IntStream.range(0, random.nextInt(3)).forEach(any -> txn.addFailure(anyOperation(present)));
        return txn;
    }

    private RequestOp anyOperation(long present) {
        return Requests.operation(
                switch (random.nextInt(10)) {
                    case 0 -> anyTxn(present);
                    case 1 -> anyDeletion();
                    case 2, 3, 4 -> anyRange(present);
                    default -> anyPut();
                });
    }

    private Compare.Builder anyComparison(long present) {
        Compare.Builder test = Compare.newBuilder()
                .setKey(key())
                .setRangeEnd(end())
                .setResultValue(random.nextInt(4))
                .setTargetValue(random.nextInt(5));
        return switch (test.getTarget()) {
            case VERSION -> test.setVersion(random.nextInt(3));
            case CREATE -> test.setCreateRevision(revisionNear(present));
            case MOD -> test.setModRevision(revisionNear(present));
            case VALUE -> test.setValue(value());
            default -> test.setUnknownFields(number(NewerFields.COMPARED_LEASE, lease() - 1));
        };
    }

    WatchCreateRequest.Builder anyWatch(long present) {
        return WatchCreateRequest.newBuilder()
                .setKey(key())
                .setRangeEnd(end())
                .setStartRevision(oneIn(2) ? revisionNear(present) : 0)
                .setPrevKv(oneIn(2))
                .addAllFiltersValue(oneIn(3) ? List.of(random.nextInt(2)) : List.of());
    }
}

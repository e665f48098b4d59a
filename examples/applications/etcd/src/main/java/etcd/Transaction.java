package etcd;

import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.quorate.api.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Executes a transaction, of which a single put or deletion is a special case. Planning makes all comparisons and refusals, and returns
 * the steps that change the state. A refused transaction therefore needs no undo.
 */
final class Transaction {
    /** A transaction blocks every replica, so it may read only this much more than the whole store. */
    private static final long SPARE_READ_BYTES = 32 << 20;

    /** The command carries the quota, because replicas with different settings must still reach the same verdict. */
    record Execute(TxnRequest request, long quota) implements Refusable<TxnResponse> {
        @Override
        public TxnResponse run(Keys keys, Context context) {
            return new Transaction(keys, quota).plan(request).get();
        }
    }

    private final Keys keys;
    private final long revision;
    private final List<KeyValue> planned = new ArrayList<>();
    private long writableBytes;
    private long readableBytes;

    private Transaction(Keys keys, long quota) {
        this.keys = keys;
        revision = keys.revision + 1;
        writableBytes = quota - keys.usedBytes();
        readableBytes = keys.usedBytes() + (long) Keys.OVERHEAD * keys.size() + SPARE_READ_BYTES;
    }

    private Supplier<TxnResponse> plan(TxnRequest txn) {
        boolean succeeded = txn.getCompareList().stream().allMatch(this::holds);
        List<RequestOp> branch = succeeded ? txn.getSuccessList() : txn.getFailureList();
        List<Consumer<ResponseOp.Builder>> steps =
                branch.stream().map(this::planStep).toList();
        return () -> {
            TxnResponse.Builder response = TxnResponse.newBuilder().setSucceeded(succeeded);
            steps.forEach(step -> step.accept(response.addResponsesBuilder()));
            return response.setHeader(keys.header()).build();
        };
    }

    private Consumer<ResponseOp.Builder> planStep(RequestOp operation) {
        if (operation.hasRequestRange()) {
            RangeQuery query = new RangeQuery(operation.getRequestRange());
            chargeRead(query.range(), query.revision(keys));
            return response -> response.setResponseRange(query.answer(keys));
        } else if (operation.hasRequestPut()) {
            return planPut(operation.getRequestPut());
        } else if (operation.hasRequestDeleteRange()) {
            return planDeletion(operation.getRequestDeleteRange());
        }
        Supplier<TxnResponse> nested = plan(operation.getRequestTxn());
        return response -> response.setResponseTxn(nested.get());
    }

    /** No earlier step can change the key, because {@link RequestRules} refuses a transaction that could write a key twice. */
    private Consumer<ResponseOp.Builder> planPut(PutRequest put) {
        KeyValue old = keys.get(put.getKey(), revision);
        boolean exists = !Keys.isDeletion(old);
        Refusal.KEY_NOT_FOUND.when(!exists && (put.getIgnoreValue() || put.getIgnoreLease()));
        Refusal.LEASE_NOT_FOUND.when(put.getLease() != 0 && !keys.leases.containsKey(put.getLease()));
        KeyValue version = successor(old, put);
        planned.add(version);
        writableBytes -= Keys.bytesOf(version);
        Refusal.NO_SPACE.when(writableBytes < 0);
        return response -> {
            keys.write(version);
            PutResponse.Builder answer = response.getResponsePutBuilder().setHeader(keys.header());
            if (put.getPrevKv() && exists) {
                answer.setPrevKv(old);
            }
        };
    }

    private KeyValue successor(KeyValue old, PutRequest put) {
        return KeyValue.newBuilder()
                .setKey(put.getKey())
                .setValue(put.getIgnoreValue() ? old.getValue() : put.getValue())
                .setLease(put.getIgnoreLease() ? old.getLease() : put.getLease())
                .setCreateRevision(Keys.isDeletion(old) ? revision : old.getCreateRevision())
                .setModRevision(revision)
                .setVersion(old.getVersion() + 1)
                .build();
    }

    private Consumer<ResponseOp.Builder> planDeletion(DeleteRangeRequest deletion) {
        KeyRange range = new KeyRange(deletion.getKey(), deletion.getRangeEnd());
        chargeRead(range, revision);
        return response -> {
            List<KeyValue> found = keys.list(range, revision);
            found.forEach(version -> keys.delete(version.getKey(), revision));
            response.getResponseDeleteRangeBuilder()
                    .setHeader(keys.header())
                    .setDeleted(found.size())
                    .addAllPrevKvs(deletion.getPrevKv() ? found : List.of());
        };
    }

    private void chargeRead(KeyRange range, long atRevision) {
        Stream<KeyValue> own = planned.stream().filter(version -> range.contains(version.getKey()));
        readableBytes -= Stream.concat(keys.scan(range, atRevision), own)
                .mapToLong(Keys::bytesOf)
                .sum();
        Refusal.READS_TOO_MUCH.when(readableBytes < 0);
    }

    private boolean holds(Compare test) {
        KeyRange range = new KeyRange(test.getKey(), test.getRangeEnd());
        chargeRead(range, revision);
        List<KeyValue> found = keys.list(range, revision);
        return found.isEmpty()
                ? test.getTarget() != Compare.CompareTarget.VALUE && holdsFor(Keys.ABSENT, test)
                : found.stream().allMatch(version -> holdsFor(version, test));
    }

    private static boolean holdsFor(KeyValue version, Compare test) {
        int sign = switch (test.getTarget()) {
            case VERSION -> Long.compare(version.getVersion(), test.getVersion());
            case CREATE -> Long.compare(version.getCreateRevision(), test.getCreateRevision());
            case MOD -> Long.compare(version.getModRevision(), test.getModRevision());
            case VALUE -> KeyRange.ORDER.compare(version.getValue(), test.getValue());
            default -> Long.compare(version.getLease(), NewerFields.lease(test));
        };
        return switch (test.getResult()) {
            case EQUAL -> sign == 0;
            case GREATER -> sign > 0;
            case LESS -> sign < 0;
            default -> sign != 0;
        };
    }
}

package etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Refuses bad transactions before they reach the log. In a command's constructor, a rule would also judge old entries, and could never be tightened. */
final class RequestRules {
    private static final int MAX_BYTES = 1_536 << 10;
    private static final int MAX_PER_LIST = 128;
    private static final int MAX_IN_TOTAL = 3 * MAX_PER_LIST;
    private static final int MAX_DEPTH = 8;

    private RequestRules() {}

    static void check(TxnRequest txn) {
        Refusal.TOO_LARGE.when(txn.getSerializedSize() > MAX_BYTES);
        Refusal.TOO_MANY_OPERATIONS.when(checkAndCount(txn, 1) > MAX_IN_TOTAL);
        checkDuplicates(txn);
    }

    private static int checkAndCount(TxnRequest txn, int depth) {
        Refusal.TOO_DEEP.when(depth > MAX_DEPTH);
        Refusal.TOO_MANY_OPERATIONS.when(
                Math.max(txn.getCompareCount(), Math.max(txn.getSuccessCount(), txn.getFailureCount())) > MAX_PER_LIST);
        txn.getCompareList().forEach(test -> checkKey(test.getKey()));
        int count = txn.getCompareCount();
        for (RequestOp operation : concat(txn.getSuccessList(), txn.getFailureList())) {
            count++;
            switch (operation.getRequestCase()) {
                case REQUEST_RANGE -> checkKey(operation.getRequestRange().getKey());
                case REQUEST_DELETE_RANGE ->
                    checkKey(operation.getRequestDeleteRange().getKey());
                case REQUEST_PUT -> checkPut(operation.getRequestPut());
                case REQUEST_TXN -> count += checkAndCount(operation.getRequestTxn(), depth + 1);
                case REQUEST_NOT_SET -> throw Refusal.KEY_NOT_FOUND.exception();
            }
        }
        return count;
    }

    static void checkKey(ByteString key) {
        Refusal.NO_KEY.when(key.isEmpty());
    }

    private static void checkPut(PutRequest put) {
        checkKey(put.getKey());
        Refusal.VALUE_PROVIDED.when(put.getIgnoreValue() && !put.getValue().isEmpty());
        Refusal.LEASE_PROVIDED.when(put.getIgnoreLease() && put.getLease() != 0);
    }

    /** Refuses a transaction that could write a key twice, and returns the operations of both branches. */
    private static List<RequestOp> checkDuplicates(TxnRequest txn) {
        return concat(checkDuplicates(txn.getSuccessList()), checkDuplicates(txn.getFailureList()));
    }

    private static List<RequestOp> checkDuplicates(List<RequestOp> branch) {
        List<RequestOp> earlier = new ArrayList<>();
        for (RequestOp step : branch) {
            List<RequestOp> operations = step.hasRequestTxn() ? checkDuplicates(step.getRequestTxn()) : List.of(step);
            for (RequestOp one : operations) {
                Refusal.DUPLICATE_KEY.when(
                        earlier.stream().anyMatch(other -> overwrites(one, other) || overwrites(other, one)));
            }
            earlier.addAll(operations);
        }
        return earlier;
    }

    private static boolean overwrites(RequestOp operation, RequestOp put) {
        ByteString key = put.getRequestPut().getKey();
        DeleteRangeRequest deletion = operation.getRequestDeleteRange();
        return put.hasRequestPut()
                && (key.equals(operation.getRequestPut().getKey())
                        || new KeyRange(deletion.getKey(), deletion.getRangeEnd()).contains(key));
    }

    private static List<RequestOp> concat(List<RequestOp> first, List<RequestOp> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}

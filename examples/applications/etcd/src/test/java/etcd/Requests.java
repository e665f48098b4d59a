package etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import java.util.stream.Stream;

/** Builds requests. A key that ends with a slash stands for a prefix. */
final class Requests {
    static final long QUOTA = 128 << 20;

    private Requests() {}

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static ByteString endOf(String key) {
        return bytes(key.endsWith("/") ? key.replace('/', '0') : "");
    }

    static PutRequest.Builder put(String key, String value) {
        return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value));
    }

    static RangeRequest.Builder get(String key) {
        return RangeRequest.newBuilder().setKey(bytes(key)).setRangeEnd(endOf(key));
    }

    static DeleteRangeRequest.Builder delete(String key) {
        return DeleteRangeRequest.newBuilder().setKey(bytes(key)).setRangeEnd(endOf(key));
    }

    static WatchCreateRequest.Builder watch(String key) {
        return WatchCreateRequest.newBuilder().setKey(bytes(key)).setRangeEnd(endOf(key));
    }

    static TxnRequest.Builder txn(Message.Builder... requests) {
        return TxnRequest.newBuilder()
                .addAllSuccess(Stream.of(requests).map(Requests::operation).toList());
    }

    static RequestOp operation(Message.Builder request) {
        return RequestOp.getDescriptor().getFields().stream()
                .filter(field -> field.getMessageType().equals(request.getDescriptorForType()))
                .map(field ->
                        RequestOp.newBuilder().setField(field, request.build()).build())
                .findFirst()
                .orElseThrow();
    }

    static Transaction.Execute command(Message.Builder... requests) {
        return new Transaction.Execute(txn(requests).build(), QUOTA);
    }

    /** Returns a field that the generated classes lack. */
    static UnknownFieldSet number(int field, long value) {
        return UnknownFieldSet.newBuilder()
                .addField(
                        field,
                        UnknownFieldSet.Field.newBuilder().addVarint(value).build())
                .build();
    }
}

package etcd;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Empty;
import com.google.protobuf.Int64Value;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import java.util.List;
import java.util.Map;

/** Handles the parts of etcd's API that jetcd's generated classes lack. A few are supported by their numbers, and all others are refused. */
final class NewerFields {
    static final MethodDescriptor<Empty, Empty> LIST_LEASES = untypedMethod("etcdserverpb.Lease/LeaseLeases");

    static final int LEASE_TARGET = 4;
    static final int COMPARED_LEASE = 8;
    static final int WATCH_ID = 7;
    private static final int LINEARIZABLE = 1;
    private static final Map<Class<?>, Integer> SUPPORTED = Map.of(
            Compare.class, COMPARED_LEASE, WatchCreateRequest.class, WATCH_ID, MemberListRequest.class, LINEARIZABLE);

    private NewerFields() {}

    static MethodDescriptor<Empty, Empty> untypedMethod(String name) {
        MethodDescriptor.Marshaller<Empty> untyped = ProtoUtils.marshaller(Empty.getDefaultInstance());
        return MethodDescriptor.newBuilder(untyped, untyped)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(name)
                .build();
    }

    static long lease(Compare test) {
        return numberIn(test, COMPARED_LEASE);
    }

    static long watchId(WatchCreateRequest request) {
        return numberIn(request, WATCH_ID);
    }

    private static long numberIn(Message message, int field) {
        List<Long> values = message.getUnknownFields().getField(field).getVarintList();
        return values.isEmpty() ? 0 : values.get(values.size() - 1);
    }

    /** Returns a {@code LeaseLeasesResponse}, which has the header in field 1, and a message with each lease's id in field 2. */
    static Empty listLeases(Keys keys) {
        Field header = Field.newBuilder()
                .addLengthDelimited(keys.header().toByteString())
                .build();
        Field.Builder leases = Field.newBuilder();
        keys.leases
                .keySet()
                .forEach(id -> leases.addLengthDelimited(Int64Value.of(id).toByteString()));
        UnknownFieldSet fields = UnknownFieldSet.newBuilder()
                .addField(1, header)
                .addField(2, leases.build())
                .build();
        return Empty.newBuilder().setUnknownFields(fields).build();
    }

    /** Refuses an option that protobuf would silently ignore, in a message or any of its parts. */
    static void refuseUnknown(Object value) {
        if (value instanceof Message message) {
            message.getUnknownFields().asMap().forEach((number, field) -> {
                if (!number.equals(SUPPORTED.get(message.getClass()))
                        || !field.equals(Field.newBuilder()
                                .addVarint(numberIn(message, number))
                                .build())) {
                    throw unsupported("field " + number + " of "
                            + message.getDescriptorForType().getName());
                }
            });
            message.getAllFields().values().forEach(NewerFields::refuseUnknown);
        } else if (value instanceof List<?> list) {
            list.forEach(NewerFields::refuseUnknown);
        } else if (value instanceof EnumValueDescriptor constant
                && constant.getIndex() < 0
                && !isLeaseTarget(constant)) {
            throw unsupported("value " + constant.getNumber() + " of "
                    + constant.getType().getName());
        }
    }

    private static boolean isLeaseTarget(EnumValueDescriptor constant) {
        return constant.getType().equals(Compare.CompareTarget.getDescriptor()) && constant.getNumber() == LEASE_TARGET;
    }

    private static StatusRuntimeException unsupported(String option) {
        return Status.INVALID_ARGUMENT
                .withDescription("this server does not support " + option + "; omit that option")
                .asRuntimeException();
    }
}

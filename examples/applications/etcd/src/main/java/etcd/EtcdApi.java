package etcd;

import static io.quorate.api.Consistency.LINEARIZABLE;
import static io.quorate.api.Consistency.LOCAL;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.CompactionResponse;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchGrpc;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.StatusRuntimeException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Maps each method of etcd's API to a command or a read. */
final class EtcdApi extends HandlerRegistry {
    private static final int CONCURRENT_RENEWALS = 64;

    private final Map<String, ServerMethodDefinition<?, ?>> methods = new HashMap<>();
    private final Backend backend;
    private final OpenCalls calls;
    private final long quota;

    EtcdApi(Backend backend, OpenCalls calls, long quota) {
        this.backend = backend;
        this.calls = calls;
        this.quota = quota;

        answer(KVGrpc.getRangeMethod(), this::range);
        answer(KVGrpc.getPutMethod(), this::put);
        answer(KVGrpc.getDeleteRangeMethod(), this::delete);
        answer(KVGrpc.getTxnMethod(), this::execute);
        answer(KVGrpc.getCompactMethod(), this::compact);
        add(WatchGrpc.getWatchMethod(), call -> new WatchStream(call, calls, backend));

        propose(LeaseGrpc.getLeaseGrantMethod(), lease -> new Leases.Grant(lease.getID(), lease.getTTL(), quota));
        propose(LeaseGrpc.getLeaseKeepAliveMethod(), lease -> new Leases.Renew(lease.getID()));
        propose(LeaseGrpc.getLeaseRevokeMethod(), lease -> new Leases.Revoke(lease.getID()));
        propose(LeaseGrpc.getLeaseTimeToLiveMethod(), lease -> new Leases.TimeToLive(lease.getID(), lease.getKeys()));
        answer(NewerFields.LIST_LEASES, any -> backend.read(NewerFields::listLeases, LINEARIZABLE));

        Administration administration = new Administration(backend.replica());
        answer(MaintenanceGrpc.getStatusMethod(), any -> backend.read(administration::status, LOCAL));
        answer(
                MaintenanceGrpc.getAlarmMethod(),
                alarm -> backend.read(keys -> Administration.alarms(alarm, keys), LOCAL));
        answer(ClusterGrpc.getMemberListMethod(), any -> backend.read(administration::members, LINEARIZABLE));
    }

    private CompletableFuture<RangeResponse> range(RangeRequest request) {
        RequestRules.checkKey(request.getKey());
        return backend.read(new RangeQuery(request)::answer, request.getSerializable() ? LOCAL : LINEARIZABLE);
    }

    private CompletableFuture<PutResponse> put(PutRequest request) {
        return executeOne(RequestOp.newBuilder().setRequestPut(request)).thenApply(ResponseOp::getResponsePut);
    }

    private CompletableFuture<DeleteRangeResponse> delete(DeleteRangeRequest request) {
        return executeOne(RequestOp.newBuilder().setRequestDeleteRange(request))
                .thenApply(ResponseOp::getResponseDeleteRange);
    }

    private CompletableFuture<ResponseOp> executeOne(RequestOp.Builder operation) {
        return execute(TxnRequest.newBuilder().addSuccess(operation).build()).thenApply(txn -> txn.getResponses(0));
    }

    private CompletableFuture<TxnResponse> execute(TxnRequest request) {
        RequestRules.check(request);
        return backend.propose(new Transaction.Execute(request, quota));
    }

    private CompletableFuture<CompactionResponse> compact(CompactionRequest request) {
        CompletableFuture<CompactionResponse> begun = backend.propose(new Compaction.Begin(request.getRevision()));
        return request.getPhysical() ? begun.thenCompose(this::afterLastStep) : begun;
    }

    private CompletableFuture<CompactionResponse> afterLastStep(CompactionResponse response) {
        return backend.replica()
                .await(keys -> keys.compaction.isRunning() ? Optional.empty() : Optional.of(response))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(Refusal.TIMED_OUT.exception()));
    }

    private <Q, R extends Message> void propose(MethodDescriptor<Q, R> method, Function<Q, Refusable<R>> command) {
        answer(method, request -> backend.propose(command.apply(request)));
    }

    /** Adds a method that has one response for each request. */
    private <Q, R extends Message> void answer(
            MethodDescriptor<Q, R> method, Function<Q, CompletableFuture<R>> handler) {
        int concurrentRequests = method.getType().clientSendsOneMessage() ? 1 : CONCURRENT_RENEWALS;
        add(method, call -> new Exchange<>(call, calls, concurrentRequests) {
            @Override
            CompletableFuture<?> handle(Q request) {
                NewerFields.refuseUnknown(request);
                return handler.apply(request).thenAccept(this::send);
            }
        });
    }

    private <Q, R extends Message> void add(
            MethodDescriptor<Q, R> method, Function<ServerCall<?, R>, Exchange<Q, R>> exchange) {
        MethodDescriptor<Optional<Q>, R> lenient = method.toBuilder(
                        new Lenient<>(method.getRequestMarshaller()), method.getResponseMarshaller())
                .build();
        methods.put(
                method.getFullMethodName(),
                ServerMethodDefinition.create(
                        lenient, (call, headers) -> exchange.apply(call).start()));
    }

    /** Reads a malformed request as empty. gRPC itself would only report an "application error" to the client. */
    private record Lenient<Q>(MethodDescriptor.Marshaller<Q> strict)
            implements MethodDescriptor.Marshaller<Optional<Q>> {
        @Override
        public Optional<Q> parse(InputStream bytes) {
            try {
                return Optional.of(strict.parse(bytes));
            } catch (StatusRuntimeException e) {
                return Optional.empty();
            }
        }

        @Override
        public InputStream stream(Optional<Q> request) {
            return strict.stream(request.orElseThrow());
        }
    }

    @Override
    public ServerMethodDefinition<?, ?> lookupMethod(String name, String authority) {
        return methods.containsKey(name) ? methods.get(name) : unimplemented(name);
    }

    private static ServerMethodDefinition<Empty, Empty> unimplemented(String name) {
        return ServerMethodDefinition.create(NewerFields.untypedMethod(name), (call, headers) -> {
            call.close(Administration.unimplemented(name), new Metadata());
            return new ServerCall.Listener<>() {};
        });
    }
}

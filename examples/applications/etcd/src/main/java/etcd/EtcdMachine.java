package etcd;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.etcd.jetcd.api.CompactionResponse;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseRevokeResponse;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.quorate.api.Codec;
import io.quorate.api.StateMachine;
import java.nio.ByteBuffer;

/** Gives a permanent number to everything in the log and in snapshots. */
final class EtcdMachine {
    /** Protobuf messages are immutable, so {@code replacingValues} holds, and commands keep running during a snapshot. */
    static final StateMachine<Keys> MACHINE = StateMachine.of(Keys::new)
            .replacingValues()
            .command(1, Transaction.Execute.class)
            .command(2, Compaction.Begin.class)
            .command(3, Compaction.Step.class)
            .command(4, Leases.Grant.class)
            .command(5, Leases.Renew.class)
            .command(6, Leases.Revoke.class)
            .command(7, Leases.TimeToLive.class)
            .command(8, Announce.class)
            .value(10, Keys.Position.class)
            .value(11, Leases.Lease.class)
            .value(12, Compaction.Progress.class)
            .value(13, Announce.Origin.class)
            .value(14, Refusable.Result.class)
            .value(15, Refusal.class)
            .value(20, KeyValue.class, new Protobuf<>(KeyValue.parser()))
            .value(21, TxnRequest.class, new Protobuf<>(TxnRequest.parser()))
            .value(22, TxnResponse.class, new Protobuf<>(TxnResponse.parser()))
            .value(23, CompactionResponse.class, new Protobuf<>(CompactionResponse.parser()))
            .value(24, LeaseGrantResponse.class, new Protobuf<>(LeaseGrantResponse.parser()))
            .value(25, LeaseKeepAliveResponse.class, new Protobuf<>(LeaseKeepAliveResponse.parser()))
            .value(26, LeaseRevokeResponse.class, new Protobuf<>(LeaseRevokeResponse.parser()))
            .value(27, LeaseTimeToLiveResponse.class, new Protobuf<>(LeaseTimeToLiveResponse.parser()));

    private EtcdMachine() {}

    private record Protobuf<M extends Message>(Parser<M> parser) implements Codec<M> {
        @Override
        public byte[] encode(M message) {
            return message.toByteArray();
        }

        @Override
        public M decode(ByteBuffer bytes) {
            try {
                return parser.parseFrom(bytes);
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalArgumentException(e);
            }
        }
    }
}

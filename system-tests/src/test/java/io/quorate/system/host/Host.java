package io.quorate.system.host;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Codec;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Metric;
import io.quorate.api.NodeId;
import io.quorate.api.Query;
import io.quorate.api.Replica;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** An application with one replica. All its code reports to a {@link Trap}. */
final class Host {
    /** The state. */
    static final class Count {
        private final Host host;
        long value;

        Count(Host host, long value) {
            this.host = host;
            this.value = value;
        }
    }

    record Add() implements Command<Count, Long> {
        @Override
        public Long apply(Count state, Context context) {
            state.host.reach(Place.COMMAND);
            return ++state.value;
        }
    }

    record Value() implements Query<Count, Optional<Long>> {
        @Override
        public Optional<Long> ask(Count state) {
            return Optional.of(state.value);
        }
    }

    final NodeId node;
    private final Config config;
    private volatile Optional<Trap> trap = Optional.empty();
    private volatile boolean freezes;
    private Replica<Count> replica;

    Host(String node, String protocol, Map<String, String> members, Path directory) {
        this.node = NodeId.of(node);
        this.config = ConfigFactory.parseMap(Map.of(
                "quorate.cluster",
                "hosts",
                "quorate.node",
                node,
                "quorate.protocol",
                protocol,
                "quorate.members",
                members,
                "quorate.limits.deadline",
                "2s",
                "quorate.storage-file.directory",
                directory.resolve(node).toString()));
    }

    void start() {
        replica = Quorate.start(
                config,
                StateMachine.of(() -> new Count(this, 0))
                        .command(1, Add.class, new AddCodec())
                        .query(2, Value.class)
                        .snapshots(new CountFormat()));
        replica.onChange(status -> reach(Place.STATUS_LISTENER));
        replica.metrics().histogram(Metric.COMMIT_DURATION).listen(nanos -> reach(Place.METRICS_LISTENER));
    }

    Replica<Count> replica() {
        return replica;
    }

    Trap arm(Place place, Mischief mischief) {
        Trap armed = new Trap(place, mischief, replica);
        freezes = place == Place.FROZEN_VIEW;
        trap = Optional.of(armed);
        return armed;
    }

    void reach(Place place) {
        trap.ifPresent(armed -> armed.reach(place));
    }

    private final class AddCodec implements Codec<Add> {
        @Override
        public byte[] encode(Add command) {
            return new byte[0];
        }

        @Override
        public Add decode(ByteBuffer bytes) {
            reach(Place.CODEC);
            return new Add();
        }
    }

    private final class CountFormat implements SnapshotFormat<Count> {
        @Override
        public void save(Count state, OutputStream out) throws IOException {
            write(Place.SNAPSHOT_FORMAT, state.value, out);
        }

        @Override
        public Optional<Frozen> freeze(Count state) {
            long value = state.value;
            return freezes ? Optional.of(out -> write(Place.FROZEN_VIEW, value, out)) : Optional.empty();
        }

        private void write(Place place, long value, OutputStream out) throws IOException {
            reach(place);
            new DataOutputStream(out).writeLong(value);
        }

        @Override
        public Count load(InputStream in) throws IOException {
            return new Count(Host.this, new DataInputStream(in).readLong());
        }
    }
}

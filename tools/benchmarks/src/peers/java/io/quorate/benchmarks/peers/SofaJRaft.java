package io.quorate.benchmarks.peers;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.quorate.benchmarks.trial.Candidate;
import io.quorate.benchmarks.trial.Completion;
import io.quorate.benchmarks.trial.Counter;
import io.quorate.benchmarks.trial.HashState;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.NodeSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;

/** SOFAJRaft with its default log in RocksDB. {@code sync} (on by default) and {@code syncMeta} are on. */
public final class SofaJRaft implements Candidate {
    private final Payload payload;

    /** Creates the candidate with its settings for small commands. */
    public SofaJRaft() {
        this(Payload.SMALL);
    }

    private SofaJRaft(Payload payload) {
        this.payload = payload;
    }

    @Override
    public Candidate forPayload(int bytes) {
        return new SofaJRaft(new Payload(bytes));
    }

    @Override
    public String name() {
        return "sofa-jraft";
    }

    @Override
    public Node start(NodeSpec spec) {
        if (payload.large()) {
            // By default, each of many threads pools 256 send buffers of up to 4 MiB, which fills the heap (Javadoc of
            // Utils.MAX_COLLECTOR_SIZE_PER_THREAD). SOFAJRaft reads the property when its classes are loaded.
            System.setProperty("jraft.max_collector_size_per_thread", "0");
        }
        return new Member(spec, payload);
    }

    private static final class Member extends StateMachineAdapter implements Node {
        private static final int IN_FLIGHT_BYTES = 16 << 20;
        private static final int SNAPSHOT_SECONDS = 5;
        private static final String SNAPSHOT = "state";

        private final HashState state = new HashState();
        private final RaftGroupService service;
        private final com.alipay.sofa.jraft.Node node;
        private volatile boolean leads;

        Member(NodeSpec spec, Payload payload) {
            NodeOptions options = new NodeOptions();
            options.setFsm(this);
            options.setLogUri(spec.directory().resolve("log").toString());
            options.setRaftMetaUri(spec.directory().resolve("meta").toString());
            options.getRaftOptions().setSync(spec.durable());
            options.getRaftOptions().setSyncMeta(spec.durable());
            if (payload.large()) {
                limitBytes(options, spec);
            }
            Configuration configuration = new Configuration();
            for (int number = 1; number <= spec.nodes(); number++) {
                configuration.addPeer(PeerId.parsePeer(spec.address(number)));
            }
            options.setInitialConf(configuration);
            // The server of RaftRpcServerFactory, except that it listens only on the loopback address.
            RpcServer server = new BoltRpcServer(new com.alipay.remoting.rpc.RpcServer("127.0.0.1", spec.port(), true));
            RaftRpcServerFactory.addRaftRequestProcessors(server);
            service = new RaftGroupService("bench", PeerId.parsePeer(spec.address(spec.number())), options, server);
            node = service.start();
        }

        private static void limitBytes(NodeOptions options, NodeSpec spec) {
            // Javadoc of RaftOptions: by default, 256 requests of 512 KiB may be in flight to each follower.
            RaftOptions raft = options.getRaftOptions();
            raft.setMaxReplicatorInflightMsgs(IN_FLIGHT_BYTES / raft.getMaxBodySize());
            // Comments in NodeOptions: a timer triggers the snapshots that compact the log, by default once an hour.
            options.setSnapshotUri(spec.directory().resolve("snapshots").toString());
            options.setSnapshotIntervalSecs(SNAPSHOT_SECONDS);
        }

        @Override
        public void onSnapshotSave(SnapshotWriter writer, Closure done) {
            try {
                StateFile.write(Path.of(writer.getPath(), SNAPSHOT), state.state());
                writer.addFile(SNAPSHOT);
                done.run(Status.OK());
            } catch (IOException e) {
                done.run(new Status(RaftError.EIO, "%s", e));
            }
        }

        @Override
        public boolean onSnapshotLoad(SnapshotReader reader) {
            try {
                state.load(StateFile.read(Path.of(reader.getPath(), SNAPSHOT)));
                return true;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void onApply(Iterator entries) {
            while (entries.hasNext()) {
                // The buffer is shared with frames for slower followers, so its position must not change.
                state.apply(entries.getData().duplicate());
                Closure done = entries.done();
                if (done != null) {
                    done.run(Status.OK());
                }
                entries.next();
            }
        }

        @Override
        public void onLeaderStart(long term) {
            leads = true;
        }

        @Override
        public void onLeaderStop(Status status) {
            leads = false;
        }

        @Override
        public boolean leads() {
            return leads;
        }

        private static void complete(Completion completion, Status status) {
            if (status.isOk()) {
                completion.done(true);
            } else {
                completion.failed(status.getErrorMsg());
            }
        }

        @Override
        public void submit(byte[] command, Completion completion) {
            node.apply(new Task(ByteBuffer.wrap(command), status -> complete(completion, status)));
        }

        @Override
        public State state() {
            return state.state();
        }

        @Override
        public Map<Counter, Long> counts() {
            return Map.of();
        }

        @Override
        public void close() {
            service.shutdown();
            try {
                service.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

package io.quorate.benchmarks.peers;

import io.quorate.benchmarks.trial.Candidate;
import io.quorate.benchmarks.trial.Completion;
import io.quorate.benchmarks.trial.Counter;
import io.quorate.benchmarks.trial.HashState;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.NodeSpec;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jgroups.JChannel;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.FD_SOCK;
import org.jgroups.protocols.FRAG4;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.MFC;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.UFC;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.VERIFY_SUSPECT;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.FileBasedLog;
import org.jgroups.protocols.raft.InMemoryLog;
import org.jgroups.protocols.raft.NO_DUPES;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.protocols.raft.REDIRECT;
import org.jgroups.raft.Options;
import org.jgroups.raft.RaftHandle;
import org.jgroups.raft.StateMachine;
import org.jgroups.stack.Protocol;

/** Jgroups-raft over TCP with its file log. {@code log_use_fsync} is on; its default is off. */
public sealed class JGroupsRaft implements Candidate {
    private final Payload payload;
    private final boolean atFollower;

    /** Jgroups-raft with commands at a follower, whose protocol {@code REDIRECT} forwards them to the leader. */
    public static final class AtFollower extends JGroupsRaft {
        /** Creates the candidate with its settings for small commands. */
        public AtFollower() {
            super(Payload.SMALL, true);
        }
    }

    /** Creates the candidate with its settings for small commands. */
    public JGroupsRaft() {
        this(Payload.SMALL, false);
    }

    private JGroupsRaft(Payload payload, boolean atFollower) {
        this.payload = payload;
        this.atFollower = atFollower;
    }

    @Override
    public Candidate forPayload(int bytes) {
        return new JGroupsRaft(new Payload(bytes), atFollower);
    }

    @Override
    public String name() {
        return "jgroups-raft" + (atFollower ? FOLLOWER : "");
    }

    @Override
    public Node start(NodeSpec spec) throws Exception {
        return new Member(spec, payload, atFollower);
    }

    private static final class Member implements Node, StateMachine {
        private static final int MAX_WAITING = 1 << 16;
        private static final int CACHE_BYTES = 16 << 20;
        private static final int VERIFY_MILLIS = 1500;
        private static final Options NO_RESULT = Options.create(true);

        private final HashState state = new HashState();
        private final JChannel channel;
        private final RaftHandle raft;

        Member(NodeSpec spec, Payload payload, boolean redirects) throws Exception {
            TCP tcp = transport(spec);
            TCPPING ping = new TCPPING();
            ping.setInitialHosts(spec.ports().stream()
                    .map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                    .toList());
            ping.setPortRange(0);
            List<String> names = IntStream.rangeClosed(1, spec.nodes())
                    .mapToObj(i -> "n" + i)
                    .toList();
            RAFT protocol = new RAFT()
                    .members(names)
                    .raftId("n" + spec.number())
                    .logClass((spec.durable() ? FileBasedLog.class : InMemoryLog.class).getName())
                    .logDir(spec.directory().toString())
                    .logPrefix(spec.directory().resolve("log").toString())
                    .logUseFsync(spec.durable());
            // By default, jgroups-raft refuses a command if 9,182 others are waiting. The other candidates let it wait.
            protocol.setValue("processing_queue_max_size", MAX_WAITING);
            List<Protocol> stack = new ArrayList<>(List.of(
                    tcp,
                    ping,
                    new MERGE3(),
                    // The failure detection of conf/raft.xml of jgroups-raft.
                    new FD_SOCK().setBindAddress(InetAddress.getLoopbackAddress()),
                    new FD_ALL3(),
                    new VERIFY_SUSPECT().setTimeout(VERIFY_MILLIS),
                    new NAKACK2(),
                    new UNICAST3(),
                    new STABLE(),
                    new NO_DUPES(),
                    new GMS(),
                    new UFC()));
            // In memory, a large log of small entries would fill the heap.
            if (spec.durable() || payload.large()) {
                limitLog(protocol, payload);
            }
            if (payload.large()) {
                // Flow control for the leader's multicasts, as in conf/raft.xml of jgroups-raft.
                stack.add(new MFC());
            }
            stack.addAll(List.of(new FRAG4(), new ELECTION(), protocol));
            if (redirects) {
                stack.add(new REDIRECT());
            }
            channel = new JChannel(stack);
            // Diagnostics would listen on a multicast address of every interface.
            tcp.getDiagnosticsHandler().setEnabled(false);
            raft = new RaftHandle(channel, this);
            raft.raftId("n" + spec.number());
            channel.name("n" + spec.number());
            channel.connect("bench");
        }

        private static TCP transport(NodeSpec spec) {
            TCP tcp = new TCP();
            tcp.tcpNodelay(true);
            tcp.setBindAddress(InetAddress.getLoopbackAddress());
            tcp.setBindPort(spec.port());
            if (!spec.delay().isZero()) {
                tcp.setExternalAddr(InetAddress.getLoopbackAddress());
                tcp.setExternalPort(spec.ports().get(spec.number() - 1));
            }
            return tcp;
        }

        /**
         * Raises {@code max_log_size} (manual, "Snapshotting and state transfer") above the bytes in flight. With its
         * default of 1 MB, frequent snapshots cost throughput, and the first batch of large commands causes one before
         * any entry is committed. The file log then loses the positions of its entries, and fails every further append.
         * The log cache counts entries, 1,024 by default ({@code RAFT.maxLogCacheSize}).
         */
        private static void limitLog(RAFT protocol, Payload payload) {
            protocol.maxLogSize(Payload.LOG_BYTES);
            protocol.maxLogCacheSize(Math.min(protocol.maxLogCacheSize(), payload.entriesIn(CACHE_BYTES)));
        }

        @Override
        public byte[] apply(byte[] data, int offset, int length, boolean serialize) {
            state.apply(ByteBuffer.wrap(data, offset, length));
            return null;
        }

        @Override
        public void readContentFrom(DataInput in) throws IOException {
            state.load(new State(in.readLong(), in.readLong()));
        }

        @Override
        public void writeContentTo(DataOutput out) throws IOException {
            State now = state.state();
            out.writeLong(now.applied());
            out.writeLong(now.hash());
        }

        @Override
        public boolean leads() {
            return raft.isLeader();
        }

        @Override
        public void submit(byte[] command, Completion completion) {
            try {
                raft.setAsync(command, 0, command.length, NO_RESULT)
                        .whenComplete((result, failure) -> completion.done(failure));
            } catch (Exception e) {
                completion.failed(e);
            }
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
            channel.close();
        }
    }
}

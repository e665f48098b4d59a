package io.quorate.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.api.Replica;
import io.quorate.api.StartException;
import io.quorate.api.StateMachine;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.data.InitialCluster;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.log.FakeStorage;
import io.quorate.internal.session.SessionBounds;
import io.quorate.internal.setup.ClientSettings;
import io.quorate.internal.setup.MemberSettings;
import io.quorate.internal.setup.ReplicaSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.spi.LogWrite;
import io.quorate.spi.ReplicaObserver;
import java.io.IOException;
import java.net.BindException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each test has a check of its own, so the replicas of other tests do not count. */
class HeapCheckTest extends ConfCase {
    private static final long MIB = 1 << 20;

    private final List<String> warnings = new CopyOnWriteArrayList<>();

    /** Uses 64 MiB for each peer, like the TCP transport. */
    private final NoTransport transport = new NoTransport() {
        @Override
        public long maxBufferedBytes(int peers) {
            return peers * 64 * MIB;
        }
    };

    private HeapCheck heap(long mebibytes) {
        return new HeapCheck(mebibytes * MIB, warnings::add);
    }

    /** Counts a replica with buffers of 352 MiB. */
    private HeapCheck.Share add(HeapCheck heap) {
        TreeMap<NodeId, String> members = new TreeMap<>();
        for (String name : new String[] {"n1", "n2", "n3"}) {
            members.put(NodeId.of(name), name + ":7400");
        }
        ReplicaSettings settings = new ReplicaSettings(
                NodeId.of("n1"),
                "n1:7400",
                new InitialCluster("orders", "raft", members, Quorums.majority(3)),
                ReplicaLimits.DEFAULT,
                SnapshotPolicy.DEFAULT,
                TransferSettings.DEFAULT,
                false,
                SessionBounds.DEFAULT,
                Integer.MAX_VALUE,
                ClientSettings.NONE,
                Optional.empty(),
                MemberSettings.BY_HAND,
                false);
        HeapCheck.Share share = heap.share();
        share.take(settings, transport);
        return share;
    }

    private void add(HeapCheck heap, int replicas) {
        for (int i = 0; i < replicas; i++) {
            add(heap);
        }
    }

    /** Starts a replica with buffers of 224 MiB. */
    private Replica<Sum> startIn(HeapCheck heap, String... lines) {
        return startIn(heap, new FakeStorage(), ReplicaObserver.NONE, lines);
    }

    private Replica<Sum> startIn(HeapCheck heap, FakeStorage storage, ReplicaObserver observer, String... lines) {
        plugins.set(0, FakePlugin.memory(storage));
        plugins.set(1, FakePlugin.none(transport));
        return builder().observer(observer).start(ConfigFactory.parseString(withLines(lines)), Sum.MACHINE, heap);
    }

    private record Note(String text) {}

    @Test
    void retentionsAboveAQuarterOfTheHeapAreRefusedUntilAVersionLowersThem() {
        StateMachine<Sum> large = Sum.MACHINE.value(90, Note.class).event(Note.class, 65 * MIB);
        StateMachine<Sum> lowered = large.version(9).event(Note.class, 64 * MIB);
        StateMachine<Object> host = StateMachine.of(Object::new).with(1, lowered, 1);

        assertThatThrownBy(() -> builder().start(ConfigFactory.parseString(withLines()), large, heap(256)))
                .hasMessageContainingAll("retains 65 MiB", "heap's 256 MiB", "-Xmx293m", ".version(NEXT)");
        assertThatThrownBy(() -> heap(256).checkRetentions(host)).hasMessageContaining("retains 65 MiB");
        assertThatThrownBy(() -> heap(256)
                        .checkRetentions(large.event(Note.class, Long.MAX_VALUE).with(91, large)))
                .hasMessageContaining("more than a quarter");
        heap(256).checkRetentions(lowered);
        heap(256).checkRetentions(host.version(2).with(1, lowered, 9));
    }

    @Test
    void theDefaultsFitALargeHeap() {
        add(heap(1024));
        assertThat(warnings).isEmpty();
    }

    @Test
    void aSmallHeapIsNamedWithAllNumbers() {
        add(heap(256));
        assertThat(warnings)
                .containsExactly(
                        "n1 may run out of memory under load: its buffers can take 352 MiB (limits.pending-bytes 64 MiB,"
                                + " the same size for session commands 64 MiB, limits.inbox-bytes 64 MiB, limits.tail-bytes 16 MiB, sessions.max-bytes 16 MiB, buffers of the"
                                + " transport 128 MiB), and the heap has 256 MiB. Start the JVM with -Xmx792m, or lower these limits");
    }

    @Test
    void replicasThatFitAloneAreCountedTogether() {
        add(heap(1024), 2);
        assertThat(warnings)
                .singleElement()
                .asString()
                .startsWith("n1 of the cluster orders may run out of memory under load: its buffers can take 352 MiB (")
                .endsWith(
                        "), those of all 2 replicas in this process 704 MiB, and the heap has 1024 MiB. Start the JVM"
                                + " with -Xmx2376m, which is enough for 3 such replicas, or lower these limits for each replica");
    }

    @Test
    void sixtyReplicasCauseFewWarnings() {
        add(heap(1024), 60);
        assertThat(warnings)
                .extracting(line -> line.replaceAll(".* all (\\d+) replicas .*", "$1"))
                .containsExactly("2", "4", "7", "11", "17", "26", "40");
    }

    /** The parallel collector reports eight ninths of {@code -Xmx} as the heap. */
    @Test
    void theLastAdviceIsEnoughForAllReplicas() {
        for (int replicas = 1; replicas <= 64; replicas++) {
            add(heap(256), replicas);
            long advised = Long.parseLong(warnings.get(warnings.size() - 1).replaceAll(".* -Xmx(\\d+)m.*", "$1"));
            warnings.clear();
            add(heap(advised * 8 / 9), replicas);
            assertThat(warnings).as("%d replicas", replicas).isEmpty();
        }
    }

    @Test
    void aSingleReplicaWarnsAtEachStart() {
        HeapCheck heap = heap(256);
        add(heap).release();
        add(heap).release();
        assertThat(warnings).hasSize(2).containsOnly(warnings.get(0));
    }

    @Test
    void concurrentStartsAndClosesLoseNoReplica() {
        HeapCheck heap = heap(2 * 8 * 200 * 352);
        Runnable work = () -> {
            for (int i = 0; i < 200; i++) {
                add(heap).release();
                add(heap);
            }
        };
        CompletableFuture.allOf(Stream.generate(
                                () -> CompletableFuture.runAsync(work, task -> new Thread(task).start()))
                        .limit(8)
                        .toArray(CompletableFuture<?>[]::new))
                .join();
        assertThat(warnings).isEmpty();
        add(heap);
        assertThat(warnings).singleElement().asString().contains("all 1601 replicas");
    }

    @Test
    void aClosedReplicaNoLongerCountsAndASecondCloseChangesNothing() {
        HeapCheck heap = heap(1024);
        try (Replica<Sum> first = startIn(heap)) {
            Replica<Sum> closed = startIn(heap);
            closed.close();
            try (Replica<Sum> second = startIn(heap)) {
                assertThat(warnings).isEmpty();
                closed.close();
                startIn(heap).close();
                assertThat(List.of(first, second))
                        .allMatch(replica -> replica.status().isAlive());
            }
        }
        assertThat(warnings).singleElement().asString().contains("all 3 replicas in this process 672 MiB");
    }

    @Test
    void aHaltedReplicaNoLongerCounts() throws Exception {
        HeapCheck heap = heap(512);
        AtomicBoolean broken = new AtomicBoolean();
        FakeStorage storage = new FakeStorage() {
            @Override
            public void write(LogWrite write) throws IOException {
                if (broken.get()) {
                    throw new IOException("the disk is broken");
                }
                super.write(write);
            }
        };
        CompletableFuture<Void> halted = new CompletableFuture<>();
        ReplicaObserver observer = new ReplicaObserver() {
            @Override
            public void halted(Throwable cause) {
                halted.complete(null);
            }
        };
        try (Replica<Sum> replica = startIn(heap, storage, observer)) {
            replica.propose(new Add(1)).join().orThrow();
            broken.set(true);
            replica.propose(new Add(1)).join();
            halted.get(1, TimeUnit.MINUTES);
            startIn(heap).close();
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void aReplicaWhoseStartHasFailedDoesNotCount() {
        HeapCheck heap = heap(512);
        transport.trouble = Optional.of(new BindException("the port is in use"));
        assertThatThrownBy(() -> startIn(heap)).isInstanceOf(StartException.class);
        transport.trouble = Optional.empty();
        startIn(heap).close();
        assertThat(warnings).isEmpty();
    }

    @Test
    void lowerLimitsEndTheWarning() {
        HeapCheck heap = heap(512);
        String lower = "limits { pending-bytes = 16MiB, inbox-bytes = 16MiB }";
        try (Replica<Sum> first = startIn(heap, lower);
                Replica<Sum> second = startIn(heap, lower)) {
            assertThat(warnings).isEmpty();
            startIn(heap).close();
            assertThat(List.of(first, second))
                    .allMatch(replica -> replica.status().isAlive());
        }
        assertThat(warnings).singleElement().asString().contains("all 3 replicas in this process 384 MiB");
    }
}

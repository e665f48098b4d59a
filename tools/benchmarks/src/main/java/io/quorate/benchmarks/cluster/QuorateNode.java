package io.quorate.benchmarks.cluster;

import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.Role;
import io.quorate.benchmarks.trial.Completion;
import io.quorate.benchmarks.trial.Counter;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.NodeSpec;
import io.quorate.internal.health.BufferPeaks;
import io.quorate.internal.replica.LocalReplica;
import io.quorate.spi.Transport;
import io.quorate.transport.tcp.TcpCounters;
import io.quorate.transport.tcp.TcpTransport;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;

/** A Quorate replica that counts the work of its storage and its transport. */
final class QuorateNode implements Node {
    private final LongAdder syncs = new LongAdder();
    private final LongAdder logBytes = new LongAdder();
    private final LongAdder frames = new LongAdder();
    private final LongAdder frameBytes = new LongAdder();
    private final HashMachine machine = new HashMachine();
    private final Replica<HashMachine> replica;
    private final AtomicReference<TcpCounters> transport = new AtomicReference<>();

    QuorateNode(Quorates quorates, NodeSpec spec) {
        replica = quorates.start(
                spec,
                storage -> quorates.isDurable(spec) ? new CountedStorage(storage, syncs, logBytes) : storage,
                this::counted,
                machine.machine());
    }

    Replica<?> replica() {
        return replica;
    }

    private Transport counted(Transport plain) {
        if (plain instanceof TcpTransport tcp) {
            transport.set(tcp.counters());
        }
        return new CountedTransport(plain, frames, frameBytes);
    }

    @Override
    public boolean leads() {
        return replica.status().role() == Role.LEADER;
    }

    @Override
    public void submit(byte[] command, Completion completion) {
        complete(completion, replica.propose(HashMachine.Hashed.of(command)));
    }

    @Override
    public boolean answersReads() {
        return true;
    }

    @Override
    public void read(Completion completion) {
        complete(completion, replica.read(machine -> null));
    }

    static <R> void complete(Completion completion, CompletionStage<Outcome<R>> answer) {
        answer.whenComplete((outcome, failure) -> {
            if (outcome instanceof Outcome.Decided) {
                completion.done(true);
            } else {
                completion.failed(failure == null ? outcome : failure);
            }
        });
    }

    @Override
    public State state() {
        return machine.state();
    }

    @Override
    public Map<Counter, Long> counts() {
        Map<Counter, Long> counts = new EnumMap<>(Counter.class);
        counts.put(Counter.SYNCS, syncs.sum());
        counts.put(Counter.LOG_BYTES, logBytes.sum());
        counts.put(Counter.MESSAGES, frames.sum());
        counts.put(Counter.MESSAGE_BYTES, frameBytes.sum());
        if (transport.get() != null) {
            counts.put(Counter.SOCKET_WRITES, transport.get().flushes.sum());
            counts.put(Counter.PEAK_QUEUE, transport.get().peakWaiting.get());
        }
        if (replica instanceof LocalReplica<HashMachine> local) {
            BufferPeaks peaks = local.peaks();
            counts.put(Counter.PEAK_PENDING, peaks.pending());
            counts.put(Counter.PEAK_INBOX, peaks.inbox());
            counts.put(Counter.PEAK_TAIL, peaks.tail());
        }
        return counts;
    }

    @Override
    public void close() {
        replica.close();
    }
}

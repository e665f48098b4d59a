package io.quorate.internal.epoch;

import io.quorate.api.Configuration;
import io.quorate.internal.catchup.LearnerCore;
import io.quorate.internal.data.Epoch;
import io.quorate.internal.log.ConfigurationHistory;
import io.quorate.internal.log.LocalLog;
import io.quorate.internal.request.ClientRequests;
import io.quorate.internal.setup.RecoveredState;
import io.quorate.internal.setup.ReplicaParts;
import io.quorate.internal.wire.Outbox;
import io.quorate.spi.EntryRange;
import io.quorate.spi.Hello;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.Mark;
import io.quorate.spi.Protocol;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ProtocolSetup;
import io.quorate.spi.Recovery;
import io.quorate.spi.support.Ticks;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Creates the protocol core of an epoch, or a learner, from the data on disk. Owned by the loop. */
public record EpochFactory(ReplicaParts<?> parts, Hello me, LocalLog log, Outbox outbox, ClientRequests<?> requests) {
    /** The reason why an epoch starts on this node. */
    public enum Way {
        /** The process found the epoch on disk. */
        FOUND,
        /** This node has just opened the epoch. */
        OPENED,
        /** The epoch was already running, and this node has learned its log. */
        LEARNED
    }

    /**
     * The data with which an epoch starts.
     *
     * @param epoch the epoch
     * @param base the position at which the core's view of the log begins
     * @param log the entries after the base
     * @param changes the configurations in these entries, by index
     * @param state the stored state of the protocol
     * @param decided the last index that is known to be decided
     * @param way the reason why the epoch starts
     */
    public record Start(
            Epoch epoch,
            Mark base,
            EntryRange log,
            SortedMap<Long, Configuration> changes,
            Optional<byte[]> state,
            long decided,
            Way way) {
        public Start {
            state = state.filter(bytes -> bytes.length > 0);
        }

        /** Returns the start of an epoch that a process found on disk. */
        public static Start found(RecoveredState recovered, Epoch epoch) {
            Recovery recovery = recovered.recovery();
            boolean compacted = recovery.base().index() > epoch.stopSignIndex();
            Mark base = compacted ? recovery.base() : epoch.beginning();
            return new Start(
                    epoch,
                    base,
                    recovery.log().from(base.index() + 1),
                    recovered.changes().tailMap(base.index() + 1),
                    recovery.cell(Cell.PROTOCOL),
                    Math.max(base.index(), recovered.snapshots().decided()),
                    Way.FOUND);
        }

        /** Returns the start of an epoch without entries after its base. */
        public static Start after(Mark base, Epoch epoch, Optional<byte[]> state, Way way) {
            return new Start(epoch, base, EntryRange.EMPTY, new TreeMap<>(), state, base.index(), way);
        }

        /** Returns the start from a learner's log. All its entries are decided and on disk. */
        public static Start learned(LearnerCore learner, Epoch epoch, ConfigurationHistory history) {
            Mark base = learner.base();
            EntryRange entries = learner.entries();
            long last = base.index() + entries.count();
            return new Start(epoch, base, entries, history.after(base.index()), Optional.empty(), last, Way.LEARNED);
        }
    }

    /** Returns the factory for the protocol of an epoch. An earlier check has made sure that this node can load it. */
    public ProtocolFactory factory(Epoch epoch) {
        String name = epoch.configuration().protocol();
        ProtocolFactory factory = parts.protocols().get(name);
        if (factory == null) {
            throw new IllegalStateException("epoch " + epoch.number() + " runs protocol '" + name
                    + "', which this node cannot load; available protocols: "
                    + parts.protocols().keySet());
        }
        return factory;
    }

    /**
     * Returns the state with which this node opens an epoch. Only voters have one: they have voted for the named leader.
     * Other members have none, so they first learn the log.
     */
    Optional<byte[]> firstState(Epoch next) {
        Configuration configuration = next.configuration();
        return configuration.leader().filter(leader -> votes(configuration)).flatMap(factory(next)::firstState);
    }

    private boolean votes(Configuration configuration) {
        return configuration.isVoter(me.node()) && configuration.contains(me.node(), me.incarnation());
    }

    /**
     * Creates the core of an epoch.
     *
     * @param start the data with which the epoch starts
     * @param logBase the last index before the log on disk
     */
    public EpochRun open(Start start, long logBase) {
        Epoch epoch = start.epoch;
        ProtocolFactory factory = factory(epoch);
        ProtocolSetup setup = new ProtocolSetup(
                me.node(),
                me.incarnation(),
                epoch.configuration(),
                start.changes,
                start.way == Way.OPENED,
                parts.random().getAsLong(),
                start.state,
                start.base,
                start.log,
                start.decided);
        log.configurations().begin(start.base.index(), epoch.configuration());
        Protocol protocol = learns(start, factory) ? learner(setup, epoch) : factory.create(setup);
        ReadyExecutor executor = new ReadyExecutor(protocol, epoch, logBase, log, outbox);
        return new EpochRun(me, core(factory, protocol, start), executor, requests);
    }

    private EpochRun.Core core(ProtocolFactory factory, Protocol protocol, Start start) {
        int retention = Ticks.ofMillis(parts.policy().retentionMillis());
        return new EpochRun.Core(factory, protocol, start.base.index(), retention);
    }

    private LearnerCore learner(ProtocolSetup setup, Epoch epoch) {
        return new LearnerCore(
                setup, epoch.goal(), parts.policy().donors(), parts.settings().transfers());
    }

    /**
     * True if a learner runs instead of a protocol core. In some protocols, members without a vote run a core, too. It
     * replaces the learner when the learner has the whole log. A core stores its state before it acknowledges an entry.
     * So without a stored state, the whole log was learned and is decided.
     */
    private boolean learns(Start start, ProtocolFactory factory) {
        boolean begins = factory.feedsLearners() && (start.state.isPresent() || start.way == Way.LEARNED);
        return start.epoch.goal().isPresent() || !(votes(start.epoch.configuration()) || begins);
    }
}

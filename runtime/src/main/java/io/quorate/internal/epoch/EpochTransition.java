package io.quorate.internal.epoch;

import io.quorate.api.Configuration;
import io.quorate.internal.catchup.LearnerCore;
import io.quorate.internal.data.Epoch;
import io.quorate.internal.data.IdentityFormat;
import io.quorate.internal.epoch.EpochFactory.Way;
import io.quorate.internal.log.LocalLog;
import io.quorate.internal.log.LogWriter;
import io.quorate.internal.wire.RuntimeMessage.EpochAnnouncement;
import io.quorate.spi.Hello;
import io.quorate.spi.LogWrite;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.Mark;
import io.quorate.spi.Status;
import io.quorate.spi.logging.GuardedLogger;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Moves this replica from one epoch to the next. An epoch ends with a decided stop-sign. A replica that has all entries
 * up to it on disk opens the next epoch with a single write. From the request of that write on, the core of the old epoch
 * gets no more turns. Owned by the loop.
 *
 * <p>A lagging replica may drop accepted entries after its decided index. Entries up to a decided stop-sign are safe: a
 * quorum holds the stop-sign, and each node that holds it also holds all entries before it and never drops them.
 */
public final class EpochTransition {
    private static final GuardedLogger LOG = new GuardedLogger(EpochTransition.class);

    private final EpochFactory factory;
    private final LocalLog log;
    private final Consumer<EpochRun> opened;
    private final EpochAnnouncer announcer;
    private final CurrentEpoch current;
    /** The newest epoch that another node has announced since the last turn. */
    private Optional<Epoch> announced = Optional.empty();

    public EpochTransition(
            EpochFactory factory,
            LocalLog log,
            CurrentEpoch current,
            Consumer<EpochRun> opened,
            EpochAnnouncer announcer) {
        this.factory = factory;
        this.log = log;
        this.current = current;
        this.opened = opened;
        this.announcer = announcer;
    }

    /** Checks at the end of a turn if all entries up to a decided stop-sign are on disk. */
    public void turn(EpochRun now, Status status) {
        Optional<Epoch> news = announced;
        announced = Optional.empty();
        if (news.isPresent()) {
            handle(now, news.get());
        }
        if (current.active().isPresent()) {
            advance(now, status);
        }
    }

    /**
     * Opens the next epoch once its stop-sign is decided and on disk. A learner that has caught up becomes a core, if
     * the protocol allows it.
     */
    private void advance(EpochRun now, Status status) {
        Optional<Epoch> goal = now.epoch().goal();
        long held = EpochRun.held(status);
        if (goal.isPresent()) {
            if (held >= goal.get().stopSignIndex()) {
                reach(now, goal.get());
            }
            return;
        }
        Optional<Map.Entry<Long, Configuration>> sign = log.configurations().stopSign(now.number);
        if (sign.isPresent() && sign.get().getKey() <= held) {
            Mark seal = now.protocol.mark(sign.get().getKey());
            open(now, new Epoch(seal, sign.get().getValue(), Optional.of(now.configuration()), Optional.empty()));
        } else if (now.learner.isPresent() && now.core.factory().feedsLearners()) {
            now.learner.filter(LearnerCore::hasCaughtUp).ifPresent(learner -> becomeCore(now, learner));
        }
    }

    /**
     * Replaces the learner by a protocol core as soon as all entries are on disk. From then on, the leader's core sends
     * the entries. The learner fetches no more entries meanwhile. Otherwise, the disk might never have all of them
     * while clients write.
     */
    private void becomeCore(EpochRun now, LearnerCore learner) {
        current.pause();
        log.writer().write(LogWriter.NOTHING, () -> {
            LOG.info("{} has caught up with epoch {} and takes part in it", now.me.node(), now.number);
            begin(factory.open(
                    EpochFactory.Start.learned(learner, now.epoch(), log.configurations()), now.compactedTo()));
        });
    }

    /**
     * Opens the goal. The learner has all entries up to it, in its log or in a snapshot that may reach into the new
     * epoch. If this node was added later in that epoch, its log does not show this yet, only the announcement does.
     */
    private void reach(EpochRun now, Epoch goal) {
        Configuration inForce = log.configurations().at(Math.max(goal.stopSignIndex(), now.compactedTo()));
        Optional<Configuration> addedBy =
                Optional.of(goal.configuration()).filter(told -> includes(told, now.me) && !includes(inForce, now.me));
        open(now, new Epoch(goal.seal(), inForce, addedBy.or(goal::donors), Optional.empty()));
    }

    private static boolean includes(Configuration configuration, Hello node) {
        return configuration.contains(node.node(), node.incarnation());
    }

    /** Opens the next epoch with a single write. */
    private void open(EpochRun now, Epoch next) {
        current.pause();
        long base = Math.max(next.stopSignIndex(), now.compactedTo());
        Optional<byte[]> state = factory.firstState(next);
        Map<Cell, byte[]> cells = new EnumMap<>(Cell.class);
        cells.put(Cell.EPOCH, IdentityFormat.encode(next));
        cells.put(Cell.PROTOCOL, state.orElse(new byte[0]));
        Mark begin = base > next.stopSignIndex() ? now.protocol.mark(base) : next.beginning();
        long logBase = now.compactedTo();
        write(base, cells, () -> {
            LOG.info(
                    "{} opens epoch {} after entry {}, with protocol {}",
                    now.me.node(),
                    next.number(),
                    next.stopSignIndex(),
                    next.configuration().protocol());
            begin(factory.open(EpochFactory.Start.after(begin, next, state, Way.OPENED), logBase));
        });
    }

    private void begin(EpochRun next) {
        next.epoch().goal().ifPresent(goal -> nameDonors(next, goal));
        opened.accept(next);
    }

    /** Tells a learner which nodes surely have all missing entries. Others may be dead or lagging, too. */
    private void nameDonors(EpochRun next, Epoch goal) {
        next.others().stream()
                .filter(other -> announcer.hasOpened(other, goal.number()))
                .forEach(other -> next.learner.orElseThrow().heard(other, goal.stopSignIndex()));
    }

    /** Writes the cells, and removes all entries after an index. */
    private void write(long last, Map<Cell, byte[]> cells, Runnable durable) {
        long truncateFrom = log.cache().last() > last ? last + 1 : 0;
        if (truncateFrom != 0) {
            log.truncate(truncateFrom);
        }
        log.writer().write(new LogWrite(truncateFrom, Mark.NONE, 0, List.of(), cells), durable);
    }

    /**
     * Notes the announcement of an epoch until the end of the turn. Before that, the log may lack entries that the core
     * has just accepted.
     */
    public void told(EpochRun now, EpochAnnouncement announcement) {
        Epoch epoch = announcement.epoch();
        if (epoch.number() == now.number) {
            now.told(epoch.configuration());
        } else if (announced.filter(known -> !isNews(known, epoch)).isEmpty()) {
            announced = Optional.of(epoch);
        }
    }

    /** True if an announcement has a later epoch, or a newer configuration of the same epoch. */
    private static boolean isNews(Epoch known, Epoch told) {
        return told.number() > known.number()
                || (told.number() == known.number()
                        && told.configuration().id() > known.configuration().id());
    }

    /** Handles the announcement of an epoch: opens that epoch, or first fetches the missing entries as a learner. */
    private void handle(EpochRun now, Epoch epoch) {
        Status status = now.status();
        // If this replica has decided the same stop-sign, it opens the epoch anyway. If it has decided another entry
        // there, the logs contradict each other, and its entries may be the only copy of acknowledged writes.
        boolean hasDecided = now.epoch().goal().isEmpty() && status.decided() >= epoch.stopSignIndex();
        if (!isNews(now.newestEpoch(), epoch) || hasDecided) {
            return;
        }
        if (now.epoch().goal().isPresent()) {
            aimHigher(now, epoch);
        } else if (epoch.number() > now.number + 1 || !holdsAStopSign(now, epoch.stopSignIndex())) {
            learn(now, epoch);
        } else if (status.durable() >= epoch.stopSignIndex()) {
            compare(now, epoch);
        } else {
            // The stop-sign is not on disk yet. Check again in the next turn, because the next announcement may come
            // late.
            announced = Optional.of(epoch);
        }
    }

    private boolean holdsAStopSign(EpochRun now, long index) {
        return log.configurations()
                .stopSign(now.number)
                .filter(sign -> sign.getKey() == index && log.cache().last() >= index)
                .isPresent();
    }

    /**
     * Compares this node's stop-sign with that of the same epoch. If index and round are equal, the entries are equal,
     * and so are all entries before them. The stop-signs of later epochs cannot be compared, because rounds begin again
     * in each epoch.
     */
    private void compare(EpochRun now, Epoch told) {
        current.pause();
        log.entries().block(told.stopSignIndex(), told.stopSignIndex(), 1, found -> {
            current.resume();
            if (found.round(0) == told.seal().round()) {
                Configuration inForce = log.configurations().at(told.stopSignIndex());
                open(now, new Epoch(told.seal(), inForce, Optional.of(now.configuration()), Optional.empty()));
            } else {
                learn(now, told);
            }
        });
    }

    /**
     * Replaces the core by a learner. It drops entries that may be undecided, and fetches the missing entries from
     * other nodes.
     */
    private void learn(EpochRun now, Epoch goal) {
        current.pause();
        Mark base = now.protocol.mark(now.status().decided());
        Epoch epoch = now.epoch().towards(goal);
        LOG.info(
                "{} must enter epoch {}, and first fetches entries {} to {}",
                now.me.node(),
                goal.number(),
                base.index() + 1,
                goal.stopSignIndex());
        long logBase = now.compactedTo();
        write(
                base.index(),
                Map.of(Cell.EPOCH, IdentityFormat.encode(epoch)),
                () -> begin(factory.open(EpochFactory.Start.after(base, epoch, Optional.empty(), Way.FOUND), logBase)));
    }

    /**
     * Sets a later goal for a learner. The goal takes effect only when it is on disk. A snapshot that fits only the new
     * goal replaces the older snapshots at once. Without them, a restart with the old goal would lack the beginning of
     * the log.
     */
    private void aimHigher(EpochRun now, Epoch goal) {
        current.pause();
        log.writer()
                .write(LogWrite.of(Cell.EPOCH, IdentityFormat.encode(now.epoch().towards(goal))), () -> {
                    current.resume();
                    now.aim(goal);
                    announcer.begun(goal.number());
                });
    }
}

package io.quorate.testkit.internal.oracle;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.spi.Ballot;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Status;
import io.quorate.spi.support.Invariant;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks the safety of consensus after every turn of every node. Decided entries agree, never change, and are durable
 * on an accept quorum. Each round has one leader. Promises never decrease, even after a restart.
 */
public final class SafetyOracle {
    private final Directories directories;
    private final ActingOracle acting;
    private final ChainOracle chain = new ChainOracle();
    private final ElectionOracle elections = new ElectionOracle();
    private final List<EntryBlock> agreed = new ArrayList<>();
    /** The leader of each round, by epoch. Rounds begin again in each epoch. */
    private final Map<Long, Map<Ballot, NodeId>> leaders = new TreeMap<>();

    /** The highest promise of each machine that is certainly on its disk. */
    private final Map<NodeId, Ballot> kept = new TreeMap<>();

    private final Map<NodeId, Long> epochs = new TreeMap<>();

    public SafetyOracle(Directories directories, ActingOracle acting) {
        this.directories = directories;
        this.acting = acting;
    }

    /** Notes a new machine with an empty disk. */
    public void begins(NodeId place) {
        kept.remove(place);
        epochs.remove(place);
    }

    /** Returns the last index up to which a disk has the decided entries. */
    public long agreesWith(ObservedDisk disk) {
        long last = Math.min(disk.last(), agreed.size());
        for (long index = disk.base().index() + 1; index <= last; index++) {
            if (!disk.holds(index, agreed.get((int) index - 1))) {
                return index - 1;
            }
        }
        return last;
    }

    /**
     * Continues with a cluster that an operator has recovered. It has lost the decisions after an index. Instead, all
     * entries on the disk count as decided.
     *
     * @param index the last decided index that the cluster still has
     * @param disk the disk of its only member
     */
    public void recovered(long index, ObservedDisk disk) {
        agreed.subList((int) index, agreed.size()).clear();
        for (long next = index + 1; next <= disk.last(); next++) {
            agreed.add(disk.entry(next));
        }
        chain.recoveredAt(disk.last());
        for (int i = 0; i < agreed.size(); i++) {
            chain.decided(i + 1L, agreed.get(i));
        }
        elections.forgetAfter(index);
        leaders.keySet().removeIf(number -> number >= disk.epoch().number());
    }

    /** Returns the number of decided entries. */
    public long decided() {
        return agreed.size();
    }

    /** Returns a view of the decided configurations, the oldest first. The genesis is no entry, so it is missing. */
    public List<Configuration> configurations() {
        return Collections.unmodifiableList(chain.decided);
    }

    /** Returns the number of rounds with a leader. */
    public int leaderships() {
        return leaders.values().stream().mapToInt(Map::size).sum();
    }

    /** Begins to observe the process of a node at a place. Another process with the name of the node may run, too. */
    public View view(NodeId node, NodeId place) {
        return new View(node, place);
    }

    /** The observed state of one process. */
    public final class View {
        private final NodeId node;
        private final NodeId place;
        private Optional<Status> last = Optional.empty();
        /**
         * The configurations at the beginning and the end of the last turn. The node may have decided entries with
         * either.
         */
        private List<Configuration> acts = List.of();

        private long epoch;
        private long decided;

        View(NodeId node, NodeId place) {
            this.node = node;
            this.place = place;
        }

        /** Notes that the process runs an epoch. Promises of other epochs no longer count. */
        public void opened(long number) {
            Long before = epochs.put(place, number);
            Invariant.check(
                    before == null || before <= number,
                    () -> node + " goes back from epoch " + before + " to " + number);
            if (before == null || before != number) {
                kept.remove(place);
            }
            epoch = number;
            last = Optional.empty();
        }

        public void turned(Status status, boolean diskIsIdle) {
            boolean nothingNew = last.isPresent() && last.get().equals(status);
            if (nothingNew && (!diskIsIdle || status.promised().equals(kept.get(place)))) {
                return;
            }
            acts = List.of(status.configuration(), last.orElse(status).configuration());
            if (!isLearner(status)) {
                checkPromise(status, diskIsIdle);
                chain.runsCore(node, epoch, directories.of(place));
                elections.promised(directories.of(place).incarnation().orElseThrow(), epoch, status.promised());
                if (diskIsIdle && status.durable() == status.last()) {
                    acting.acts(node, status, directories.of(place));
                }
            }
            checkLeader(status);
            last = Optional.of(status);
            checkDecided(status);
        }

        /** True for a learner without a core, which makes no promises. */
        private boolean isLearner(Status status) {
            return status.role() == Role.LEARNER && status.promised().equals(Ballot.BOTTOM);
        }

        private void checkPromise(Status status, boolean diskIsIdle) {
            Ballot before = last.map(Status::promised).orElse(kept.getOrDefault(place, Ballot.BOTTOM));
            Invariant.check(
                    status.promised().compareTo(before) >= 0,
                    () -> node + " had promised " + before + " and remembers " + status.promised());
            if (diskIsIdle) {
                kept.put(place, status.promised());
            }
        }

        private void checkLeader(Status status) {
            if (status.role() == Role.LEADER) {
                boolean named = last.isEmpty()
                        && status.configuration().leader().filter(node::equals).isPresent();
                NodeId other =
                        leaders.computeIfAbsent(epoch, any -> new TreeMap<>()).putIfAbsent(status.round(), place);
                Invariant.check(
                        other == null || other.equals(place),
                        () -> place + " leads round " + status.round() + ", which " + other + " has led");
                Invariant.check(
                        other != null
                                || acts.stream().anyMatch(now -> now.isVoter(node) || now.id() > status.decided()),
                        () -> node + " was elected, but is no voter in " + acts);
                if (other == null) {
                    elected(status, named);
                }
            }
        }

        /**
         * Checks a new leader. A leader that the configuration names needs no promises, because all members open the
         * epoch with a promise to it.
         */
        private void elected(Status status, boolean named) {
            if (!named) {
                elections.elected(node, epoch, status.round(), acts);
            }
            elections.hasAll(node, epoch, status.round(), status.last());
        }

        private void checkDecided(Status status) {
            long before = decided;
            decided = status.decided();
            Invariant.check(
                    status.decided() >= before,
                    () -> node + ": decided went back from " + before + " to " + status.decided());
            Invariant.check(
                    status.decided() <= status.last(),
                    () -> node + " decides entries after the end of its log: " + status);
            Invariant.check(
                    status.durable() <= directories.of(place).last(),
                    () -> node + " reports index " + status.durable() + " as durable, but its disk ends at "
                            + directories.of(place).last());
            agree(status.decided());
        }

        private void agree(long upTo) {
            if (agreed.size() < upTo && last.isPresent()) {
                elections.decided(upTo, epoch, last.get().round());
            }
            while (agreed.size() < upTo) {
                long index = agreed.size() + 1L;
                EntryBlock entry = acts.stream()
                        .flatMap(one -> directories.onAcceptQuorum(index, one).stream())
                        .findFirst()
                        .orElseThrow(() -> new Invariant.Violation(
                                node + " decides " + index + " before it is durable on an accept quorum of " + acts));
                agreed.add(entry);
                chain.decided(index, entry);
            }
        }

        /** Checks the contents of decided entries before they are applied. */
        public void decided(long first, EntryBlock entries) {
            agree(first + entries.count() - 1);
            for (int i = 0; i < entries.count(); i++) {
                long index = first + i;
                ByteBuffer found = entries.slice(i, i + 1).bytes();
                Invariant.check(
                        agreed.get((int) index - 1).bytes().equals(found),
                        () -> node + " decides another entry at " + index + " than was decided before");
            }
        }
    }
}

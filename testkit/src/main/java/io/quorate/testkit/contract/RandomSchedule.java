package io.quorate.testkit.contract;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.spi.Protocol;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.Status;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.core.CoreCluster;
import io.quorate.testkit.core.Envelope;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** One random run of a cluster with faults. {@link CoreCluster} checks the rules after each step. */
final class RandomSchedule {
    private static final int TICKS = 1_500;
    /** The number of old messages that may arrive again. */
    private static final int KEPT = 60;

    private final CoreCluster cluster;
    private final Randomness random;
    private final String name;
    private final List<String> nodes;
    private final TreeSet<String> down = new TreeSet<>();
    private final TreeSet<String> holders = new TreeSet<>();
    private final List<Envelope> old = new ArrayList<>();

    private final double loss;
    private final boolean changesVoters;
    /** The number of nodes that may stay down when the faults end. */
    private final int mayDie;

    private int commands;
    private long reads;

    RandomSchedule(ProtocolFactory factory, boolean elects, long seed) {
        random = Randomness.of(seed, "schedule");
        int size = random.chance(0.7) ? 3 : 5;
        name = size + " nodes, seed " + seed;
        Configuration usual = Configuration.genesis(factory.name(), CoreCluster.members(size));
        Configuration other = usual.withQuorums(new Quorums(size - 1, 2));
        Configuration first = size == 5 && factory.problems(other).isEmpty() ? other : usual;
        cluster = CoreCluster.of(factory, first, seed);
        cluster.maxEntriesPerMessage(random.chance(0.3) ? 1 : Integer.MAX_VALUE);
        cluster.inputsPerTurn(random.chance(0.7) ? 1 : 4);
        nodes = cluster.names();
        loss = random.chance(0.5) ? 0 : 0.1;
        changesVoters = factory.changesVoters() && random.chance(0.4);
        mayDie = elects && !changesVoters ? size - first.quorums().prepare() : 0;
    }

    void run() {
        run(() -> {});
    }

    /** Also lets followers ask. Does nothing for a core that treats their requests like all others. */
    void runWithFollowerRequests() {
        boolean usesThem = Stream.of(cluster.core("n1").getClass().getMethods())
                .filter(method -> method.getDeclaringClass() != Protocol.class)
                .anyMatch(method -> method.getName().equals("awaitedBy")
                        || (method.getName().equals("readIndex") && method.getParameterCount() == 3));
        if (usesThem) {
            run(cluster::randomFollowerRequests);
        }
    }

    private void run(Runnable moreRequests) {
        try {
            for (int i = 0; i < TICKS; i++) {
                cluster.tickAll(1);
                fault(random.any(nodes));
                request();
                moreRequests.run();
                deliver();
            }
            recover();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("random schedule of " + name + ": " + e.getMessage() + "\n" + cluster, e);
        }
    }

    private void fault(String node) {
        long dice = random.below(1_000);
        String other = random.any(ProtocolCase.others(cluster, node));
        if (down.contains(node)) {
            if (dice < 40) {
                down.remove(node);
                cluster.restart(node);
            }
        } else if (dice < 8) {
            down.add(node);
            cluster.crash(node);
        } else if (dice < 14) {
            cluster.isolate(node);
        } else if (dice < 20) {
            cluster.cut(node, other);
        } else if (dice < 50) {
            cluster.heal();
        } else {
            diskFault(node, other, dice);
        }
    }

    /** Slows down a disk, or uses a snapshot. */
    private void diskFault(String node, String other, long dice) {
        if (dice < 65) {
            cluster.autoPersist(node, false);
        } else if (dice < 110) {
            cluster.autoPersist(node, true);
            cluster.persist(node);
        } else if (dice < 250) {
            cluster.persistOne(node);
        } else if (dice < 265) {
            snapshot(node);
        } else if (dice < 280 && !holders.isEmpty()) {
            copySnapshot(random.any(List.copyOf(holders)), node);
        } else if (dice < 300) {
            cluster.connected(node, other);
        }
    }

    private void snapshot(String node) {
        Status status = cluster.core(node).status();
        long first = cluster.snapshots().base(node).index() + 1;
        long last = Math.min(status.decided(), status.durable());
        if (first <= last) {
            cluster.snapshots().take(node, random.between(first, last));
            holders.add(node);
        }
    }

    private void copySnapshot(String from, String to) {
        if (!from.equals(to)) {
            cluster.snapshots().install(from, to);
            holders.add(to);
        }
    }

    private void request() {
        for (String node : nodes) {
            if (!down.contains(node) && random.chance(0.08)) {
                cluster.propose(node, "c" + ++commands);
                cluster.readIndex(node, ++reads);
            }
        }
        if (random.chance(0.005)) {
            cluster.leader().ifPresent(leader -> cluster.changes().transferLeadership(leader, random.any(nodes)));
        }
        if (changesVoters && random.chance(0.01)) {
            cluster.leader().ifPresent(this::changeVoters);
        }
    }

    /** Makes some nodes voters, or makes all other nodes learners. */
    private void changeVoters(String leader) {
        Configuration next = cluster.changes().configuration(leader);
        if (next.isJoint()) {
            return;
        }
        List<String> some = random.some(nodes, (int) random.between(1, nodes.size()));
        next = random.chance(0.5)
                ? next.withVoters(some.toArray(String[]::new))
                : next.withLearners(ProtocolCase.others(
                                cluster,
                                next.voterIds().stream().map(NodeId::text).toArray(String[]::new))
                        .toArray(String[]::new));
        for (Member member : CoreCluster.members(nodes.size())) {
            next = next.member(member.id()).isPresent() ? next.withMember(member) : next;
        }
        cluster.changes().reconfigure(leader, next);
    }

    private void deliver() {
        for (Envelope envelope : cluster.inFlight()) {
            if (random.chance(loss)) {
                cluster.drop(envelope::equals);
            } else if (random.chance(0.8)) {
                old.add(envelope);
                cluster.deliver(envelope);
            }
        }
        if (old.size() > KEPT) {
            old.subList(0, old.size() - KEPT).clear();
        }
        if (!old.isEmpty() && random.chance(0.2)) {
            cluster.duplicate(random.any(old));
        }
    }

    private void recover() {
        cluster.heal();
        cluster.inputsPerTurn(1);
        down.forEach(cluster::restart);
        nodes.forEach(node -> cluster.autoPersist(node, true));
        nodes.forEach(cluster::persist);
        cluster.snapshots().automatic(1);
        List<String> dead = random.some(nodes, mayDie);
        dead.forEach(cluster::crash);
        decide("most", () -> cluster.leader().stream());
        dead.forEach(cluster::restart);
        decide("end", this::voters);
    }

    /** Proposes a command until some nodes have decided it. A change of the leader may lose an accepted command. */
    private void decide(String command, Supplier<Stream<String>> those) {
        ProtocolCase.until(
                cluster,
                "the nodes decide " + command + " after the faults have ended",
                () -> {
                    cluster.leader()
                            .filter(leader -> !cluster.log(leader).contains(command))
                            .ifPresent(leader -> cluster.propose(leader, command));
                    return cluster.leader().isPresent()
                            && those.get()
                                    .allMatch(node -> cluster.decided(node).contains(command));
                },
                ProtocolCase.TIMEOUT);
    }

    private Stream<String> voters() {
        return cluster.leader().map(cluster.changes()::configuration).stream()
                .flatMap(now -> now.voterIds().stream())
                .map(NodeId::text);
    }
}

package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Configuration;
import io.quorate.api.EntryKind;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.api.StartException;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.data.Epoch;
import io.quorate.internal.data.Identity;
import io.quorate.internal.data.IdentityFormat;
import io.quorate.internal.data.InitialCluster;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.recovery.NodeDirectory;
import io.quorate.internal.recovery.SurvivingDirectory;
import io.quorate.internal.session.SessionBounds;
import io.quorate.internal.setup.ClientSettings;
import io.quorate.internal.setup.MemberSettings;
import io.quorate.internal.setup.ReplicaSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.spi.ConfigurationFormat;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Hello;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.Mark;
import io.quorate.system.sim.MakingStorage;
import io.quorate.system.sim.Protocols;
import io.quorate.testkit.disk.CrashImages;
import io.quorate.testkit.disk.SimulatedDisk;
import io.quorate.testkit.disk.SimulatedDisk.Op;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the choice of the directory from which a cluster goes on, and crashes during the recovery. */
class SurvivingDirectoryTest {
    private static final byte[] LEARNER = new byte[0];

    private final AtomicLong random = new AtomicLong(1);
    private final TreeMap<NodeId, SimulatedDisk> disks = new TreeMap<>();

    private static Configuration three(String protocol, int cluster) {
        return Configuration.genesis(
                protocol,
                Stream.of("n1", "n2", "n3")
                        .map(name -> new Member(NodeId.of(name), new UUID(cluster, name.hashCode()), name + ":1"))
                        .toList());
    }

    private LogStorage storage(SimulatedDisk disk) {
        return new MakingStorage().get().on(disk, random::incrementAndGet);
    }

    private SurvivingDirectory open(NodeId node, SimulatedDisk disk) {
        InitialCluster plan =
                new InitialCluster("c", "omnipaxos", new TreeMap<>(Map.of(node, "x:1")), Quorums.majority(1));
        ReplicaSettings settings = new ReplicaSettings(
                node,
                "x:1",
                plan,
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
        return SurvivingDirectory.open(new NodeDirectory(
                settings,
                new TreeMap<>(Map.of(
                        "omnipaxos", Protocols.OMNIPAXOS.factory(),
                        "raft", Protocols.RAFT.factory())),
                storage(disk),
                random::incrementAndGet));
    }

    /** Writes the directory of a member. The log has an entry for each round. */
    private void survives(String name, Epoch epoch, Configuration genesis, byte[] state, long... rounds)
            throws IOException {
        NodeId node = NodeId.of(name);
        EntryBlock.Builder entries = new EntryBlock.Builder();
        for (long round : rounds) {
            entries.add(EntryBlock.of(EntryKind.NOOP, round, new byte[0]));
        }
        Map<Cell, byte[]> cells = new EnumMap<>(Cell.class);
        cells.put(Cell.IDENTITY, IdentityFormat.encode(identity(node, genesis)));
        cells.put(Cell.EPOCH, IdentityFormat.encode(epoch));
        cells.put(Cell.PROTOCOL, state);
        disks.put(node, new SimulatedDisk());
        write(node, new LogWrite(0, Mark.NONE, 1, List.of(entries.build()), cells));
    }

    private static Identity identity(NodeId node, Configuration genesis) {
        UUID incarnation = genesis.member(node).orElseThrow().incarnation();
        return new Identity(
                "c", node, incarnation, new Hello.Start(1, 5, 0), "omnipaxos", Optional.of(genesis), Optional.empty());
    }

    private void survives(String name, String protocol, byte[] state, long... rounds) throws IOException {
        Configuration genesis = three(protocol, 7);
        survives(name, new Epoch(0, genesis), genesis, state, rounds);
    }

    /** Returns the state of an OmniPaxos node that has promised and accepted a ballot. */
    private static byte[] accepted(long ballot, long decided) {
        ByteBuffer state = ByteBuffer.allocate(9 + 2 * 13).put((byte) 1).putLong(decided);
        return state.putLong(ballot)
                .putInt(0)
                .put((byte) 0)
                .putLong(ballot)
                .putInt(0)
                .put((byte) 0)
                .array();
    }

    /** Returns the state of a Raft node without a vote. */
    private static byte[] decided(long term, long decided) {
        return ByteBuffer.allocate(18)
                .put((byte) 1)
                .putLong(term)
                .putLong(decided)
                .put((byte) 0)
                .array();
    }

    private String newest() throws IOException {
        List<SurvivingDirectory> found = disks.entrySet().stream()
                .map(disk -> open(disk.getKey(), disk.getValue()))
                .toList();
        try {
            return SurvivingDirectory.newest(found).node().text();
        } finally {
            for (SurvivingDirectory directory : found) {
                directory.close();
            }
        }
    }

    /** The longer log may have entries that a later leader has replaced. */
    @Test
    void theLaterBallotCountsMoreThanTheLength() throws IOException {
        survives("n1", "omnipaxos", accepted(4, 2), 1, 1, 4, 4, 4);
        survives("n2", "omnipaxos", accepted(5, 2), 1, 1, 1);
        assertThat(newest()).isEqualTo("n2");
    }

    @Test
    void theLongerLogOfABallotIsNewer() throws IOException {
        survives("n1", "omnipaxos", accepted(5, 2), 1, 1, 1, 5);
        survives("n2", "omnipaxos", accepted(5, 3), 1, 1, 1);
        assertThat(newest()).isEqualTo("n1");
    }

    /** A node may learn decided entries before it accepts the ballot that has decided them. */
    @Test
    void entriesThatAreKnownToBeDecidedAreKept() throws IOException {
        survives("n1", "omnipaxos", accepted(5, 2), 1, 1, 5, 5, 5);
        survives("n2", "omnipaxos", accepted(3, 4), 1, 1, 3, 3);
        assertThat(newest()).isEqualTo("n2");
    }

    @Test
    void aLearnerHasOnlyDecidedEntries() throws IOException {
        survives("n1", "omnipaxos", accepted(5, 2), 1, 1, 5, 5, 5);
        survives("n2", "omnipaxos", LEARNER, 1, 1, 3);
        assertThat(newest()).isEqualTo("n2");
        survives("n2", "omnipaxos", LEARNER, 1, 1, 5);
        assertThat(newest()).isEqualTo("n1");
    }

    @Test
    void underRaftTheLastTermCounts() throws IOException {
        survives("n1", "raft", decided(9, 1), 1, 1, 1, 1);
        survives("n2", "raft", decided(3, 1), 1, 3);
        assertThat(newest()).isEqualTo("n2");
    }

    @Test
    void aLaterEpochIsNewer() throws IOException {
        Configuration genesis = three("omnipaxos", 7);
        survives("n1", "omnipaxos", accepted(9, 2), 1, 1, 9, 9, 9);
        Epoch next = new Epoch(3, genesis.nextEpoch().at(3));
        survives("n2", next, genesis, accepted(1, 0), 1, 1, 8);
        assertThat(newest()).isEqualTo("n2");
    }

    private void write(NodeId node, LogWrite write) throws IOException {
        try (LogStorage storage = storage(disks.get(node))) {
            storage.recover();
            storage.write(write);
        }
    }

    @Test
    void anUndecidedChangeToOneMemberNeedsARecovery() throws IOException {
        NodeId node = NodeId.of("n1");
        survives("n1", "omnipaxos", accepted(1, 1), 1);
        Configuration alone = three("omnipaxos", 7).withVoters("n1").nextEpoch().at(2);
        EntryBlock stopSign = EntryBlock.of(EntryKind.STOP_SIGN, 1, ConfigurationFormat.encode(alone));
        write(node, new LogWrite(0, Mark.NONE, 2, List.of(stopSign), Map.of()));
        try (SurvivingDirectory directory = open(node, disks.get(node))) {
            assertThat(directory.isAlone()).isFalse();
        }
    }

    @Test
    void aRefusedOnlyMemberNeedsARecovery() throws IOException {
        NodeId node = NodeId.of("n1");
        Configuration alone = three("omnipaxos", 7).withVoters("n1");
        survives("n1", new Epoch(0, alone), alone, accepted(1, 1), 1);
        write(
                node,
                LogWrite.of(
                        Cell.IDENTITY,
                        IdentityFormat.encode(identity(node, alone).refused("outdated"))));
        try (SurvivingDirectory directory = open(node, disks.get(node))) {
            assertThat(directory.isAlone()).isFalse();
        }
    }

    @Test
    void aLaggingSurvivorNamesTheEntriesAndMembersOfWhichItHasHeard() throws IOException {
        NodeId node = NodeId.of("n1");
        Configuration genesis = three("omnipaxos", 7);
        Configuration later = genesis.withVoters("n1", "n2").nextEpoch().at(900);
        survives("n1", new Epoch(0, genesis).towards(new Epoch(900, later)), genesis, LEARNER, 1, 1);
        try (SurvivingDirectory directory = open(node, disks.get(node))) {
            assertThat(directory.last()).isEqualTo(2);
            assertThat(directory.heardDecided()).isEqualTo(900);
            assertThat(directory.members()).isEqualTo(later);
        }
    }

    @Test
    void directoriesOfDifferentClustersAreRefused() throws IOException {
        survives("n1", "omnipaxos", accepted(1, 1), 1);
        Configuration other = three("omnipaxos", 8);
        survives("n2", new Epoch(0, other), other, accepted(1, 1), 1);
        assertThatThrownBy(this::newest).isInstanceOf(StartException.class).hasMessageContaining("different clusters");
    }

    @Test
    void aCrashLeavesTheOldContentOrTheNewOne() throws Exception {
        NodeId node = NodeId.of("n1");
        survives("n1", "omnipaxos", accepted(1, 2), 1, 1, 1);
        SimulatedDisk disk = disks.get(node);
        UUID before = three("omnipaxos", 7).member(node).orElseThrow().incarnation();
        int filled = disk.journal().size();
        try (SurvivingDirectory directory = open(node, disk)) {
            directory.recover();
        }
        List<Op> journal = List.copyOf(disk.journal());
        int[] found = new int[2];
        CrashImages.forEach(Map.of(), journal, 1, (done, image) -> {
            if (done >= filled) {
                try (SurvivingDirectory directory = open(node, new SimulatedDisk(image))) {
                    int recovered = directory.isAlone() ? 1 : 0;
                    found[recovered]++;
                    assertThat(directory.last()).isEqualTo(3 + recovered);
                    assertThat(directory.members().members()).hasSize(3 - 2 * recovered);
                    assertThat(directory.members().contains(node, before))
                            .as("the directory counts as the same one")
                            .isEqualTo(recovered == 0);
                }
            }
        });
        assertThat(found[0]).isPositive();
        assertThat(found[1]).isPositive();
    }
}

package io.quorate.internal.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Configuration;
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
import io.quorate.internal.log.FakeStorage;
import io.quorate.internal.session.SessionBounds;
import io.quorate.internal.snapshot.LogSizeIndex;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.spi.LogWrite;
import io.quorate.spi.LogWrite.Cell;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RecoveredStateTest {
    private static final NodeId NODE = NodeId.of("n1");

    private FakeStorage storage = new FakeStorage();

    private RecoveredState start(String protocol) {
        InitialCluster plan =
                new InitialCluster("c", protocol, new TreeMap<>(Map.of(NODE, "n1:1")), Quorums.majority(1));
        ReplicaSettings settings = new ReplicaSettings(
                NODE,
                "n1:1",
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
        RecoveredState state =
                RecoveredState.admitted(settings, storage, () -> 3, LogSizeIndex.of(settings.snapshots()));
        state.writeStart(storage);
        return state;
    }

    /** Simulates two later epochs. Then the directory no longer remembers the protocol in the settings. */
    private void runsNow(String protocol) throws IOException {
        runsNow(new Epoch(0, configuration(protocol)));
    }

    private void runsNow(Epoch epoch) throws IOException {
        storage.write(LogWrite.of(Cell.EPOCH, IdentityFormat.encode(epoch)));
    }

    private static Configuration configuration(String protocol) {
        return Configuration.genesis(protocol, List.of(new Member(NODE, new UUID(3, 3), "n1:1")));
    }

    /** The operator updates the settings after a change, while this node still learns the entries before it. */
    @Test
    void settingsMayNameTheProtocolOfTheEpochThatIsLearned() throws IOException {
        start("omnipaxos");
        Epoch next = new Epoch(5, configuration("raft").nextEpoch());
        runsNow(new Epoch(0, configuration("omnipaxos")).towards(next));
        assertThat(start("raft").epoch().orElseThrow().goal()).contains(next);
    }

    /** This storage cannot show its identity before the recovery. */
    @Test
    void anUnreadableIdentityIsRefusedAndStays() throws IOException {
        byte[] old =
                HexFormat.of().parseHex("0100066f726465727300026e31fbbc8d2adb184947b5307820a558e3ca000000000000000100");
        storage.write(LogWrite.of(Cell.IDENTITY, old));
        assertThatThrownBy(() -> start("raft"))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("records that this release cannot read");
        assertThat(storage.recover().cell(Cell.IDENTITY)).contains(old);
    }

    @Test
    void settingsThatNobodyHasChangedAreNeverRefused() throws IOException {
        start("raft");
        runsNow("omnipaxos");
        start("raft");
        start("raft");
    }

    @Test
    void settingsThatNameAnotherProtocolThanBeforeAreRefused() throws IOException {
        start("omnipaxos");
        runsNow("omnipaxos");
        assertThatThrownBy(() -> start("raft"))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("Set protocol = omnipaxos");
        assertThat(start("omnipaxos").identity().start().number()).isEqualTo(2);
    }

    @Test
    void aRefusedDirectoryDoesNotStartAgain() throws IOException {
        Identity refused = start("raft").identity().refused("this directory is a copy");
        storage.write(LogWrite.of(Cell.IDENTITY, IdentityFormat.encode(refused)));
        assertThatThrownBy(() -> start("raft"))
                .isInstanceOf(StartException.class)
                .hasMessage("this directory is a copy");
    }

    @Test
    void aFileThatMayNotBeOpenedIsRefusedWithTheReason() {
        storage = new FakeStorage() {
            @Override
            public void write(LogWrite write) throws IOException {
                throw new AccessDeniedException("missing/LOCK");
            }
        };
        assertThatThrownBy(() -> start("raft"))
                .isInstanceOf(StartException.class)
                .hasMessageContainingAll("missing/LOCK: access is denied", "belongs to");
    }

    @Test
    void theNamesInADirectoryCannotForgeALine() throws IOException {
        start("raft");
        runsNow("x\nERROR forged");
        assertThatThrownBy(() -> start("omnipaxos"))
                .hasMessageContaining("x?ERROR forged")
                .hasMessageNotContaining("\n");
    }
}

package io.quorate.internal.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.Role;
import io.quorate.internal.peers.PeerReports;
import io.quorate.internal.wire.RuntimeMessage.DownloadProgress;
import io.quorate.internal.wire.RuntimeMessage.ProgressReport;
import io.quorate.spi.Hello;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class NodeDiagnosticsTest {
    private final PeerReports peerReports = new PeerReports();

    private static Hello hello(String name, String address) {
        Member member = AdministeredReplica.member(name);
        return new Hello(
                "orders", member.id(), member.incarnation(), new Hello.Start(1, 1, 1), address, List.of("raft"));
    }

    private void stands(String name, String address, long held) {
        peerReports.heard(hello(name, address), new ProgressReport(0, held, held, DownloadProgress.NOTHING));
    }

    private NodeView look(String address) {
        return look(address, AdministeredReplica.view().status());
    }

    private NodeView look(String address, ReplicaStatus status) {
        return new NodeDiagnostics(hello("n1", address), status, peerReports, false).look(List.of(), "");
    }

    private static ReplicaStatus status(String leader, Health.State state, Member... waiting) {
        return new ReplicaStatus(
                NodeId.of("n1"),
                Role.FOLLOWER,
                Optional.of(leader).filter(name -> !name.isEmpty()).map(NodeId::of),
                Optional.of(AdministeredReplica.configuration()),
                List.of(waiting),
                0,
                0,
                0,
                0,
                0,
                1,
                new Health(state, "a reason"));
    }

    @Test
    void whoIsHeardIsTold() {
        stands("n2", "n2:7400", 9);
        NodeView view = look("n1:7400");
        assertThat(view.others())
                .containsExactly(
                        new NodeView.Other(NodeId.of("n2"), true, 9),
                        new NodeView.Other(NodeId.of("n3"), false, 0),
                        new NodeView.Other(NodeId.of("n4"), false, 0));
        assertThat(view.notes()).isEmpty();
    }

    @Test
    void anOutdatedListOfMembersIsCalledOutdated() {
        String other = "ask another node: quorate admin --connect n2:7400 members";
        assertThat(look("n1:7400", status("n2", Health.State.REMOVED)).notes())
                .singleElement()
                .asString()
                .startsWith("n1 is no longer a member")
                .contains("configuration 17")
                .endsWith(other);
        assertThat(look("n1:7400", status("", Health.State.NO_QUORUM)).notes())
                .singleElement()
                .asString()
                .startsWith("n1 knows no leader")
                .endsWith(other);
    }

    @Test
    void anAddressThatNobodyElseKnowsIsTold() {
        stands("n2", "moved:1", 9);
        assertThat(look("here:1").notes())
                .hasSize(2)
                .anyMatch(note -> note.contains("n1 says that it listens at here:1, but the others dial it at n1:7400"))
                .anyMatch(note -> note.endsWith("quorate admin --connect n2:7400 update-address n1 here:1"))
                .anyMatch(note -> note.endsWith("quorate admin --connect here:1 update-address n2 moved:1"));
    }

    @Test
    void onlyANewDirectoryIsAdvisedToReplaceItsNamesake() {
        Hello other = new Hello(
                "orders", NodeId.of("n2"), new UUID(7, 7), new Hello.Start(1, 1, 1), "old:1", List.of("raft"));
        ReplicaStatus status =
                status("n2", Health.State.SERVING, new Member(other.node(), other.incarnation(), other.address()));
        peerReports.waiting().heard(other, true);
        assertThat(look("n1:7400", status).notes()).singleElement().asString().endsWith("reconfigure --replace n2");
        peerReports.waiting().heard(other, false);
        assertThat(look("n1:7400", status).notes())
                .containsExactly("a removed process named n2 still runs at old:1: stop it");
    }
}

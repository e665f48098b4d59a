package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.Role;
import io.quorate.internal.admin.NodeReport;
import io.quorate.internal.admin.NodeView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StatusNotesTest {
    private static NodeReport report(String... notes) {
        NodeId n1 = NodeId.of("n1");
        ReplicaStatus status = new ReplicaStatus(
                n1, Role.LEADER, Optional.of(n1), Optional.empty(), List.of(), 0, 0, 0, 0, 0, 1, Health.SERVING);
        return new NodeReport(
                new NodeView("orders", "n1:1", status, List.of(), List.of(), "", List.of(notes), Optional.empty()),
                List.of());
    }

    @Test
    void theAutopilotHasALineOfItsOwnAndIsNoProblem() {
        NodeReport report = report("renew it", "autopilot: nothing to do");
        assertThat(NodeText.status(report)).endsWith("\nautopilot: nothing to do\nnote: renew it\n");
        assertThat(NodeValues.status(report).get("autopilot")).isEqualTo("nothing to do");
        assertThat(NodeValues.status(report).get("notes")).isEqualTo(List.of("renew it"));
    }

    @Test
    void zonesHaveALineOfTheirOwnAndAreNoProblem() {
        NodeReport report =
                report("autopilot: nothing to do", "autopilot: zone of n1: east", "autopilot: zone of n2: a: b");
        assertThat(NodeText.status(report)).endsWith("\nzones: n1 in east, n2 in a: b\nautopilot: nothing to do\n");
        assertThat(NodeValues.status(report).get("zones")).isEqualTo(Map.of("n1", "east", "n2", "a: b"));
        assertThat(NodeValues.status(report).get("autopilot")).isEqualTo("nothing to do");
        assertThat(NodeValues.status(report).get("notes")).isEqualTo(List.of());
    }

    @Test
    void aVersionThatIsNotInForceNamesTheOneThatIs() {
        assertThat(statusWithVersion(3)).contains("application version 3 (1 is in force)\n");
        assertThat(statusWithVersion(1)).contains("application version 1\n");
    }

    private static String statusWithVersion(int version) {
        var running = new NodeReport.Running(NodeId.of("n1"), Optional.of("0.4.0"), Optional.of(version));
        return NodeText.status(new NodeReport(report().view(), List.of(running)));
    }

    @Test
    void aNodeWithoutTheAutopilotDoesNotMentionIt() {
        assertThat(NodeText.status(report("renew it"))).doesNotContain("autopilot");
        assertThat(NodeValues.status(report("renew it"))).doesNotContainKey("autopilot");
    }
}

package io.quorate.cli;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.internal.admin.NodeReport;
import io.quorate.internal.admin.NodeView;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes a node and its cluster for programs, as maps that become JSON. */
final class NodeValues {
    private NodeValues() {}

    static Map<String, ?> status(NodeReport report) {
        NodeView view = report.view();
        ReplicaStatus status = view.status();
        Map<String, Object> values = members(view);
        values.put("cluster", view.cluster());
        values.put("node", status.node().text());
        values.put("address", view.address());
        values.put("role", Answer.word(status.role()));
        values.put("leader", status.leader().map(NodeId::text).orElse(null));
        values.put("last", status.last());
        values.put("decided", status.decided());
        values.put("applied", status.applied());
        values.put("base", status.base());
        values.put("snapshot", status.snapshot());
        values.put("application-version", status.version());
        values.put("health", Answer.word(status.health().state()));
        values.put("health-detail", status.health().detail());
        values.put(
                "certified-until", view.certifiedUntil().map(Instant::toString).orElse(null));
        values.put("change", view.change());
        values.put("releases", report.all().stream().map(NodeValues::of).toList());
        return values;
    }

    private static Map<String, ?> of(NodeReport.Running running) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("node", running.node().text());
        values.put("release", running.release().orElse(null));
        values.put("application-version", running.applicationVersion().orElse(null));
        return values;
    }

    static Map<String, Object> members(NodeView view) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put(
                "configuration",
                view.status().configuration().map(NodeValues::of).orElse(null));
        values.put(
                "heard",
                view.others().stream()
                        .filter(NodeView.Other::heard)
                        .map(other -> Map.of("node", other.node().text(), "held", other.held()))
                        .toList());
        values.put(
                "first-members",
                view.firstMembers().stream()
                        .map(first ->
                                Map.of("node", first.node().text(), "address", first.address(), "heard", first.heard()))
                        .toList());
        values.put("waiting", of(view.status().waiting()));
        StatusNotes notes = StatusNotes.of(view);
        values.put("notes", notes.problems());
        notes.autopilot().ifPresent(next -> values.put("autopilot", next));
        if (!notes.zones().isEmpty()) {
            values.put("zones", notes.zones());
        }
        return values;
    }

    static Map<String, ?> of(Configuration configuration) {
        return Map.of(
                "id", configuration.id(),
                "epoch", configuration.epoch(),
                "protocol", configuration.protocol(),
                "voters", of(configuration.voters()),
                "leaving", of(configuration.leaving()),
                "learners", of(configuration.learners()),
                "quorums",
                        Map.of(
                                "prepare", configuration.quorums().prepare(),
                                "accept", configuration.quorums().accept()),
                "metadata", configuration.metadata());
    }

    private static List<?> of(List<Member> members) {
        return members.stream()
                .map(member -> Map.of(
                        "node", member.id().text(),
                        "incarnation", member.incarnation().toString(),
                        "address", member.address()))
                .toList();
    }
}

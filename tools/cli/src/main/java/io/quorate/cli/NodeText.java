package io.quorate.cli;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.internal.admin.NodeReport;
import io.quorate.internal.admin.NodeView;
import java.util.stream.Collectors;

/** Describes a node and its cluster for people. */
final class NodeText {
    private NodeText() {}

    static String status(NodeReport report) {
        NodeView view = report.view();
        ReplicaStatus status = view.status();
        return status.node() + " of cluster " + view.cluster() + ", listens at " + view.address() + "\n"
                + line(
                        "role",
                        Answer.word(status.role()) + ", leader "
                                + status.leader().map(NodeId::text).orElse("not known"))
                + line(
                        "runs",
                        status.configuration()
                                .map(now -> now.protocol() + ", epoch " + now.epoch() + ", configuration " + now.id())
                                .orElse("nothing yet"))
                + line(
                        "log",
                        "decided " + status.decided() + ", applied " + status.applied() + ", last " + status.last()
                                + ", starts after " + status.base() + ", snapshot " + status.snapshot())
                + line("health", health(status.health()))
                + view.certifiedUntil()
                        .map(until -> line("tls", "certificate valid until " + until))
                        .orElse("")
                + line("change", view.change().isEmpty() ? "none under way" : view.change())
                + line("release", releases(report))
                + "\n"
                + members(view);
    }

    private static String releases(NodeReport report) {
        return report.all().stream()
                .map(one -> one.node() + ": " + release(one, report.view().status()))
                .collect(Collectors.joining("\n" + " ".repeat(10)));
    }

    private static String release(NodeReport.Running running, ReplicaStatus status) {
        return running.release().map(release -> "Quorate " + release).orElse("not known")
                + running.applicationVersion()
                        .map(version -> ", application version " + version + unlessInForce(version, status))
                        .orElse("");
    }

    /** A node that does not serve may not know the version in force. */
    private static String unlessInForce(int version, ReplicaStatus status) {
        return status.canServe() && version != status.version() ? " (" + status.version() + " is in force)" : "";
    }

    private static String line(String title, String text) {
        return "  " + title + " ".repeat(8 - title.length()) + text + "\n";
    }

    private static String health(Health health) {
        String word = Answer.word(health.state());
        return health.detail().isEmpty() ? word + ", all is well" : word + ": " + health.detail();
    }

    static String members(NodeView view) {
        TextTable table = new TextTable("member", "part", "address", "heard");
        view.status()
                .configuration()
                .ifPresent(now -> now.members()
                        .forEach(member -> table.row(
                                member.id().text(), part(now, member), member.address(), heard(view, member))));
        for (NodeView.FirstMember first : view.firstMembers()) {
            String present = first.node().equals(view.status().node()) ? "itself" : "yes";
            table.row(first.node().text(), "first member", first.address(), first.heard() ? present : "missing");
        }
        view.status().waiting().forEach(node -> table.row(node.id().text(), "waits to join", node.address(), "yes"));
        StatusNotes notes = StatusNotes.of(view);
        String zones = notes.zones().entrySet().stream()
                .map(zone -> zone.getKey() + " in " + zone.getValue())
                .collect(Collectors.joining(", "));
        return table
                + (zones.isEmpty() ? "" : "zones: " + zones + "\n")
                + notes.autopilot()
                        .map(next -> StatusNotes.AUTOPILOT + next + "\n")
                        .orElse("")
                + notes.problems().stream().map(note -> "note: " + note + "\n").collect(Collectors.joining());
    }

    private static String part(Configuration configuration, Member member) {
        boolean isNew = configuration.isJoint()
                && configuration.leaving().stream().noneMatch(one -> one.id().equals(member.id()));
        if (configuration.voterIds().contains(member.id())) {
            return isNew ? "voter (joining)" : "voter";
        }
        return configuration.isVoter(member.id()) ? "voter (leaving)" : "learner";
    }

    private static String heard(NodeView view, Member member) {
        if (member.id().equals(view.status().node())) {
            return "itself";
        }
        return view.others().stream()
                .filter(other -> other.node().equals(member.id()) && other.heard())
                .findFirst()
                .map(other -> "yes, has " + other.held())
                .orElse("no");
    }
}

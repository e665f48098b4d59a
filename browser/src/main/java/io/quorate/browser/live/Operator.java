package io.quorate.browser.live;

import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.browser.nodes.Nodes;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Changes the members or the protocol of one cluster through its leader. Makes one change at a time. */
final class Operator {
    /** The time after which the operator gives up a change. */
    private static final long PATIENCE_MILLIS = 15_000;
    /** The time for which a removed node stays on the page. */
    private static final long REMOVED_MILLIS = 3_000;

    private final Nodes nodes;
    private final Reports reports;
    private final Consumer<String> events;
    /** The nodes that are or were voters, with the last time at which they were members. */
    private final Map<String, Double> lastAsMember = new TreeMap<>();

    private int highestName;
    /** The change that waits for a leader or for its result. */
    private Optional<Task> task = Optional.empty();

    private Optional<ChangePhases> latest = Optional.empty();

    private static final class Task {
        final double since;
        /** Returns the next configuration; empty while the leader does not know the new node. */
        final Function<ReplicaStatus, Optional<Configuration>> next;

        Optional<Change> change = Optional.empty();

        Task(double since, Function<ReplicaStatus, Optional<Configuration>> next) {
            this.since = since;
            this.next = next;
        }
    }

    Operator(Nodes nodes, Consumer<String> events) {
        this.nodes = nodes;
        this.reports = new Reports(nodes);
        this.events = events;
        this.highestName = nodes.names().size();
        nodes.names().forEach(name -> lastAsMember.put(name, nodes.millis()));
    }

    void switchProtocol() {
        if (isFree()) {
            begin(leader -> leader.configuration()
                    .map(now -> now.withProtocol(now.protocol().equals("raft") ? "omnipaxos" : "raft")));
        }
    }

    /** Starts a new node, unless one is left from a failed change. It takes the place of a voter. */
    void replaceVoter() {
        if (isFree()) {
            if (lastAsMember.containsKey("n" + highestName)) {
                nodes.add("n" + ++highestName);
            }
            NodeId added = NodeId.of("n" + highestName);
            begin(leader -> leader.configuration()
                    .filter(now -> now.member(added).isPresent()
                            || leader.waiting().stream()
                                    .anyMatch(one -> one.id().equals(added)))
                    .map(now -> withVoter(now, added, leader.node())));
        }
    }

    /** Replaces a voter that is down. If all run, replaces the first follower. */
    private Configuration withVoter(Configuration now, NodeId added, NodeId leader) {
        NodeId leaving = now.voterIds().stream()
                .filter(id -> !id.equals(leader))
                .min(Comparator.comparing(
                        id -> reports.all().anyMatch(running -> running.node().equals(id))))
                .orElseThrow();
        events.accept(added + " is to replace " + leaving);
        return now.withVoters(now.voterIds().stream()
                .map(id -> id.equals(leaving) ? added : id)
                .map(NodeId::text)
                .distinct()
                .toArray(String[]::new));
    }

    private boolean isFree() {
        task.ifPresent(busy -> events.accept("another change is under way; try again when it has ended"));
        return task.isEmpty();
    }

    private void begin(Function<ReplicaStatus, Optional<Configuration>> next) {
        task = Optional.of(new Task(nodes.millis(), next));
        latest = Optional.of(new ChangePhases(nodes::millis));
    }

    /** Continues the change, and stops nodes that are no longer members. */
    void step() {
        task.ifPresent(this::pursue);
        reports.configuration()
                .ifPresent(now -> nodes.names().stream()
                        .filter(name -> now.isVoter(NodeId.of(name)))
                        .forEach(name -> lastAsMember.put(name, nodes.millis())));
        reports.configuration()
                .filter(this::isInForceEverywhere)
                .ifPresent(now -> nodes.names().stream()
                        .filter(name ->
                                nodes.millis() - lastAsMember.getOrDefault(name, nodes.millis()) > REMOVED_MILLIS)
                        .filter(name -> !now.isVoter(NodeId.of(name)))
                        .forEach(nodes::remove));
    }

    /** True if all voters serve clients with a configuration. Then they no longer need a removed node. */
    private boolean isInForceEverywhere(Configuration now) {
        return now.voters().size()
                == reports.all()
                        .filter(status -> now.isVoter(status.node())
                                && status.canServe()
                                && status.configuration().equals(Optional.of(now)))
                        .count();
    }

    private void pursue(Task open) {
        Optional<Change.Result> result =
                open.change.map(asked -> asked.result().toCompletableFuture().getNow(null));
        if (result.isPresent()) {
            end(inWords(result.get()));
        } else if (nodes.millis() - open.since > PATIENCE_MILLIS) {
            open.change.ifPresent(Change::cancel);
            end("the change has no result after " + PATIENCE_MILLIS / 1000 + " s; heal the cluster and try again");
        } else if (open.change.isEmpty()) {
            open.change = reports.leader()
                    .flatMap(nodes::replica)
                    .flatMap(leader -> open.next.apply(leader.status()).map(leader::reconfigure));
            open.change.ifPresent(asked -> asked.onProgress(latest.orElseThrow()::reached));
        }
    }

    private void end(String outcome) {
        events.accept(outcome);
        latest.ifPresent(ChangePhases::end);
        task = Optional.empty();
    }

    private static String inWords(Change.Result result) {
        if (result instanceof Change.Result.Done done) {
            return "the change is done: " + Side.title(done.configuration().protocol()) + " on "
                    + done.configuration().voterIds().stream().map(NodeId::text).collect(Collectors.joining(", "));
        }
        return result instanceof Change.Result.Refused refused
                ? "the change is refused: " + refused.reason()
                : "the result of the change is unknown: " + ((Change.Result.Unknown) result).reason();
    }

    List<View.Phase> phases() {
        return latest.map(ChangePhases::view).orElse(List.of());
    }
}

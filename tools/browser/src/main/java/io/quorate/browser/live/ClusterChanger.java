package io.quorate.browser.live;

import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.browser.nodes.Counter;
import io.quorate.browser.nodes.Nodes;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Changes the members or the protocol of one cluster through its leader. Makes one change at a time. */
final class ClusterChanger {
    /** The time after which a change is given up. */
    private static final long TIMEOUT_MILLIS = 15_000;
    /** The time for which a removed node stays on the page. */
    private static final long REMOVED_MILLIS = 3_000;

    private final Nodes nodes;
    private final InjectedFaults faults;
    private final ReplicaStatuses statuses;
    private final Consumer<String> events;
    private final Consumer<String> refusals;
    /** The nodes that are or were voters, with the last time at which they were voters. */
    private final Map<String, Double> lastAsVoter = new TreeMap<>();

    private int highestNumber;
    /** The latest change. It stays after its end, because the page shows its phases. */
    private Optional<Task> latest = Optional.empty();

    /** Derives the wanted configuration from the status of the leader. */
    private interface Goal {
        /** Returns empty if it is too early to ask this leader. */
        Optional<Configuration> from(ReplicaStatus leader);
    }

    private record Request(Replica<Counter> leader, Change change) {}

    ClusterChanger(Nodes nodes, InjectedFaults faults, Consumer<String> events, Consumer<String> refusals) {
        this.nodes = nodes;
        this.faults = faults;
        this.statuses = new ReplicaStatuses(nodes);
        this.events = events;
        this.refusals = refusals;
        this.highestNumber = nodes.names().size();
        nodes.names().forEach(name -> lastAsVoter.put(name, nodes.millis()));
    }

    void switchTo(String protocol) {
        latest = Optional.of(new Task(leader -> leader.configuration().map(now -> now.withProtocol(protocol))));
    }

    void replaceVoter() {
        NodeId spare = spareNode();
        latest = Optional.of(new Task(leader -> leader.configuration()
                .filter(now -> now.member(spare).isPresent()
                        || leader.waiting().stream().anyMatch(one -> one.id().equals(spare)))
                .map(now -> withVoter(now, spare, leader.node()))));
    }

    /** Starts a new node, unless one is left from a failed change. */
    private NodeId spareNode() {
        if (lastAsVoter.containsKey("n" + highestNumber)) {
            highestNumber++;
            nodes.add("n" + highestNumber);
        }
        return NodeId.of("n" + highestNumber);
    }

    /** Replaces a voter that is down or paused. If there is none, replaces the oldest follower. */
    private Configuration withVoter(Configuration now, NodeId spare, NodeId leader) {
        if (now.voterIds().contains(spare)) {
            return now; // An earlier change with an unknown result has succeeded meanwhile.
        }
        NodeId leaving = now.voterIds().stream()
                .filter(id -> !id.equals(leader))
                .min(Comparator.comparing((NodeId id) -> faults.isActive(id.text()))
                        .thenComparingInt(id -> Integer.parseInt(id.text().substring(1))))
                .orElseThrow();
        events.accept(spare + " is to replace " + leaving);
        return now.withVoters(now.voterIds().stream()
                .map(id -> id.equals(leaving) ? spare : id)
                .map(NodeId::text)
                .toArray(String[]::new));
    }

    /** True while a change is under way. No other change may begin then. */
    boolean isBusy() {
        return latest.filter(task -> !task.ended).isPresent();
    }

    /** Continues the change. */
    void step() {
        if (isBusy()) {
            latest.orElseThrow().step();
        }
    }

    /** Stops nodes that are no longer voters. */
    void removeFormerVoters() {
        statuses.configuration().ifPresent(this::removeFormerVoters);
    }

    private void removeFormerVoters(Configuration now) {
        for (String name : nodes.names()) {
            if (now.isVoter(NodeId.of(name))) {
                lastAsVoter.put(name, nodes.millis());
            } else if (lastAsVoter.containsKey(name)
                    && nodes.millis() - lastAsVoter.get(name) > REMOVED_MILLIS
                    && isInForceEverywhere(now)) {
                nodes.remove(name);
            }
        }
    }

    /** True if all voters serve clients with a configuration. Then they no longer need a removed node. */
    private boolean isInForceEverywhere(Configuration now) {
        return now.voters().size()
                == statuses.all()
                        .filter(status -> now.isVoter(status.node())
                                && status.canServe()
                                && status.configuration().equals(Optional.of(now)))
                        .count();
    }

    private static String inWords(Change.Result result) {
        if (result instanceof Change.Result.Done done) {
            return "the change is done: "
                    + Vocabulary.of(done.configuration().protocol()).title() + " on "
                    + done.configuration().voterIds().stream().map(NodeId::text).collect(Collectors.joining(", "));
        }
        return result instanceof Change.Result.Refused refused
                ? "the change is refused: " + refused.reason()
                : "the result of the change is unknown: " + ((Change.Result.Unknown) result).reason();
    }

    List<View.Phase> phases() {
        return latest.map(task -> task.phases.view()).orElse(List.of());
    }

    /** One change. It waits for a leader, asks that leader once, and waits for the result. */
    private final class Task {
        private final Goal goal;
        private final double since = nodes.millis();
        private final ChangePhases phases = new ChangePhases(nodes::millis);
        private Optional<Request> request = Optional.empty();
        private boolean ended;

        Task(Goal goal) {
            this.goal = goal;
        }

        void step() {
            request.ifPresentOrElse(
                    this::checkResult,
                    () -> statuses.leader()
                            .filter(faults::isActive)
                            .flatMap(nodes::replica)
                            .ifPresent(this::ask));
            if (!ended && nodes.millis() - since > TIMEOUT_MILLIS) {
                request.ifPresent(open -> open.change.cancel());
                end(
                        refusals,
                        "the change has no result after " + TIMEOUT_MILLIS / 1000
                                + " s; heal the cluster and try again");
            }
        }

        private void ask(Replica<Counter> leader) {
            request = goal.from(leader.status()).map(wanted -> new Request(leader, leader.reconfigure(wanted)));
            request.ifPresent(open -> open.change.onProgress(phases::reached));
        }

        private void checkResult(Request open) {
            CompletableFuture<Change.Result> result = open.change.result().toCompletableFuture();
            if (result.isDone()) {
                end(result.join() instanceof Change.Result.Done ? events : refusals, inWords(result.join()));
            } else if (statuses.replicas().noneMatch(open.leader::equals)) {
                end(
                        refusals,
                        "the result of the change is unknown: "
                                + open.leader.status().node() + " was killed; the next leader may complete the change");
            }
        }

        private void end(Consumer<String> report, String outcome) {
            report.accept(outcome);
            phases.end();
            ended = true;
        }
    }
}

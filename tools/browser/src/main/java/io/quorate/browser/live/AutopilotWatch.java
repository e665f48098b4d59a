package io.quorate.browser.live;

import io.quorate.api.Configuration;
import io.quorate.api.Metric;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.Role;
import io.quorate.browser.nodes.Counter;
import io.quorate.browser.nodes.Nodes;
import io.quorate.internal.replica.LocalReplica;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Starts the standbys of a cluster with the autopilot, and reads what its nodes report. Makes no change itself. */
final class AutopilotWatch {
    /** A standby can get a vote ten seconds after it has caught up. */
    private static final long STANDBY_MILLIS = 13_000;

    private static final View.Autopilot NO_SERVICE =
            new View.Autopilot(0, "autopilot: waits until a majority of the voters has a leader");

    private final Nodes nodes;
    private final InjectedFaults faults;
    private final ReplicaStatuses statuses;
    private final Consumer<String> events;
    private double standbysReadyAt;
    private List<String> voters;
    private View.Autopilot view = NO_SERVICE;
    private Optional<Question> open = Optional.empty();

    private record Question(Replica<Counter> asked, CompletableFuture<Optional<String>> answer) {}

    AutopilotWatch(Nodes nodes, InjectedFaults faults, Consumer<String> events) {
        this.nodes = nodes;
        this.faults = faults;
        this.statuses = new ReplicaStatuses(nodes);
        this.events = events;
        this.voters = nodes.names();
    }

    /** Starts further nodes, until there are so many. */
    void startStandbys(int all) {
        for (int number = voters.size() + 1; number <= all; number++) {
            nodes.add("n" + number);
        }
        standbysReadyAt = nodes.millis() + STANDBY_MILLIS;
    }

    /** If a protocol admits no standby, the run begins all the same, and the autopilot gives the reason. */
    void awaitStandbys() {
        while (nodes.millis() < standbysReadyAt) {
            nodes.waitFor(Run.STEP_MILLIS);
        }
        witness().ifPresent(this::read);
        nodes.waitFor(Run.STEP_MILLIS);
        step();
    }

    void step() {
        statuses.configuration().filter(now -> !now.isJoint()).ifPresent(this::noteVoters);
        witness().ifPresentOrElse(this::read, () -> {
            view = NO_SERVICE;
            open = Optional.empty();
        });
    }

    private void noteVoters(Configuration now) {
        List<String> next = now.voterIds().stream().map(NodeId::text).toList();
        if (!voters.containsAll(next)) {
            events.accept(only(next, voters) + " takes over the vote of " + only(voters, next));
        }
        voters = next;
    }

    private static String only(List<String> in, List<String> notIn) {
        return String.join(
                ", ", in.stream().filter(name -> !notIn.contains(name)).toList());
    }

    /** Returns a node that serves clients. The leader is best, because its autopilot takes the steps. */
    private Optional<Replica<Counter>> witness() {
        return statuses.replicas()
                .filter(replica -> faults.isActive(replica.status().node().text())
                        && replica.status().canServe())
                .max(Comparator.comparing(replica -> replica.status().role() == Role.LEADER));
    }

    /** Takes the last answer, and asks again. Never waits, because the visitor can pause or kill the node. */
    private void read(Replica<Counter> witness) {
        open = open.filter(question -> question.asked.equals(witness));
        open.flatMap(question -> question.answer.getNow(Optional.empty()))
                .ifPresent(outlook ->
                        view = new View.Autopilot((int) witness.metrics().value(Metric.FAILURE_TOLERANCE), outlook));
        if (open.filter(question -> !question.answer.isDone()).isEmpty()) {
            open = Optional.of(new Question(witness, ((LocalReplica<Counter>) witness).outlook()));
        }
    }

    View.Autopilot view() {
        return view;
    }
}

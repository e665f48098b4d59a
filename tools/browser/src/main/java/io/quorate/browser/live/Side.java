package io.quorate.browser.live;

import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.browser.live.View.Event.Kind;
import io.quorate.browser.nodes.Nodes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** One of the clusters, with its clients, its faults and its events. */
final class Side {
    private static final int EVENTS = 100;
    private static final long START_MILLIS = 60_000;
    /** The first election can still replace a leader that already serves clients. It is over after this time. */
    private static final long SETTLE_MILLIS = 1_000;
    /** All clusters begin with this leader, so that an action means the same for each. */
    private static final NodeId FIRST_LEADER = NodeId.of("n1");

    final Nodes nodes;
    final Clients clients;
    /** Empty if only the visitor changes the members. */
    final Optional<AutopilotWatch> autopilot;

    private final ReplicaStatuses statuses;
    private final InjectedFaults faults;
    private final ClusterChanger changer;
    private final Deque<View.Event> events = new ArrayDeque<>();
    /** The role of each node at the end of the last step. */
    private final Map<String, String> roles = new TreeMap<>();

    private final Protocols shown;
    private final String firstProtocol;
    /** The reason why the protocol has not given the leadership to the first leader. */
    private Optional<String> transferRefusal = Optional.empty();

    /** The target of the latest switch, even of a failed one. So the next switch gives each cluster a different protocol. */
    private String wantedProtocol;

    private String protocol;
    private long epoch;
    private long millis;

    Side(String protocol, Protocols shown, Nodes nodes, boolean hasAutopilot) {
        this.shown = shown;
        this.firstProtocol = protocol;
        this.wantedProtocol = protocol;
        this.protocol = protocol;
        this.nodes = nodes;
        clients = new Clients(nodes);
        statuses = new ReplicaStatuses(nodes);
        faults = new InjectedFaults(nodes);
        changer = new ClusterChanger(nodes, faults, this::note, text -> note(text, Kind.REFUSAL));
        autopilot = hasAutopilot ? Optional.of(new AutopilotWatch(nodes, faults, this::note)) : Optional.empty();
    }

    private static String title(String protocol) {
        return Vocabulary.of(protocol).title();
    }

    /** Returns the name of this cluster: its protocol, and after a switch also the first one. */
    String name() {
        return title(protocol) + (protocol.equals(firstProtocol) ? "" : " (was " + title(firstProtocol) + ")");
    }

    /** Waits until all nodes have served clients under the first leader for a while. */
    void awaitStart() {
        double deadline = nodes.millis() + START_MILLIS;
        do {
            awaitFirstLeader(deadline);
            nodes.waitFor(SETTLE_MILLIS);
        } while (!followsFirstLeader());
        transferRefusal.ifPresent(reason -> note(FIRST_LEADER + " cannot be made the leader: " + reason));
    }

    /** Any leader will do if the protocol refuses to transfer the leadership. */
    private boolean followsFirstLeader() {
        Optional<NodeId> wanted = transferRefusal.isEmpty()
                ? Optional.of(FIRST_LEADER)
                : statuses.leader().map(NodeId::of);
        return statuses.all().allMatch(one -> one.canServe() && one.leader().equals(wanted));
    }

    private void awaitFirstLeader(double deadline) {
        CompletableFuture<Change.Result> transfer = CompletableFuture.completedFuture(null);
        while (!followsFirstLeader()) {
            if (nodes.millis() > deadline) {
                throw new IllegalStateException(
                        title(protocol) + " has not started within " + START_MILLIS / 1000 + " s: " + nodeViews());
            }
            if (transfer.getNow(null) instanceof Change.Result.Refused refused && !refused.retry()) {
                transferRefusal = Optional.of(refused.reason());
            } else if (transfer.isDone() && statuses.all().allMatch(ReplicaStatus::canServe)) {
                transfer = nodes.replica(FIRST_LEADER.text())
                        .orElseThrow()
                        .transferLeadership(FIRST_LEADER)
                        .result()
                        .toCompletableFuture();
            }
            nodes.waitFor(Run.STEP_MILLIS);
        }
    }

    boolean isChanging() {
        return changer.isBusy();
    }

    void refuse(Action action, String reason) {
        note(action.inWords(), Kind.ACTION);
        nothingHappens(reason);
    }

    private void nothingHappens(String reason) {
        note("nothing happens: " + reason, Kind.REFUSAL);
    }

    void perform(Action action) {
        if (!nodes.names().containsAll(action.nodes())) {
            refuse(action, "this cluster has the nodes " + String.join(", ", nodes.names()));
            return;
        }
        note(action.inWords(), Kind.ACTION);
        switch (action.kind()) {
            case REPLACE -> replaceVoter();
            case SWITCH -> switchProtocol();
            case KILL_LEADER ->
                statuses.leader()
                        .ifPresentOrElse(
                                leader -> faults.perform(new Action(Action.Kind.KILL, List.of(leader))),
                                () -> nothingHappens("no node leads"));
            default -> faults.perform(action);
        }
        if (action.isChange()
                && isChanging()
                && statuses.leader().filter(faults::isActive).isEmpty()) {
            note("the change waits for a leader");
        }
    }

    private void replaceVoter() {
        if (autopilot.isPresent()) {
            nothingHappens("the autopilot chooses the voters; kill one, and a standby replaces it");
        } else {
            changer.replaceVoter();
        }
    }

    private void switchProtocol() {
        if (shown.names().size() == 1) {
            nothingHappens("there is no other protocol; start with a second --protocol");
        } else {
            wantedProtocol = shown.after(wantedProtocol);
            changer.switchTo(wantedProtocol);
        }
    }

    void step() {
        boolean wasAvailable = clients.service().available();
        changer.step();
        if (autopilot.isEmpty()) { // Otherwise, a former voter returns as a standby.
            changer.removeFormerVoters();
        }
        nodes.advance(Run.STEP_MILLIS);
        millis += Run.STEP_MILLIS;
        clients.collect(millis);
        clients.send();
        nodeViews().forEach(this::noteRole);
        if (clients.service().available() != wasAvailable) {
            note(wasAvailable ? "clients get no answers" : "clients get answers again");
        }
        statuses.configuration().filter(now -> now.epoch() > epoch).ifPresent(this::noteEpoch);
        autopilot.ifPresent(AutopilotWatch::step);
    }

    private void noteEpoch(Configuration now) {
        epoch = now.epoch();
        protocol = now.protocol();
        note("epoch " + epoch + " begins, with " + title(protocol));
    }

    private void noteRole(View.Node node) {
        String before = Objects.requireNonNullElse(roles.put(node.name(), node.role()), "follower");
        if (!before.equals(node.role())) {
            String news = switch (node.role()) {
                case "leader" -> "leads with " + node.round();
                case "candidate" -> "tries to become the leader";
                case "follower" -> before.equals("leader") ? "no longer leads" : "is a follower";
                case "learner" -> "fetches the log";
                case "standby" -> "is a standby";
                case "waiting" -> "waits to take part";
                default -> "is " + node.role();
            };
            note(node.name() + " " + news);
        }
    }

    private void note(String text) {
        note(text, Kind.OBSERVATION);
    }

    private void note(String text, Kind kind) {
        events.addFirst(new View.Event(events.isEmpty() ? 1 : events.getFirst().number() + 1, millis, text, kind));
        if (events.size() > EVENTS) {
            events.removeLast();
        }
    }

    private List<View.Node> nodeViews() {
        return nodes.names().stream()
                .map(name -> statuses.view(name, faults.isPaused(name)))
                .map(node -> autopilot.isPresent() ? node.withLearnerAsStandby() : node)
                .toList();
    }

    View.Cluster view() {
        return new View.Cluster(
                name(),
                nodeViews(),
                faults.cut(),
                clients.service(),
                changer.phases(),
                List.copyOf(events),
                autopilot.map(AutopilotWatch::view).stream().toList());
    }
}

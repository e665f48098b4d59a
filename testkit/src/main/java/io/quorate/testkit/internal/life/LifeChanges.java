package io.quorate.testkit.internal.life;

import io.quorate.api.Change;
import io.quorate.api.Change.Progress.Step;
import io.quorate.api.Change.Result;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.testkit.internal.life.MemberChanges.RequestedChange;
import io.quorate.testkit.internal.life.RoutineOracle.Impact;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.SimNetwork;
import io.quorate.testkit.sim.SimNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The changes of a {@link Life}. One that meets no trouble and no autopilot must succeed, and each one must end. */
final class LifeChanges {
    private static final long CHANGE_MILLIS = 90_000;
    private static final long REDIAL_MICROS = 1_000_000;
    /** A new cluster forms sooner. */
    private static final long FORMATION_MILLIS = 4_000;

    private static final int QUICK_ATTEMPTS = 10;
    /** The later attempts follow after a second, and outlast a change that waits for a silent learner. */
    private static final int MAX_ATTEMPTS = 60;

    private final Life life;
    private final MemberChanges memberChanges;
    private final List<Asked> openChanges = new ArrayList<>();

    private record Asked(SimNode node, SimNode.Life process, Change change, CompletableFuture<Result> result) {
        boolean isOpen() {
            return !result.isDone() && node.life().filter(process::equals).isPresent();
        }
    }

    LifeChanges(Life life) {
        this.life = life;
        this.memberChanges = new MemberChanges(life.cluster, life.machines);
    }

    /** Returns false if no change of a kind is possible now. */
    boolean make(Ingredient kind) {
        Optional<RequestedChange> requested = memberChanges.of(kind, life.latest(), life.choices);
        if (requested.isPresent() && life.trouble.isExpected()) {
            Asked asked = ask(requested.get());
            // Many changes are too short to be cancelled later.
            if (!life.trouble.expects(Ingredient.CANCELLATION) || life.choices.chance(0.5)) {
                runUntilAnyStep(asked);
            }
            life.trouble.strike();
        } else {
            requested.ifPresent(this::succeed);
            requested.filter(any -> life.choices.chance(0.5)).ifPresent(this::letANewcomerLead);
        }
        return requested.isPresent();
    }

    /** Then the absent nodes do not know the leader. */
    private void letANewcomerLead(RequestedChange done) {
        done.newcomers().stream()
                .filter(machine -> life.machines.present(life.latest().voters()).contains(machine))
                .findFirst()
                .ifPresent(machine -> {
                    life.majority.allServe();
                    succeed(new RequestedChange(
                            "leader " + machine.id, List.of(), node -> node.transferLeadership(machine.id)));
                });
    }

    void repeatForgottenMove() {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) { // A change of the autopilot may come first.
            Optional<RequestedChange> move = memberChanges.forgottenMove(life.latest(), life.choices);
            if (move.isEmpty()) {
                return;
            }
            succeed(move.get());
            life.majority.allServe();
            if (attempt >= QUICK_ATTEMPTS) {
                life.pass(1_000);
            }
        }
    }

    /** Starts a new node, which must become a member. */
    void addALearner() {
        RequestedChange requested = memberChanges.newLearner(life.latest(), life.choices);
        succeed(requested);
        SimNode next = requested.newcomers().get(0);
        life.must(() -> next.place + " becomes a member", () -> SimMachines.isIn(life.latest(), next));
    }

    void growFromOneNode() {
        succeed(memberChanges.twoMoreVoters(life.latest(), life.choices));
        life.majority.allServe();
    }

    /** Leaves at least two voters, because a single voter elects itself whatever the removed leader does. */
    void removeTheLeader() {
        if (life.latest().voters().size() == 1) {
            growFromOneNode();
        }
        NodeId leader = NodeId.of(life.cluster.leader().orElseThrow());
        succeed(memberChanges.removal(life.latest(), life.choices, leader));
    }

    /** The other members dial the empty node only after the default pause of the transport. It must not form a cluster meanwhile. */
    boolean loseADisk() {
        SimNetwork network = life.cluster.world.network;
        long usual = network.redialMicros;
        network.redialMicros = REDIAL_MICROS;
        Optional<RequestedChange> replacement = memberChanges.loseADisk(life.latest(), life.choices);
        for (SimNode empty : replacement.map(RequestedChange::newcomers).orElse(List.of())) {
            life.tell(empty.place + " restarts with an empty directory, and the members "
                    + empty.listed().keySet());
            life.service.propose(empty.id.text());
            life.check(
                    !life.waitFor(empty::hasTakenPart, FORMATION_MILLIS),
                    () -> empty.place + " has formed a second cluster");
        }
        network.redialMicros = usual;
        replacement.ifPresent(this::succeed);
        return replacement.isPresent();
    }

    boolean involveUnfitNodes() {
        return new LifeUnfitChange(life, memberChanges).run();
    }

    /** Asks a member for a change, with any result. */
    Change request(SimNode node, Function<Replica<?>, Change> request) {
        return follow(node, request).change;
    }

    private boolean hasAutopilot() {
        return life.plan.has(Ingredient.AUTOPILOT);
    }

    private Asked ask(RequestedChange requested) {
        // The request may have stopped or moved a member.
        life.majority.awaitAgreement();
        SimNode node = life.choices.any(life.members());
        life.tell("asks " + node.place + " for " + requested.what());
        life.must(
                () -> SimMachines.places(requested.newcomers()) + " wait at " + node.place,
                () -> hasAutopilot()
                        || requested.newcomers().stream().allMatch(machine -> MemberChanges.waitsAt(node, machine)));
        return follow(node, requested.request());
    }

    private Asked follow(SimNode node, Function<Replica<?>, Change> request) {
        Change change = request.apply(node.replica().orElseThrow());
        // A change may remove a node that has just claimed to serve.
        change.onProgress(progress -> life.cluster.world.claims.disturbed());
        CompletableFuture<Result> result = change.result().toCompletableFuture();
        var unused = result.thenAccept(end -> {
            life.reach.count("change " + end.getClass().getSimpleName());
            life.tell(node.place + " answers "
                    + (end instanceof Result.Done done ? SimMachines.text(done.configuration()) : end));
        });
        Asked asked = new Asked(node, node.life().orElseThrow(), change, result);
        openChanges.add(asked);
        return asked;
    }

    private void succeed(RequestedChange requested) {
        Asked asked = ask(requested);
        life.routine.watch(Impact.ELECTION);
        life.waitFor(() -> !asked.isOpen(), life.timeout(CHANGE_MILLIS));
        life.check(
                asked.result.getNow(null) instanceof Result.Done || hasAutopilot(),
                () -> "a change without a fault has not succeeded: " + asked.change.progress());
    }

    private void runUntilAnyStep(Asked asked) {
        Step step = life.choices.any(List.of(Step.values()));
        long end = life.cluster.nowMillis() + life.choices.below(8_000);
        while (asked.isOpen() && asked.change.progress().step().compareTo(step) < 0 && life.cluster.nowMillis() < end) {
            life.cluster.runFor(1);
        }
        life.cluster.runFor(life.choices.below(life.choices.any(List.of(3L, 30L, 600L))));
    }

    /** Waits until the present members have ended their changes. */
    void awaitEnd() {
        life.must(
                () -> "the change ends: " + open().orElseThrow().change.progress(),
                () -> open().isEmpty(),
                CHANGE_MILLIS);
    }

    private Optional<Asked> open() {
        openChanges.removeIf(asked -> !asked.isOpen());
        return openChanges.stream()
                .filter(asked -> life.members().contains(asked.node))
                .findFirst();
    }

    /** Returns false if no change is open. */
    boolean cancel() {
        Optional<Asked> asked = open();
        asked.ifPresent(one -> {
            life.tell("cancels the change");
            one.change.cancel();
        });
        return asked.isPresent();
    }

    /** Lets another operator ask any member for a change that needs no further machine. */
    boolean rival() {
        Configuration now = life.latest();
        List<SimNode> members = life.members();
        if (members.isEmpty()) {
            return false;
        }
        SimNode node = life.choices.any(members);
        NodeId any = life.choices.any(members).id;
        String protocol = life.choices.any(List.copyOf(life.cluster.world.protocols.keySet()));
        RequestedChange requested = life.choices.any(List.of(
                new RequestedChange("leader " + any, List.of(), replica -> replica.transferLeadership(any)),
                new RequestedChange("no learner " + any, List.of(), replica -> replica.removeLearner(any)),
                new RequestedChange(
                        "protocol " + protocol, List.of(), replica -> replica.reconfigure(now.withProtocol(protocol))),
                new RequestedChange("a note", List.of(), replica -> replica.reconfigure(noted(now)))));
        life.tell("a second operator asks " + node.place + " for " + requested.what());
        follow(node, requested.request());
        return true;
    }

    private Configuration noted(Configuration now) {
        return now.withMetadata(Map.of("note", life.command("m")));
    }

    /** Asks a member for some voters, with any result. */
    void askFor(List<SimNode> voters, boolean retains) {
        String[] names = voters.stream().map(one -> one.id.text()).toArray(String[]::new);
        life.tell("asks " + voters.get(0).place + " for the voters " + SimMachines.places(voters));
        follow(
                voters.get(0),
                replica -> replica.reconfigure(life.latest().withVoters(names).retaining(retains)));
    }

    /** Asks for voters that need one which has just died. The others must go on. */
    boolean countOnADeadVoter() {
        List<SimNode> two =
                life.choices.some(life.machines.present(life.latest().voters()), 2);
        if (two.size() < 2 || !life.trouble.canSpare(two.get(1))) {
            return false;
        }
        life.trouble.takeAway(List.of(two.get(1)));
        life.pass(life.choices.below(2_500));
        askFor(two, false);
        life.pass(2_000);
        cancel();
        life.trouble.strike();
        return true;
    }

    /** Lets the leader append a configuration that no other node gets. */
    boolean leaveOneUndecided() {
        SimNode leader = life.cluster.node(life.cluster.leader().orElseThrow());
        life.machines.cut(List.of(leader));
        changeAlone(leader);
        life.trouble.strikeWithout(leader);
        return true;
    }

    /** Asks a leader that is cut off for a change. */
    void changeAlone(SimNode leader) {
        life.tell(leader.place + " is cut off, and changes the metadata");
        follow(leader, replica -> replica.reconfigure(noted(life.latest())));
        life.pass(50);
    }
}

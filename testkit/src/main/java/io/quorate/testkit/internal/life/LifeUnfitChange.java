package io.quorate.testkit.internal.life;

import io.quorate.api.Change;
import io.quorate.api.Change.Result;
import io.quorate.api.Replica;
import io.quorate.testkit.internal.life.UnfitChanges.Request;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.SimNode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A step of a {@link Life} in which a membership change involves unfit nodes. The cluster must serve during and after the change, while
 * no operator helps. A refusal must name an unfit node, and the same request must succeed after the cure. A node that becomes fit by
 * itself may delay the change, but is no reason to refuse it.
 */
final class LifeUnfitChange {
    private static final long CHANGE_MILLIS = 150_000;
    /** A healthy change takes less time. */
    private static final long DELAYED_MILLIS = 5_000;

    private final Life life;
    private final MemberChanges members;

    LifeUnfitChange(Life life, MemberChanges members) {
        this.life = life;
        this.members = members;
    }

    boolean run() {
        // The refusal could rightly name an absent member, and these users delay a healthy cluster, too.
        life.machines.heal(life.machines.absent());
        life.isBusy &= !life.plan.has(Ingredient.SLOW_QUERIES) && !life.plan.has(Ingredient.FAILING_COMMANDS);
        life.majority.allServe();
        Unfitness ofNewcomers = anyUnfitness();
        life.cluster.world.claims.stormBegins();
        life.trouble.outrunTheLog();
        UnfitChanges changes = new UnfitChanges(life, members);
        Request request = ofNewcomers == Unfitness.UNLINKED ? changes.withSeveralNewVoters() : changes.any();
        UnfitNodes unfit = request.newcomers().isEmpty()
                ? letLag(request.unfit())
                : new UnfitNodes(
                        life, request.unfit(), isRepairThatFailsLate(request) ? Unfitness.DEGRADED_LATE : ofNewcomers);
        unfit.afflict();
        if (!isDoneDespite(request, unfit)) {
            life.tell("repeats the request");
            succeed(new ServiceProbe(life), unfit, request.call());
        }
        life.majority.allServe();
        life.cluster.world.claims.stormEnds();
        return true;
    }

    /** A release can be too old only after an upgrade. */
    private Unfitness anyUnfitness() {
        Unfitness any = life.choices.any(List.of(Unfitness.values()));
        if (any == Unfitness.OLDER_RELEASE && life.releases.inForce() == 1) {
            life.releases.upgradeToTheLast();
            life.releases.awaitVersion();
            life.majority.allServe();
        }
        return any == Unfitness.OLDER_RELEASE && life.releases.inForce() == 1 ? Unfitness.DEGRADED : any;
    }

    /** Only a repair can end as unknown. Repairs are rare, so half of them get the unfitness that leads there. */
    private boolean isRepairThatFailsLate(Request request) {
        return life.latest().isVoter(request.newcomers().get(0).id) && life.choices.chance(0.5);
    }

    /** Lets some voters return after the log has moved on. */
    private UnfitNodes letLag(List<SimNode> voters) {
        life.machines.stop(voters);
        life.trouble.outrunTheLog();
        life.majority.allServe();
        life.machines.heal(voters);
        return new UnfitNodes(life, voters, life.choices.chance(0.6) ? Unfitness.DOWNLOADING : Unfitness.LOADING);
    }

    /** Returns false if the request must be repeated. The nodes are cured in either case. */
    private boolean isDoneDespite(Request request, UnfitNodes unfit) {
        ServiceProbe probe = new ServiceProbe(life);
        prepare(request, probe, unfit);
        life.tell("requests a change with unfit nodes: " + request.way());
        long begin = life.cluster.nowMillis();
        Result result = ask(probe, unfit, request.call());
        boolean isDelayed = life.cluster.nowMillis() - begin > DELAYED_MILLIS;
        if (result instanceof Result.Refused refused) {
            life.check(!unfit.unfitness.endsByItself(), () -> "a change has not waited for a node: " + refused);
            life.check(unfit.isAnyNamedIn(refused.reason()), () -> "a refusal names no unfit node: " + refused);
        } else if (result instanceof Result.Unknown unknown) {
            // Only a repair gives a vote to a node that fails afterwards.
            life.check(
                    !unfit.unfitness.endsByItself()
                            && unknown.reason().contains("is in force, but")
                            && unfit.isAnyNamedIn(unknown.reason()),
                    () -> "a change is neither done nor refused: " + result);
        }
        boolean isDone = result instanceof Result.Done;
        // No change can foresee that a node will lag which has kept pace so far, as docs/reference/limits.md says.
        if (!isDone || isDelayed || unfit.unfitness != Unfitness.SLOW) {
            probe.outlastAnOutage();
        }
        String outcome = outcome(result, isDelayed);
        life.tell("the change with unfit nodes was " + outcome);
        life.reach.count("unfit change " + outcome);
        life.reach.count("unfit change " + outcome + ": " + unfit.unfitness);
        life.reach.count("unfit change: " + request.way());
        unfit.cure();
        life.majority.allServe();
        return isDone;
    }

    private static String outcome(Result result, boolean isDelayed) {
        if (result instanceof Result.Done) {
            return isDelayed ? "delayed" : "done at once";
        }
        return result instanceof Result.Refused ? "refused" : "unknown";
    }

    private void prepare(Request request, ServiceProbe probe, UnfitNodes unfit) {
        probe.runFor(life.choices.between(1_000, 2_000));
        life.check(
                probe.runUntil(() -> areKnown(request.newcomers(), unfit), HealthyMajority.SERVES_MILLIS),
                () -> "no member hears that " + SimMachines.places(request.newcomers()) + " wait");
        if (request.areLearners()) {
            request.newcomers().forEach(machine -> succeed(probe, unfit, node -> node.addLearner(machine.id, false)));
            probe.runFor(life.choices.below(4_000));
        }
    }

    private boolean areKnown(List<SimNode> newcomers, UnfitNodes unfit) {
        return fitVoters(unfit).stream()
                .allMatch(voter -> newcomers.stream().allMatch(machine -> MemberChanges.waitsAt(voter, machine)));
    }

    private List<SimNode> fitVoters(UnfitNodes unfit) {
        return life.machines.present(life.latest().voters()).stream()
                .filter(voter -> !unfit.contains(voter))
                .toList();
    }

    private void succeed(ServiceProbe probe, UnfitNodes unfit, Function<Replica<?>, Change> call) {
        Result result = ask(probe, unfit, call);
        life.check(result instanceof Result.Done, () -> "a change that needs no unfit node has failed: " + result);
    }

    private Result ask(ServiceProbe probe, UnfitNodes unfit, Function<Replica<?>, Change> call) {
        SimNode node = life.choices.any(fitVoters(unfit));
        probe.runUntil(() -> hasLatestConfiguration(node), HealthyMajority.SERVES_MILLIS);
        Change change = life.changes.request(node, call);
        CompletableFuture<Result> result = change.result().toCompletableFuture();
        life.check(probe.runUntil(result::isDone, CHANGE_MILLIS), () -> "a change never ends: " + change.progress());
        return result.join();
    }

    private boolean hasLatestConfiguration(SimNode node) {
        return node.replicaStatus()
                .filter(status -> status.decided() >= life.latest().id())
                .isPresent();
    }
}

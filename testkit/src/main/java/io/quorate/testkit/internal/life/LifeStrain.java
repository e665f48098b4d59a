package io.quorate.testkit.internal.life;

import io.quorate.api.Outcome;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The steps of a {@link Life} in which nobody helps the cluster: a member is half alive or lags, or a caller sends too much. */
final class LifeStrain {
    /** Nodes that have just returned may still elect another leader, whatever the load. */
    private static final long ELECTION_MILLIS = 1_500;

    /** Three times as many commands arrive as the state machine can apply. */
    private static final int HEAVY_MICROS = 60_000;

    private static final long HEAVY_PAUSE_MILLIS = 20;
    private static final long LIGHT_PAUSE_MILLIS = 500;
    /** After a power cut, the nodes first replay the slow commands, and the new process of the sender fills a whole window. */
    private static final long RECOVERY_MILLIS = 90_000;

    private final Life life;
    /** Counts the beginnings and the ends of overloads. */
    private int overloads;

    LifeStrain(Life life) {
        this.life = life;
    }

    /** The other members must serve beside such a member. Like any absent machine, it may stay so during the next steps. */
    boolean halfAlive() {
        SimNode victim = oftenTheLeader();
        if (!life.trouble.canSpare(victim)) {
            return false;
        }
        Ailment ailment = life.choices.any(List.of(Ailment.values()));
        life.tell(victim.place + " is half alive: " + ailment);
        life.machines.impair(victim, ailment);
        life.majority.allServe();
        life.pass(life.choices.below(2 * LifeAutopilot.REPLACE_AFTER_MILLIS));
        return true;
    }

    boolean lag(Consumer<LifeLag> fault) {
        SimNode victim = oftenTheLeader();
        if (!life.trouble.canSpare(victim)) {
            return false;
        }
        life.cluster.world.claims.stormBegins();
        fault.accept(new LifeLag(life, victim));
        life.majority.allServe();
        life.cluster.world.claims.stormEnds();
        return true;
    }

    private SimNode oftenTheLeader() {
        Optional<SimNode> leader = life.cluster.leader().map(life.cluster::node).filter(life.members()::contains);
        return leader.filter(any -> life.choices.chance(0.5)).orElseGet(() -> life.choices.any(life.members()));
    }

    /**
     * One member's caller sends too much for some seconds. The commands of another member's caller must not end as unknown. After
     * trouble or beside slow queries, such commands must be decided again while the overload goes on.
     */
    boolean overload() {
        life.majority.allServe();
        List<SimNode> two = life.choices.some(life.majority.askable(), 2);
        if (two.size() < 2) {
            return false;
        }
        if (!mayChangeLeader()) {
            life.pass(ELECTION_MILLIS);
        }
        SimWorld world = life.cluster.world;
        life.tell("the caller of " + two.get(0).place + " sends too much");
        world.claims.stormBegins();
        world.heavyMicros = HEAVY_MICROS;
        Optional<String> leader = life.cluster.leader();
        sendHeavy(two.get(0), ++overloads);
        List<Operation> light = new ArrayList<>();
        for (long left = life.choices.between(4, 16); left > 0; left--) {
            light.add(life.service.propose(two.get(1).id.text()));
            life.pass(LIGHT_PAUSE_MILLIS);
        }
        life.check(
                mayChangeLeader() || life.cluster.leader().equals(leader),
                () -> "an overload of equally fast members has changed the leader");
        life.trouble.strike();
        life.trouble.end();
        if (life.trouble.happened().isPresent() || life.plan.has(Ingredient.SLOW_QUERIES)) {
            light.clear();
            awaitDecision(two.get(0));
        }
        overloads++;
        life.must(() -> "the end of " + light, () -> light.stream().allMatch(this::isOver));
        world.heavyMicros = 0;
        life.majority.allServe();
        world.claims.stormEnds();
        life.check(
                light.stream().noneMatch(one -> one.outcome().orElse(null) instanceof Outcome.Unknown),
                () -> "an overload has cost another caller its deadline: " + light);
        return true;
    }

    private boolean mayChangeLeader() {
        return life.plan.has(Ingredient.AUTOPILOT)
                || life.plan.has(Ingredient.SLOW_QUERIES)
                || !life.machines.absent().isEmpty();
    }

    private void sendHeavy(SimNode sender, int overload) {
        if (overload == overloads) {
            life.cluster.propose(sender.id.text(), life.command(Ledger.HEAVY));
            life.cluster.at(life.cluster.nowMillis() + HEAVY_PAUSE_MILLIS, () -> sendHeavy(sender, overload));
        }
    }

    /** Asks the other members again and again. A sender that has remained alone has nobody to disturb. */
    private void awaitDecision(SimNode sender) {
        long end = life.cluster.nowMillis() + RECOVERY_MILLIS;
        List<Operation> asked = new ArrayList<>();
        while (asked.stream().noneMatch(Operation::isDecided)
                && life.latest().members().size() > 1) {
            life.check(life.cluster.nowMillis() < end, () -> "the overload lets no other command through");
            life.majority.askable().stream()
                    .filter(member -> member != sender)
                    .forEach(member -> asked.add(life.service.propose(member.id.text())));
            life.pass(LIGHT_PAUSE_MILLIS);
        }
    }

    private boolean isOver(Operation command) {
        return command.outcome().isPresent() || life.releases.hasRestartedSince(command.begin());
    }
}

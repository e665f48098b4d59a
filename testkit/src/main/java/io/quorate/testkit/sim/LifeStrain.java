package io.quorate.testkit.sim;

import io.quorate.api.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The steps of a {@link Life} in which nobody helps the cluster: a member is half alive, or a caller sends too much. */
final class LifeStrain {
    /** Three times as many commands arrive as the state machine can apply. */
    private static final int HEAVY_MICROS = 60_000;

    private static final long HEAVY_PAUSE_MILLIS = 20;
    private static final int HEAVY_FOR_EACH_LIGHT = 25;

    private final Life life;

    LifeStrain(Life life) {
        this.life = life;
    }

    /** The other members must serve beside such a member. Like any absent machine, it may stay so during the next steps. */
    boolean halfAlive() {
        Optional<SimNode> leader = life.cluster.leader().map(life.cluster::node).filter(life.members()::contains);
        SimNode victim =
                leader.filter(any -> life.choices.chance(0.5)).orElseGet(() -> life.choices.any(life.members()));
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

    /**
     * One member's caller sends too much for some seconds. Unless trouble comes in the middle, the commands of another member's
     * caller must not end as unknown.
     */
    boolean overload() {
        life.majority.allServe();
        List<SimNode> two = life.choices.some(life.majority.askable(), 2);
        if (two.size() < 2) {
            return false;
        }
        SimWorld world = life.cluster.world;
        life.tell("the caller of " + two.get(0).place + " sends too much");
        world.claims.stormBegins();
        world.heavyMicros = HEAVY_MICROS;
        List<Operation> light = new ArrayList<>();
        long heavy = life.choices.between(100, 400);
        for (long left = heavy; left > 0; left--) {
            if (left == heavy / 2) {
                life.trouble.strike();
            }
            life.cluster.propose(two.get(0).id.text(), life.command(Ledger.HEAVY));
            if (left % HEAVY_FOR_EACH_LIGHT == 0) {
                light.add(life.service.propose(two.get(1).id.text()));
            }
            life.pass(HEAVY_PAUSE_MILLIS);
        }
        if (life.trouble.happened().isPresent()) {
            light.clear();
        }
        life.trouble.end();
        life.must(() -> "the end of " + light, () -> light.stream().allMatch(this::isOver));
        world.heavyMicros = 0;
        life.majority.allServe();
        world.claims.stormEnds();
        life.check(
                light.stream().noneMatch(one -> one.outcome().orElse(null) instanceof Outcome.Unknown),
                () -> "an overload has cost another caller its deadline: " + light);
        return true;
    }

    private boolean isOver(Operation command) {
        return command.outcome().isPresent() || life.releases.hasRestartedSince(command.begin());
    }
}

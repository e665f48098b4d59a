package io.quorate.testkit.internal.life;

import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.testkit.internal.engine.SimScheduler;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimNode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiFunction;

/**
 * The application of a user in a {@link Life}. The simulator does not know what its commands mean. So it checks the log, that
 * no replica is degraded, that each one serves, and that all have the same state.
 */
public final class OwnService<S> implements LifeService {
    private static final int LAST_COMMANDS = 20;
    private static final long LAST_PAUSE_MILLIS = 20;

    private final Life life;
    private final List<StateMachine<S>> releases;
    private final BiFunction<Integer, Random, Command<S, ?>> commands;
    private final Random random;
    private long acknowledged;

    public OwnService(Life life, List<StateMachine<S>> releases, BiFunction<Integer, Random, Command<S, ?>> commands) {
        this.life = life;
        this.releases = releases;
        this.commands = commands;
        this.random = new Random(life.random.nextLong());
    }

    @Override
    public void install(SimNode machine, int release) {
        machine.install(releases.get(release - 1));
    }

    @Override
    public int releaseOf(SimNode machine) {
        return releases.indexOf(machine.application().orElseThrow()) + 1;
    }

    @Override
    public int versionOf(int release) {
        return releases.get(release - 1).version();
    }

    /** A node refuses the commands of its release until their version is in force. */
    @Override
    @SuppressWarnings("unchecked") // The node runs one of the releases.
    public void work() {
        SimNode node = life.cluster.node(life.anyNode());
        int release = releaseOf(node);
        Command<S, ?> command = Objects.requireNonNull(
                commands.apply(release, random), "the function for the commands has returned null");
        node.life().ifPresent(process -> {
            var unused = ((Replica<S>) process.replica).propose(command).whenComplete((outcome, failure) -> {
                String end = failure == null ? outcome.getClass().getSimpleName() : "failed";
                life.reach.count(command.getClass().getSimpleName() + " " + end);
                if (outcome instanceof Outcome.Decided<?> decided) {
                    acknowledged = Math.max(acknowledged, decided.index());
                }
            });
        });
    }

    /** Opens a session, because no command is known to succeed in every release. Its number is its index. */
    @Override
    public Operation propose(String node) {
        SimScheduler scheduler = life.cluster.world.scheduler;
        SimNode member = life.cluster.node(node);
        Operation operation = new Operation(member.id, Optional.of("a new session"), scheduler.now());
        var unused = member.life()
                .orElseThrow()
                .replica
                .session()
                .whenComplete((session, failure) -> operation.complete(
                        scheduler.now(),
                        failure == null
                                ? new Outcome.Decided<>(session.token().session(), Ledger.View.EMPTY)
                                : new Outcome.Unknown<>(failure.toString())));
        return operation;
    }

    /** Half of the runs meet their faults in the last release. */
    @Override
    public boolean beginsWithUpgrade() {
        return releases.size() > 1 && random.nextBoolean();
    }

    /** Each run ends in the last release. So a migration that throws, and a new command, cannot stay unseen. */
    @Override
    public void finish() {
        life.releases.upgradeToTheLast();
        life.releases.awaitVersion();
        for (int left = LAST_COMMANDS; left > 0; left--) {
            work();
            life.pass(LAST_PAUSE_MILLIS);
        }
        life.majority.allServe();
    }

    @Override
    public long acknowledged() {
        return acknowledged;
    }

    @Override
    public void lost(long kept) {
        acknowledged = Math.min(acknowledged, kept);
    }
}

package io.quorate.testkit.sim;

import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.testkit.internal.engine.SimScheduler;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiFunction;

/**
 * The application of a user in a {@link Life}. The simulator does not know what its commands mean. So it checks the log, that
 * no replica is degraded, that each one serves, and that all have the same state.
 */
final class OwnService<S> implements LifeService {
    private final Life life;
    private final List<StateMachine<S>> releases;
    private final BiFunction<Integer, Random, Command<S, ?>> commands;
    private final Random random;

    OwnService(Life life, List<StateMachine<S>> releases, BiFunction<Integer, Random, Command<S, ?>> commands) {
        this.life = life;
        this.releases = releases;
        this.commands = commands;
        this.random = new Random(life.random.nextLong());
    }

    @Override
    public int releases() {
        return releases.size();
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

    @Override
    public void work() {
        SimNode node = life.cluster.node(life.anyNode());
        var unused = propose(node, 1 + random.nextInt(releaseOf(node)));
    }

    @Override
    public Operation propose(String node) {
        return propose(life.cluster.node(node), 1);
    }

    /** A command that fails alone counts as one without a result. */
    @SuppressWarnings("unchecked") // The node runs one of the releases.
    private Operation propose(SimNode node, int release) {
        SimScheduler scheduler = life.cluster.world.scheduler;
        Command<S, ?> command = commands.apply(release, random);
        Operation operation = new Operation(node.id, Optional.of(command.toString()), scheduler.now());
        node.life().ifPresent(process -> {
            var unused = ((Replica<S>) process.replica)
                    .propose(command)
                    .whenComplete((outcome, failure) -> operation.complete(
                            scheduler.now(),
                            outcome instanceof Outcome.Decided<?> decided
                                    ? new Outcome.Decided<>(decided.index(), Ledger.View.EMPTY)
                                    : new Outcome.Unknown<>(String.valueOf(failure == null ? outcome : failure))));
        });
        return operation;
    }
}

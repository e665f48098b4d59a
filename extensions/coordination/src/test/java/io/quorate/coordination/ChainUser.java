package io.quorate.coordination;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import io.quorate.api.Subscriber;
import io.quorate.internal.lanes.SeenHistory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Writes to a hash chain, and keeps a copy of it with a subscription. The chain tells histories apart, so a command that is
 * missed or belongs to another history shows at the next one.
 */
final class ChainUser implements Subscriber {
    /** A step of the chain that some replica has made. */
    record Step(long before, long value) {}

    static final class Chain {
        private long hash;
        private final transient Set<Step> steps;

        Chain(Set<Step> steps) {
            this.steps = steps;
        }
    }

    record Append(long value) implements Command<Chain, Void> {
        @Override
        public Void apply(Chain chain, Context context) {
            chain.steps.add(new Step(chain.hash, value));
            chain.hash = next(chain.hash, value);
            return null;
        }
    }

    record Hash() implements Query<Chain, Long> {
        @Override
        public Long ask(Chain chain) {
            return chain.hash;
        }
    }

    record Never() implements Query<Chain, Optional<Long>> {
        @Override
        public Optional<Long> ask(Chain chain) {
            return Optional.empty();
        }
    }

    final Client<Chain> client;
    final RemoteWorker worker;
    private final Set<Step> steps;
    private final List<String> violations;

    /** The copy of the chain. */
    long hash;
    /** The highest index that this client has seen since the last loss that it has noticed. */
    long highest;

    private int losses;
    private SeenHistory<Chain> history;

    ChainUser(Client<Chain> client, RemoteWorker worker, Set<Step> steps, List<String> violations) {
        this.client = client;
        this.worker = worker;
        this.steps = steps;
        this.violations = violations;
        this.history = SeenHistory.of(client);
        CompletionStage<Long> watch = client.watch(new Never());
        watch.whenComplete((answer, failure) -> violations.add("a watch has ended: " + failure));
        subscribe(0);
    }

    static StateMachine<Chain> machine(Set<Step> steps) {
        return StateMachine.of(() -> new Chain(steps))
                .command(1, Append.class)
                .query(2, Hash.class)
                .query(3, Never.class)
                .with(100, CoordinationState.MACHINE);
    }

    private static long next(long hash, long value) {
        return hash * 1_000_003 + value;
    }

    /** Returns the number of losses that the client has noticed. */
    int losses() {
        if (history.isLost()) {
            history = SeenHistory.of(client);
            losses++;
            highest = 0;
        }
        return losses;
    }

    private void subscribe(long after) {
        client.subscribe(after, Set.of(Append.class), this);
    }

    void append(long value) {
        CompletionStage<Outcome<Void>> end = client.propose(new Append(value));
        end.thenAccept(outcome -> {
            if (outcome instanceof Outcome.Decided<Void> decided) {
                losses();
                highest = Math.max(highest, decided.index());
            }
        });
    }

    @Override
    public void applied(long index, Command<?, ?> command) {
        long value = ((Append) command).value;
        if (!steps.contains(new Step(hash, value))) {
            violations.add("a subscriber gets the command at " + index + " without the ones before it");
        }
        hash = next(hash, value);
    }

    @Override
    public void behind(long index) {
        CompletionStage<Outcome<Long>> end = client.query(new Hash());
        end.thenAccept(outcome -> {
            if (outcome instanceof Outcome.Decided<Long> state) {
                hash = state.result();
                subscribe(state.index());
            } else {
                worker.after(100, () -> behind(index));
            }
        });
    }
}

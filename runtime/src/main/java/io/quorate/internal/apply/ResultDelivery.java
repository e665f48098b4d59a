package io.quorate.internal.apply;

import io.quorate.api.Command;
import io.quorate.api.ResultSubscriber;
import io.quorate.api.Subscriber;
import io.quorate.api.Subscription;
import io.quorate.internal.format.CommandFormat;
import io.quorate.internal.messages.BehindReasons;
import io.quorate.internal.state.AppliedResults;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Adds its result to each command of a subscription, and ends the subscription where a result is missing. */
public final class ResultDelivery implements Subscriber {
    private final AppliedResults results;
    private final CommandFormat commands;
    private final ResultSubscriber subscriber;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    public ResultDelivery(AppliedResults results, CommandFormat commands, ResultSubscriber subscriber) {
        this.results = results;
        this.commands = commands;
        this.subscriber = subscriber;
    }

    /** Notes the subscription that calls this object, and returns it. */
    public Subscription through(Subscription subscription) {
        CompletionStage<Void> end = ended;
        end.thenRun(subscription::close);
        return subscription;
    }

    @Override
    public void applied(long index, Command<?, ?> command) {
        Optional<byte[]> result = results.find(index);
        if (result.isEmpty()) {
            behind(Math.max(index, results.begin()), BehindReasons.NO_RESULT);
        } else if (!ended.isDone()) {
            subscriber.applied(index, command, commands.decodeResult(command, result.get()));
        }
    }

    @Override
    public void behind(long index) {
        behind(index, BehindReasons.NOT_IN_LOG);
    }

    @Override
    public void behind(long index, String reason) {
        if (!ended.isDone()) {
            subscriber.behind(index, reason);
            ended.complete(null);
        }
    }
}

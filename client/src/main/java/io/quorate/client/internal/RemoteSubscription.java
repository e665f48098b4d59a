package io.quorate.client.internal;

import io.quorate.api.Command;
import io.quorate.api.ResultSubscriber;
import io.quorate.api.Subscription;
import io.quorate.internal.format.CommandFormat;
import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteAnswer.Applied;
import io.quorate.internal.messages.RemoteCodec;
import io.quorate.internal.messages.RemoteRequest;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.Ticks;

/** Pulls applied commands, one block after the other. It asks for the next block when the subscriber has taken the last. */
final class RemoteSubscription extends RepeatedCalls.Repeated implements Subscription {
    private static final GuardedLogger LOG = new GuardedLogger(RemoteSubscription.class);
    private static final int PAUSE_TICKS = Ticks.ofMillis(1_000);

    private final ResultSubscriber subscriber;
    private final boolean withResults;
    /** The last index that the subscriber does not need any more. Its thread changes it during a delivery. */
    private volatile long after;

    private volatile boolean isClosed;
    /** True if the indexes of the subscriber belong to a history that the cluster has lost. */
    private boolean isOutdated;
    /** Describes the last refusal; empty after a final answer of another kind. */
    private String refusal = "";
    /** The link that brought the refusal. Another one may hold the request without an answer, having accepted it. */
    private NodeLink refusedOn;

    RemoteSubscription(ClientCore core, long after, boolean withResults, ResultSubscriber subscriber) {
        super(core);
        this.after = after;
        this.withResults = withResults;
        this.subscriber = subscriber;
    }

    /** An outdated subscription asks for something that has a prompt answer, so that it ends on the usual path. */
    @Override
    RemoteRequest build(long id) {
        return new RemoteRequest.Pull(id, isOutdated ? 0 : after, withResults);
    }

    @Override
    void lineageChanged() {
        isOutdated = true;
    }

    @Override
    String risk() {
        return refusedOn == core.contact.serving() ? refusal : "";
    }

    @Override
    void judge(RemoteAnswer answer) {
        String before = refusal;
        refusal = "";
        if (isOutdated) {
            run(() -> endBehind(0));
        } else if (answer instanceof RemoteAnswer.Commands block) {
            run(() -> deliver(block));
        } else if (answer instanceof RemoteAnswer.Behind behind) {
            run(() -> endBehind(behind.index()));
        } else if (answer instanceof RemoteAnswer.Failure failure) {
            refusal = "a subscription waits, because " + failure.reason();
            refusedOn = core.contact.open();
            if (!refusal.equals(before)) {
                LOG.warn("{}", refusal);
            }
            repeat(PAUSE_TICKS);
        } else {
            repeat(ClientCore.RETRY_TICKS);
        }
    }

    private void run(Runnable calls) {
        try {
            core.setup.subscribers().execute(() -> {
                int pause = succeeds(calls) ? 0 : PAUSE_TICKS;
                synchronized (core) {
                    repeat(pause);
                }
            });
        } catch (OutOfMemoryError e) { // The system allows no more threads.
            repeat(PAUSE_TICKS);
        }
    }

    private boolean succeeds(Runnable calls) {
        try {
            calls.run();
            return true;
        } catch (Throwable e) {
            LOG.warn("a subscriber failed after index {}; the same call follows again in a second", after, e);
            return false;
        }
    }

    private void deliver(RemoteAnswer.Commands block) {
        for (Applied one : block.commands()) {
            if (isClosed) {
                return;
            }
            deliver(one);
            after = one.index();
        }
        after = block.last();
    }

    private void deliver(Applied one) {
        CommandFormat format = core.formats.commands();
        Command<?, ?> command;
        Object result;
        try {
            command = format.decode(one.command().asReadOnlyBuffer());
            result = one.result()
                    .map(bytes -> format.decodeResult(command, RemoteCodec.array(bytes)))
                    .orElse(null);
        } catch (RuntimeException e) {
            LOG.warn("a subscription ends at index {}, because this client is too old for its command", one.index(), e);
            endBehind(one.index());
            return;
        }
        subscriber.applied(one.index(), command, result);
    }

    private void endBehind(long index) {
        if (!isClosed) {
            subscriber.behind(index);
            close();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        synchronized (core) {
            cancel();
        }
    }

    @Override
    void giveUp(String reason) {
        isClosed = true;
    }
}

package io.quorate.client.internal;

import io.quorate.api.Command;
import io.quorate.api.Subscription;
import io.quorate.internal.format.AnswerReader;
import io.quorate.internal.lanes.Guard;
import io.quorate.internal.messages.BehindReasons;
import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteAnswer.Applied;
import io.quorate.internal.messages.RemoteRequest;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.Ticks;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Pulls applied commands, one block after the other. It asks for the next block when the subscriber has taken the last. If a node
 * lacks the next command, the subscription ends only after each other address has had one chance.
 */
final class RemoteSubscription extends RepeatedCalls.Repeated implements Subscription {
    private static final GuardedLogger LOG = new GuardedLogger(RemoteSubscription.class);
    private static final int PAUSE_TICKS = Ticks.ofMillis(1_000);

    private final RemoteSubscriber subscriber;
    /** The last index that the subscriber does not need any more. Its thread changes it during a delivery. */
    private volatile long after;

    private volatile boolean isClosed;
    /** Present if the indexes of the subscriber belong to a history that the cluster has lost. */
    private Optional<String> loss = Optional.empty();
    /** True while a thread calls the subscriber. */
    private boolean isDelivering;
    /** Describes the last refusal; empty after a final answer of another kind. */
    private String refusal = "";
    /** The link that brought the refusal. Another one may hold the request without an answer, having accepted it. */
    private NodeLink refusedOn;

    /** The indexes after which the nodes at some addresses have commands, as far as they have said so. */
    private final Map<String, Long> beginnings = new HashMap<>();
    /** The addresses that have not served this subscription in the present search. */
    private final Set<String> skipped = new HashSet<>();
    /** The index in the last node's answer that it lacks the next command; 0 unless a search is under way. */
    private long behind;

    RemoteSubscription(ClientCore core, long after, RemoteSubscriber subscriber) {
        super(core);
        this.after = after;
        this.subscriber = subscriber;
    }

    @Override
    RemoteRequest build(long id) {
        return new RemoteRequest.Pull(id, after, false);
    }

    @Override
    void historyLost(String reason) {
        loss = Optional.of(reason);
        refusal = "";
        if (!isDelivering) {
            hold();
            repeat(0);
        }
    }

    /** After a loss, only the last call of the subscriber is left. */
    @Override
    void send() {
        loss.ifPresentOrElse(reason -> run(() -> endBehind(0, reason)), super::send);
    }

    @Override
    String risk() {
        return refusedOn == core.contact.serving() ? refusal : "";
    }

    @Override
    void judge(RemoteAnswer answer) {
        String before = refusal;
        refusal = "";
        if (answer instanceof RemoteAnswer.Commands block) {
            behind = 0;
            skipped.clear();
            AnswerReader reader = core.contact.reader();
            run(() -> deliver(block, reader));
        } else if (answer instanceof RemoteAnswer.Behind lack) {
            behind = lack.index();
            beginnings.put(core.contact.open().address(), behind);
            beginnings.put(core.contact.open().member, behind);
            seek();
        } else if (answer instanceof RemoteAnswer.Failure && isSeeking()) {
            skip(core.contact.open().address());
            seek();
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

    /** Repeats the request during the search, so that each answer takes the search one step further. */
    private void seek() {
        long index = behind;
        if (core.contact.seek(this)) {
            repeat(ClientCore.RETRY_TICKS);
        } else {
            run(() -> endBehind(index, BehindReasons.ON_NO_NODE));
        }
    }

    boolean isSeeking() {
        return behind > 0 && isOpen();
    }

    /** Leaves an address out of the present search. */
    void skip(String address) {
        if (isSeeking()) {
            skipped.add(address);
        }
    }

    boolean mayAsk(String address) {
        return !avoids(address) && !skipped.contains(address);
    }

    @Override
    boolean avoids(String address) {
        return after < beginnings.getOrDefault(address, 0L);
    }

    private void run(Runnable calls) {
        try {
            core.setup.subscribers().execute(() -> {
                int pause = succeeds(calls) ? 0 : PAUSE_TICKS;
                synchronized (core) {
                    isDelivering = false;
                    repeat(pause);
                }
            });
            isDelivering = true;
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

    private void deliver(RemoteAnswer.Commands block, AnswerReader reader) {
        for (Applied one : block.commands()) {
            if (isClosed) {
                return;
            }
            deliver(one, reader);
            after = one.index();
        }
        after = block.last();
    }

    private void deliver(Applied one, AnswerReader reader) {
        Optional<Command<?, ?>> command;
        try {
            command = subscriber.decode(one, core.formats.commands(), reader);
        } catch (RuntimeException e) {
            String reason = "this client cannot read the command at index " + one.index() + ": " + Guard.reason(e)
                    + ". Upgrade the client, or name the commands that the subscriber wants";
            LOG.warn("a subscription ends, because {}", reason);
            endBehind(one.index(), reason);
            return;
        }
        command.ifPresent(known -> subscriber.calls().applied(one.index(), known));
    }

    private void endBehind(long index, String reason) {
        if (!isClosed) {
            subscriber.calls().behind(index, reason);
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

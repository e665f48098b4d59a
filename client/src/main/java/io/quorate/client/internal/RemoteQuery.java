package io.quorate.client.internal;

import io.quorate.api.Outcome;
import io.quorate.api.Query;
import io.quorate.api.Report;
import io.quorate.internal.format.AnswerReader;
import io.quorate.internal.lanes.CallbackFuture;
import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteAnswer.Cause;
import io.quorate.internal.messages.RemoteAnswer.Failure;
import io.quorate.internal.messages.RemoteAnswer.Value;
import io.quorate.internal.messages.RemoteRequest;
import io.quorate.internal.messages.Retries;
import io.quorate.spi.support.Ticks;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A query whose memory is reserved.
 *
 * @param <A> the type of the answer
 */
final class RemoteQuery<A> extends RepeatedCalls.Repeated {
    /** A query may be the cause if its node is left after this time. */
    private static final int SUSPECT_TICKS = Ticks.ofMillis(1_000);

    /** After this time, a node that lacks a leader or a quorum has said so, and the client has left it. */
    private static final int WORKING_TICKS = Ticks.ofMillis(4_500);

    final CompletableFuture<Outcome<A>> future;
    private final Query<?, A> query;
    private final ByteBuffer bytes;
    /** Empty for a linearizable query. */
    private final OptionalLong atLeast;

    private final long deadline;
    private long sentAt;
    private boolean isSuspect;

    RemoteQuery(ClientCore core, Query<?, A> query, byte[] bytes, OptionalLong atLeast) {
        super(core);
        this.future = new CallbackFuture<>(core.setup.callbacks());
        this.query = query;
        this.bytes = ByteBuffer.wrap(bytes);
        this.atLeast = atLeast;
        this.deadline = core.now() + core.deadlineTicks();
    }

    @Override
    public long due() {
        return deadline;
    }

    boolean isReport() {
        return query instanceof Report;
    }

    /** Notes that its node has fallen silent. This query may be the cause, although the client has not waited for a second. */
    void suspect() {
        isSuspect = true;
    }

    /** True if another node should not get this query lightly. A report would begin anew there, and a suspect may silence that node, too. */
    boolean isCostlyToRepeat() {
        return isReport() || isSuspect;
    }

    /** Decodes the answer to a query. This runs code of the application. */
    @SuppressWarnings("unchecked") // The format is that of the query's answer.
    static <A> A decode(AnswerReader reader, Query<?, A> query, Value value) {
        return (A) reader.answer(query, value.value().orElseThrow());
    }

    @Override
    RemoteRequest build(long id) {
        sentAt = core.now();
        return new RemoteRequest.Ask(id, Math.max(core.history.seen(), atLeast.orElse(0)), atLeast.isEmpty(), bytes);
    }

    @Override
    int bytes() {
        return bytes.remaining();
    }

    @Override
    void judge(RemoteAnswer answer) {
        finish();
        if (answer instanceof Value value) {
            core.contact.answeredAfter(core.now() - sentAt);
            core.questions.times.answered(core.now(), sentAt);
            AnswerReader reader = core.contact.reader();
            complete(() -> new Outcome.Decided<>(value.index(), decode(reader, query, value)));
        } else if (answer instanceof RemoteAnswer.Overloaded full) {
            complete(() -> new Outcome.Overloaded<>(full.pending(), full.limit()));
        } else if (answer instanceof Failure failure && failure.cause() == Cause.FAILED) {
            Completions.fail(core.setup.callbacks(), future, failure.reason());
        } else {
            giveUp(answer instanceof Failure failure ? failure.reason() : "the node has sent a wrong answer");
        }
    }

    @Override
    public Class<?> type() {
        return query.getClass();
    }

    /** Ends a query that was never sent, because its answer would come too late. */
    void shed() {
        if (isOpen()) {
            finish();
            Outcome<A> outcome = core.overloaded();
            complete(() -> outcome);
        }
    }

    @Override
    void interrupted() {
        boolean wasSlow = core.now() - sentAt >= SUSPECT_TICKS;
        if (wasSlow && isSuspect) {
            abandon("two nodes have had the query for more than a second without an answer, so it is not repeated on a"
                    + " third one; if it is slow, ask for smaller parts");
        } else {
            isSuspect |= wasSlow;
            repeat(0);
        }
    }

    /** Ends the query at its deadline. If the node has worked on it all the time, a retry would only keep the node busy again. */
    void expire() {
        String cause = obstacle.isEmpty() ? "" : "; the last answer was: " + obstacle;
        String reason = "no answer within " + core.deadline() + "; " + core.contact.describe() + cause;
        if (isReport()) {
            cancel();
        }
        if (isUnderWay() && core.now() - sentAt >= WORKING_TICKS) {
            abandon(
                    reason
                            + ", which has worked on the query or on sending large answers all this time; ask for smaller parts, or raise Clients.deadline");
        } else {
            abandon(Retries.mark(reason));
        }
    }

    @Override
    void finished() {
        core.release(bytes.remaining());
    }

    @Override
    void giveUp(String reason) {
        complete(() -> new Outcome.Dropped<>(reason));
    }

    private void complete(Supplier<Outcome<A>> outcome) {
        Completions.complete(core.setup.callbacks(), future, outcome);
    }
}

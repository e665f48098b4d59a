package io.quorate.client.internal;

import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteRequest;
import java.util.function.Consumer;

/** Opens a session. A repetition may open a second one, which the cluster forgets in time because nobody uses it. */
final class SessionOpening extends RepeatedCalls.Repeated {
    /** Gets the number of a session, and the sequence of its next command. */
    interface Receiver {
        void opened(long session, long next);
    }

    private final boolean mayBeUsed;
    private final Receiver receiver;
    private final Consumer<String> failed;

    /** Creates a call. With {@code mayBeUsed}, it may continue the session of a closed client. */
    SessionOpening(ClientCore core, boolean mayBeUsed, Receiver receiver, Consumer<String> failed) {
        super(core);
        this.mayBeUsed = mayBeUsed;
        this.receiver = receiver;
        this.failed = failed;
    }

    @Override
    RemoteRequest build(long id) {
        return new RemoteRequest.Borrow(id, mayBeUsed);
    }

    @Override
    void judge(RemoteAnswer answer) {
        if (answer instanceof RemoteAnswer.Lent lent) {
            finish();
            receiver.opened(lent.session(), lent.settled() + 1);
        } else if (answer instanceof RemoteAnswer.Failure failure) {
            abandon(failure.reason());
        } else {
            repeat(ClientCore.RETRY_TICKS);
        }
    }

    @Override
    void giveUp(String reason) {
        failed.accept(reason);
    }
}

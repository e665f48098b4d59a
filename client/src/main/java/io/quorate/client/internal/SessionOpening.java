package io.quorate.client.internal;

import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteRequest;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Opens a session. A repetition may open a second one, which the cluster forgets in time because nobody uses it. */
final class SessionOpening extends RepeatedCalls.Repeated {
    private final LongConsumer opened;
    private final Consumer<String> failed;

    SessionOpening(ClientCore core, LongConsumer opened, Consumer<String> failed) {
        super(core);
        this.opened = opened;
        this.failed = failed;
    }

    @Override
    RemoteRequest build(long id) {
        return new RemoteRequest.Open(id);
    }

    @Override
    void judge(RemoteAnswer answer) {
        if (answer instanceof RemoteAnswer.Opened session) {
            finish();
            opened.accept(session.session());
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

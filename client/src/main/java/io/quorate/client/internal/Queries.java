package io.quorate.client.internal;

import io.quorate.internal.flow.AnswerTimes;
import io.quorate.internal.flow.Backlog;

/** The queries of a client. Those for which the connection has no room wait in a {@link Backlog}. */
final class Queries extends RepeatedCalls {
    final AnswerTimes times = new AnswerTimes();
    private final ClientCore core;
    private final Backlog<RemoteQuery<?>> backlog;

    Queries(ClientCore core) {
        super(core);
        this.core = core;
        this.backlog = new Backlog<>(core.deadlineTicks(), query -> 1);
    }

    @Override
    void begin(Repeated call) {
        RemoteQuery<?> query = (RemoteQuery<?>) call;
        if (backlog.offer(query)) {
            core.ready(this);
        } else {
            query.shed();
        }
    }

    @Override
    public RemoteCall next() {
        RemoteCall repeated = super.next();
        return repeated == null && hasWaiting() ? backlog.take() : repeated;
    }

    @Override
    public int nextBytes() {
        int repeated = super.nextBytes();
        return repeated == 0 && hasWaiting() ? backlog.peek().bytes() : repeated;
    }

    private boolean hasWaiting() {
        while (!backlog.isEmpty() && !backlog.peek().isOpen()) {
            backlog.remove();
        }
        return !backlog.isEmpty();
    }

    @Override
    public void tick() {
        boolean isSteady = hasWaiting() && times.areSteady(core.now());
        backlog.shed(core.now(), isSteady ? core.needed(times) : -1, isSteady, RemoteQuery::shed);
        while (oldest() instanceof RemoteQuery<?> oldest && oldest.due() <= core.now()) {
            oldest.expire();
        }
        super.tick();
    }
}

package io.quorate.internal.change;

import io.quorate.api.Change;
import io.quorate.api.Change.Progress.Step;
import io.quorate.internal.lanes.Callbacks;
import io.quorate.internal.lanes.Listener;
import io.quorate.internal.lanes.Reply;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** A change as its caller sees it. The loop updates it; any thread may read it. */
public final class PendingChange implements Change {
    private final Callbacks callbacks;
    private final Reply<Result> result;
    private final List<Listener<Progress>> listeners = new CopyOnWriteArrayList<>();
    private volatile boolean isOpen = true;
    private volatile Progress progress = new Progress(Step.PLANNING, "");
    private volatile boolean cancelled;

    /** Creates a change that has not begun, and whose listeners run on the loop. */
    public PendingChange() {
        this(Callbacks.DIRECT);
    }

    /** Creates a change of a client that has not begun. */
    public PendingChange(Callbacks callbacks) {
        this.callbacks = callbacks;
        this.result = new Reply<>(callbacks);
    }

    @Override
    public CompletionStage<Result> result() {
        return result.copy();
    }

    @Override
    public Progress progress() {
        return progress;
    }

    @Override
    public void onProgress(Consumer<Progress> listener) {
        Listener<Progress> added = new Listener<>(listener, callbacks);
        synchronized (this) {
            listeners.add(added);
            added.add(progress);
        }
        added.deliver();
    }

    @Override
    public void cancel() {
        cancelled = true;
    }

    boolean isCancelled() {
        return cancelled;
    }

    boolean isOpen() {
        return isOpen;
    }

    synchronized void at(Step step, String detail) {
        Progress next = new Progress(step, detail);
        if (isOpen() && !next.equals(progress)) {
            progress = next;
            listeners.forEach(listener -> listener.tell(next));
        }
    }

    /** Refuses the change before anything was done. The reason tells the operator the next step. */
    public void refuse(String reason) {
        end(new Result.Refused(reason));
    }

    void end(Result end) {
        if (isOpen) {
            at(Step.ENDED, "");
            isOpen = false;
            result.send(end);
        }
    }
}

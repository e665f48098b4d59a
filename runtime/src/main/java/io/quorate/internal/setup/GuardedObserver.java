package io.quorate.internal.setup;

import io.quorate.internal.lanes.Guard;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Hello;
import io.quorate.spi.MalformedException;
import io.quorate.spi.ReplicaObserver;
import io.quorate.spi.Status;

/** Passes calls to an observer, and logs its exceptions instead of throwing them. */
record GuardedObserver(ReplicaObserver observer) implements ReplicaObserver {
    private static void guarded(Runnable call) {
        Guard.run("the observer of this replica", call);
    }

    @Override
    public void opened(long number) {
        guarded(() -> observer.opened(number));
    }

    @Override
    public void turned(Status status) {
        guarded(() -> observer.turned(status));
    }

    @Override
    public void decided(long first, EntryBlock entries) {
        guarded(() -> observer.decided(first, entries));
    }

    @Override
    public void threw(Throwable cause) {
        guarded(() -> observer.threw(cause));
    }

    @Override
    public void degraded(Throwable cause) {
        guarded(() -> observer.degraded(cause));
    }

    @Override
    public void halted(Throwable cause) {
        guarded(() -> observer.halted(cause));
    }

    @Override
    public void unreadable(Hello from, MalformedException cause) {
        guarded(() -> observer.unreadable(from, cause));
    }
}

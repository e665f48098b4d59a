package io.quorate.internal.state;

import java.io.IOException;

/** Plays the applier's lane, for the tests of other packages. */
public final class FakeApplier {
    public final ApplierActivity activity = new ApplierActivity(() -> {});

    public static ApplyFailure unreadableSnapshot() {
        return ApplyFailure.ofSnapshot(7, new IOException("damaged"));
    }

    public void apply(long index) {
        activity.applying(index);
    }

    public void migrate() {
        activity.migrating(true);
    }

    public void load() {
        activity.loading(true);
    }
}

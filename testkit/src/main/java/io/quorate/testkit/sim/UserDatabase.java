package io.quorate.testkit.sim;

import io.quorate.api.StateMachine;
import io.quorate.testkit.internal.platform.TemporaryDirectory;
import java.nio.file.Path;
import java.util.Optional;

/** The real directory in which a simulated node keeps the store of a user's application. It survives restarts. */
final class UserDatabase {
    private Optional<Path> directory = Optional.empty();

    /** Returns the setting {@code state.directory} for a release; empty if its state is in memory. */
    Optional<Path> directoryFor(StateMachine<?> release) {
        if (release.store().isEmpty()) {
            return Optional.empty();
        }
        directory = directory.or(() -> Optional.of(TemporaryDirectory.create()));
        return directory;
    }

    /**
     * True once a release with a store was started. The simulator does not see its commits, and its snapshots differ from
     * those of nodes that still have the state in memory.
     */
    boolean exists() {
        return directory.isPresent();
    }
}

package io.quorate.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;

/**
 * Writes the state to a stream and reads it back. Needed only by programs that want another format than the generated
 * one, or a view of the state that does not block commands.
 *
 * @param <S> the type of the state
 */
public interface SnapshotFormat<S> {
    /**
     * Writes the whole state. It must write the same bytes for the same state on every replica: use sorted maps, and no
     * time or random numbers. Replicas compare their snapshots and report a difference in their health. Another node
     * can fetch equal snapshots from several replicas at once.
     *
     * @param state the state
     * @param out the target; do not close it
     * @throws IOException if {@code out} fails; any other exception fails only this snapshot
     */
    void save(S state, OutputStream out) throws IOException;

    /**
     * Reads a state. The replica has {@linkplain StateMachine#of dropped} its previous state by then.
     *
     * @param in the bytes that {@link #save} or a {@link Frozen} wrote, in this release of the application or an older
     *     one
     * @return the state
     * @throws IOException if {@code in} fails or holds other data, for instance the state of a newer release. Operators
     *     see the message. The replica applies and answers nothing until it is started with a release that reads the
     *     state
     */
    S load(InputStream in) throws IOException;

    /**
     * Returns a view of the state that does not change while more commands are applied. Clients then do not wait for
     * the snapshot. This method should be quick.
     *
     * @param state the state
     * @return the view; if it is empty, the replica calls {@link #save} and applies nothing meanwhile
     */
    default Optional<Frozen> freeze(S state) {
        return Optional.empty();
    }

    /** The state at one moment. Another thread than the state machine's uses it. */
    @FunctionalInterface
    interface Frozen extends AutoCloseable {
        /**
         * Writes the state of that moment, in the format of {@link SnapshotFormat#save}.
         *
         * @param out the target; do not close it
         * @throws IOException if {@code out} fails
         */
        void save(OutputStream out) throws IOException;

        /** Releases the resources of the view. Called once, even if the snapshot failed. */
        @Override
        default void close() {}
    }
}

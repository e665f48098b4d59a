package io.quorate.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;

/**
 * Writes the state to a stream and reads it back. Implement it only for a custom format, or for a view of the state that does
 * not block commands.
 *
 * @param <S> the state's type
 */
public interface SnapshotFormat<S> {
    /**
     * Writes the whole state. Equal states must produce equal bytes on every replica, so use sorted maps, and no clock or
     * random numbers. Replicas compare their snapshots and report differences in their health. A node can fetch identical
     * snapshots from several replicas in parallel.
     *
     * @param state the state
     * @param out the target; do not close it
     * @throws IOException if {@code out} fails; any other exception fails only this snapshot
     */
    void save(S state, OutputStream out) throws IOException;

    /**
     * Reads a state. The replica has already {@linkplain StateMachine#of discarded} its previous one.
     *
     * <p>If loading fails, operators see the exception's message, and the replica stops applying and answering until restarted
     * with a release that can read the state.
     *
     * @param in the bytes that {@link #save save} or a {@link Frozen} wrote, in this or an older application release
     * @return the state
     * @throws IOException if {@code in} fails or holds other data, such as a newer release's state
     */
    S load(InputStream in) throws IOException;

    /**
     * Returns a view of the state that later commands do not change, so that clients need not wait for a snapshot or a
     * state check. This method should be quick. A replica opens one view at a time.
     *
     * @param state the state
     * @return the view, or empty to make the replica call {@link #save save} while commands wait
     */
    default Optional<Frozen> freeze(S state) {
        return Optional.empty();
    }

    /** A point-in-time view of the state, used on a thread other than the applier. */
    @FunctionalInterface
    interface Frozen extends AutoCloseable {
        /**
         * Writes the frozen state as {@link SnapshotFormat#save SnapshotFormat.save} would. Replicas compare these bytes.
         *
         * @param out the target; do not close it
         * @throws IOException if {@code out} fails
         */
        void save(OutputStream out) throws IOException;

        /** Releases the view's resources. Called once, even if the snapshot failed. */
        @Override
        default void close() {}
    }
}

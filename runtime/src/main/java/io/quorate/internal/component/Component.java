package io.quorate.internal.component;

import java.util.Optional;

/**
 * A part of a replica that takes part in its life cycle. The assembly lists all of them, and the loop calls them.
 *
 * <p>A component gets its collaborators through its constructor. It does not know the loop, and calls upward only through
 * {@code ReplicaControl} or a callback that it was given. A disabled feature is a null object, such as {@code Pilot.NONE}.
 *
 * <p>A new component needs a line in {@code ReplicaAssembly.listComponents}, whose condition determines when it receives
 * ticks:
 *
 * <ul>
 *   <li>Always: even while the disk hangs and after a halt. Client deadlines depend on this.
 *   <li>{@code hears}: while the disk responds, until the replica halts or closes.
 *   <li>{@code takesPart}: like {@code hears}, but only within an epoch, so {@code CurrentEpoch.get} is safe.
 * </ul>
 */
public interface Component {
    /** Registers the handlers for its messages, once. */
    default void register(Routes routes) {}

    /** Advances time by one tick. */
    default void tick() {}

    /** False while the next tick would continue some work. The replica naps only if all components are idle. */
    default boolean isIdle() {
        return true;
    }

    /** Returns what an operator should know although the replica serves. */
    default Optional<Note> healthNote() {
        return Optional.empty();
    }

    /** Answers all who wait for the state machine, which has failed. The log and the protocol continue. Any client may see the reason. */
    default void degraded(String reason) {}

    /** Answers all who wait, because the replica has closed or halted. */
    default void end(String reason) {
        degraded(reason);
    }
}

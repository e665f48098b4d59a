package io.quorate.internal.component;

import java.util.Optional;

/** A part of a replica that takes part in its life cycle. The assembly lists all of them, and the loop calls them. */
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

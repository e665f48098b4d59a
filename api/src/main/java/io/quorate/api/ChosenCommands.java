package io.quorate.api;

import java.util.Objects;
import java.util.Set;

/** Passes the commands of some classes on to a {@link Subscriber}. */
record ChosenCommands(Set<? extends Class<?>> wanted, Subscriber subscriber) implements Subscriber {
    ChosenCommands {
        Objects.requireNonNull(subscriber, "subscriber");
        wanted = Set.copyOf(wanted);
        if (wanted.isEmpty()) {
            throw new IllegalArgumentException("name at least one command, or subscribe without the set to get all");
        }
    }

    @Override
    public void applied(long index, Command<?, ?> command) {
        if (wanted.stream().anyMatch(type -> type.isInstance(command))) {
            subscriber.applied(index, command);
        }
    }

    @Override
    public void behind(long index) {
        subscriber.behind(index);
    }

    @Override
    public void behind(long index, String reason) {
        subscriber.behind(index, reason);
    }
}

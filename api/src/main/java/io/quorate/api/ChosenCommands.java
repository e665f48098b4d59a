package io.quorate.api;

import java.util.Objects;
import java.util.Set;

/** Passes the commands of some classes on to a {@link Subscriber} or a {@link ResultSubscriber}. */
record ChosenCommands(Set<? extends Class<?>> wanted, SubscriptionEnd subscriber)
        implements Subscriber, ResultSubscriber {
    ChosenCommands {
        Objects.requireNonNull(subscriber, "subscriber");
        wanted = Set.copyOf(wanted);
        if (wanted.isEmpty()) {
            throw new IllegalArgumentException("name at least one command, or subscribe without the set to get all");
        }
    }

    private boolean wants(Command<?, ?> command) {
        return wanted.stream().anyMatch(type -> type.isInstance(command));
    }

    @Override
    public void applied(long index, Command<?, ?> command) {
        if (wants(command)) {
            ((Subscriber) subscriber).applied(index, command);
        }
    }

    @Override
    public void applied(long index, Command<?, ?> command, Object result) {
        if (wants(command)) {
            ((ResultSubscriber) subscriber).applied(index, command, result);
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

package io.quorate.client.internal;

import io.quorate.api.Command;
import io.quorate.api.ResultSubscriber;
import io.quorate.api.Subscriber;
import io.quorate.api.SubscriptionEnd;
import io.quorate.internal.format.AnswerReader;
import io.quorate.internal.format.CommandFormat;
import io.quorate.internal.messages.RemoteAnswer.Applied;
import io.quorate.internal.messages.RemoteCodec;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A subscriber of the application, and what it wants. One that wants all commands may keep a copy of the state, so it gets a
 * command whole or not at all.
 *
 * @param wanted the classes of the commands, or their supertypes; empty for all commands
 * @param calls a {@link ResultSubscriber} if it wants results, and otherwise a {@link Subscriber}
 */
record RemoteSubscriber(Optional<Set<Class<?>>> wanted, boolean withResults, SubscriptionEnd calls) {
    /** A decoded command with its result, which may be null. */
    record Event(Command<?, ?> command, Object result) {}

    RemoteSubscriber {
        Objects.requireNonNull(calls, "subscriber");
        if (wanted.filter(Set::isEmpty).isPresent()) {
            throw new IllegalArgumentException("name at least one command, or subscribe without the set to get all");
        }
    }

    void deliver(long index, Event event) {
        if (withResults) {
            ((ResultSubscriber) calls).applied(index, event.command, event.result);
        } else {
            ((Subscriber) calls).applied(index, event.command);
        }
    }

    /** Returns nothing for a command that is not wanted. Throws if a wanted one or its result cannot be read. */
    Optional<Event> decode(Applied one, CommandFormat format, AnswerReader reader) {
        Optional<Command<?, ?>> command = wanted.isEmpty()
                ? Optional.of(format.decode(one.command().asReadOnlyBuffer()))
                : format.find(one.command().asReadOnlyBuffer())
                        .filter(type -> wanted.get().stream().anyMatch(named -> named.isAssignableFrom(type)))
                        .flatMap(type -> reader.command(one.command()));
        return command.map(known -> new Event(
                known,
                one.result()
                        .map(bytes -> reader.result(known, one.index(), RemoteCodec.array(bytes)))
                        .orElse(null)));
    }
}

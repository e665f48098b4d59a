package io.quorate.client.internal;

import io.quorate.api.Command;
import io.quorate.api.Subscriber;
import io.quorate.internal.format.AnswerReader;
import io.quorate.internal.format.CommandFormat;
import io.quorate.internal.messages.RemoteAnswer.Applied;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A subscriber of the application, and what it wants. One that wants all commands may keep a copy of the state, so it gets a
 * command whole or not at all.
 *
 * @param wanted the classes of the commands, or their supertypes; empty for all commands
 */
record RemoteSubscriber(Optional<Set<Class<?>>> wanted, Subscriber calls) {
    RemoteSubscriber {
        Objects.requireNonNull(calls, "subscriber");
        if (wanted.filter(Set::isEmpty).isPresent()) {
            throw new IllegalArgumentException("name at least one command, or subscribe without the set to get all");
        }
    }

    /** Returns nothing for a command that is not wanted. Throws if a wanted one cannot be read. */
    Optional<Command<?, ?>> decode(Applied one, CommandFormat format, AnswerReader reader) {
        return wanted.isEmpty()
                ? Optional.of(format.decode(one.command().asReadOnlyBuffer()))
                : format.find(one.command().asReadOnlyBuffer())
                        .filter(type -> wanted.get().stream().anyMatch(named -> named.isAssignableFrom(type)))
                        .flatMap(type -> reader.command(one.command()));
    }
}

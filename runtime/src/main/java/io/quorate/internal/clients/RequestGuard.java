package io.quorate.internal.clients;

import io.quorate.api.Command;
import io.quorate.api.Query;
import io.quorate.internal.clients.RightNames.Rights;
import io.quorate.internal.format.CommandFormat;
import io.quorate.internal.format.Nulls;
import io.quorate.internal.format.QueryFormat;
import io.quorate.internal.messages.RemoteRequest;
import io.quorate.internal.session.SessionEntry;
import io.quorate.spi.MalformedException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Checks the commands and queries of remote clients. Each method throws if it refuses one; code of the application may
 * throw anything.
 *
 * @param mostBytes the value of {@code limits.command-bytes}
 */
record RequestGuard(CommandFormat commands, QueryFormat queries, int mostBytes) {
    /** Far above the sequence of any real session, and far below an overflow. */
    private static final long MOST_SEQUENCE = 1L << 60;

    /**
     * An entry that every replica can apply.
     *
     * @param version the version of the application that all members need for it
     */
    record Entry(ByteBuffer payload, int version) {}

    /** A refusal whose message is the whole reason for the client. */
    static final class Refusal extends RuntimeException {
        Refusal(String reason) {
            super(reason, null, false, false);
        }
    }

    /** Returns the entry of a session for a command. */
    Entry entry(RemoteRequest.Propose request, Rights rights) {
        if (request.settled() >= request.sequence() || request.sequence() > MOST_SEQUENCE) {
            throw new Refusal("invalid sequence " + request.sequence() + " after " + request.settled());
        }
        checkRight(read(() -> commands.typeOf(request.command().duplicate())), rights);
        if (request.bytes() > mostBytes) {
            throw new Refusal("the command has " + request.bytes() + " bytes; at most " + mostBytes
                    + " are allowed (limits.command-bytes)");
        }
        Command<?, ?> command =
                withoutNull(read(() -> commands.decode(request.command().asReadOnlyBuffer())));
        // The bytes may spell out the default of a new component. It needs no new version, but an older replica
        // could not read them.
        byte[] bytes = commands.hasVersionedComponents(command)
                ? commands.encode(command, mostBytes)
                : request.command().array();
        byte[] payload = SessionEntry.command(request.session(), request.sequence(), request.settled(), bytes);
        return new Entry(ByteBuffer.wrap(payload), commands.version(command));
    }

    /** Returns the entry that ends the use of a session. */
    byte[] settlement(RemoteRequest.GiveBack request) {
        if (request.settled() >= MOST_SEQUENCE) {
            throw new Refusal("invalid sequence " + request.settled());
        }
        return SessionEntry.settlement(request.session(), request.settled());
    }

    /** Decodes a query. */
    Query<?, ?> query(ByteBuffer bytes, Rights rights) {
        checkRight(read(() -> queries.typeOf(bytes)), rights);
        return withoutNull(read(() -> queries.decode(bytes)));
    }

    private static <T> T read(Supplier<T> decoder) {
        try {
            return decoder.get();
        } catch (MalformedException e) {
            throw new MalformedException(
                    e.getMessage() + ". If the client has another release of the application, upgrade the older side");
        }
    }

    private static void checkRight(Class<?> type, Rights rights) {
        if (!rights.allows(type)) {
            throw new Refusal(rights.refusal(type));
        }
    }

    private static <T> T withoutNull(T request) {
        Optional<String> place = Nulls.find(request);
        if (place.isPresent()) {
            throw new Refusal(place.get() + " is null, which a remote client may not send; use Optional instead");
        }
        return request;
    }
}

package io.quorate.internal.clients;

import io.quorate.internal.messages.RemoteCodec;
import io.quorate.spi.Reception;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Passes each visitor to the server for its kind. A visitor that came as a client never reaches the administration. If
 * a transport cannot tell the kinds apart, the rules for administrators decide who may connect, and the first byte of a
 * frame decides who gets it.
 */
public record VisitorDispatcher(Reception administration, Reception clients) implements Reception {
    @Override
    public Optional<String> refusal(Visitor visitor) {
        return visitor.isClient() ? clients.refusal(visitor) : administration.refusal(visitor);
    }

    @Override
    public void asked(Visitor visitor, ByteBuffer request) {
        if (visitor.isClient() || (request.hasRemaining() && request.get(request.position()) == RemoteCodec.MESSAGES)) {
            clients.asked(visitor, request);
        } else {
            administration.asked(visitor, request);
        }
    }

    @Override
    public void hasRoom(Visitor visitor) {
        clients.hasRoom(visitor);
    }

    @Override
    public void left(Visitor visitor) {
        clients.left(visitor);
        administration.left(visitor);
    }
}

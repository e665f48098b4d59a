package io.quorate.internal.clients;

import io.quorate.api.Codec;
import io.quorate.internal.apply.AppliedCommands;
import io.quorate.internal.apply.Subscriptions;
import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteAnswer.Applied;
import io.quorate.internal.messages.RemoteLimits;
import io.quorate.internal.state.AppliedResults;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Turns a part of the log into the answer for a remote subscriber, of about one frame. */
final class PulledCommands implements Subscriptions.Puller, AppliedCommands.Receiver {
    /** The most that an applied command needs in an answer, in addition to its bytes. */
    private static final int OVERHEAD = 24;

    private final long id;
    private final long room;
    private final Optional<AppliedResults> results;
    private final CompletableFuture<RemoteAnswer> answer;
    private final List<Applied> commands = new ArrayList<>();
    private long bytes;
    /** The index of the first command that is left out; 0 if there is none. */
    private long end;

    /**
     * Creates a receiver for one request. Without {@code results}, the answer has none.
     *
     * @param room the largest answer that the node can hold for a client. A larger one would be repeated for ever
     */
    PulledCommands(long id, long room, Optional<AppliedResults> results, CompletableFuture<RemoteAnswer> answer) {
        this.id = id;
        this.room = room - OVERHEAD;
        this.results = results;
        this.answer = answer;
    }

    @Override
    public void pulled(AppliedCommands.Part part) {
        part.forEach(this);
        if (end > 0 && commands.isEmpty()) {
            behind(Math.max(end, results.map(AppliedResults::begin).orElse(0L)));
        } else {
            answer.complete(new RemoteAnswer.Commands(id, end > 0 ? end - 1 : part.last(), commands));
        }
    }

    @Override
    public boolean take(long index, ByteBuffer command) {
        Optional<ByteBuffer> result = results.flatMap(kept -> kept.find(index)).map(ByteBuffer::wrap);
        bytes += OVERHEAD
                + command.remaining()
                + result.map(ByteBuffer::remaining).orElse(0);
        if (bytes > most() || result.isPresent() != results.isPresent()) {
            end = index;
            return false;
        }
        commands.add(new Applied(index, ByteBuffer.wrap(Codec.bytes().decode(command)), result));
        return true;
    }

    /** Several commands take only a share of the room, which they have in common with the requests that wait. */
    private long most() {
        return commands.isEmpty()
                ? Math.min(room, RemoteLimits.VALUE_BYTES)
                : Math.min(room / 4, RemoteLimits.FRAME_BYTES);
    }

    @Override
    public void behind(long index) {
        answer.complete(new RemoteAnswer.Behind(id, index));
    }
}

package io.quorate.internal.clients;

import io.quorate.api.Codec;
import io.quorate.internal.apply.AppliedCommands;
import io.quorate.internal.apply.Subscriptions;
import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteAnswer.Applied;
import io.quorate.internal.messages.RemoteLimits;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Turns a part of the log into the answer for a remote subscriber, of about one frame. */
final class PulledCommands implements Subscriptions.Puller, AppliedCommands.Receiver {
    /** The most that an applied command needs in an answer, in addition to its bytes. */
    private static final int OVERHEAD = 24;

    private final long id;
    private final long room;
    private final CompletableFuture<RemoteAnswer> answer;
    private final List<Applied> commands = new ArrayList<>();
    private long bytes;
    /** The index of the first command that is left out; 0 if there is none. */
    private long end;

    /**
     * Creates a receiver for one request.
     *
     * @param room the largest answer that the node can hold for a client. A larger one would be repeated for ever
     */
    PulledCommands(long id, long room, CompletableFuture<RemoteAnswer> answer) {
        this.id = id;
        this.room = room - OVERHEAD;
        this.answer = answer;
    }

    @Override
    public void pulled(AppliedCommands.Part part) {
        part.forEach(this);
        if (end > 0 && commands.isEmpty()) {
            behind(end);
        } else {
            answer.complete(new RemoteAnswer.Commands(id, end > 0 ? end - 1 : part.last(), commands));
        }
    }

    @Override
    public boolean take(long index, ByteBuffer command) {
        bytes += OVERHEAD + command.remaining();
        if (bytes > max()) {
            end = index;
            return false;
        }
        commands.add(new Applied(index, ByteBuffer.wrap(Codec.bytes().decode(command))));
        return true;
    }

    /** Several commands take only a share of the room, which they have in common with the requests that wait. */
    private long max() {
        return commands.isEmpty()
                ? Math.min(room, RemoteLimits.VALUE_BYTES)
                : Math.min(room / 4, RemoteLimits.FRAME_BYTES);
    }

    @Override
    public void behind(long index) {
        answer.complete(new RemoteAnswer.Behind(id, index));
    }
}

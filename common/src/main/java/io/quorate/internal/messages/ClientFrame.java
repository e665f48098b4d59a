package io.quorate.internal.messages;

import io.quorate.spi.MalformedException;
import io.quorate.spi.wire.WireInput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads the frame of a client. It creates no object for a command, and copies none. */
public final class ClientFrame {
    private final ByteBuffer frame;
    private final WireInput in;
    private final List<FramePart> parts = new ArrayList<>();

    // The run that may still grow.
    private long id;
    private long session;
    private long sequence;
    private long settled;
    private int[] bounds = new int[2];
    private int count;

    private ClientFrame(ByteBuffer frame) {
        this.frame = frame;
        this.in = new WireInput(frame);
    }

    /**
     * Returns the parts of a frame, in order. The runs keep its bytes.
     *
     * @throws MalformedException if any part is invalid
     */
    public static List<FramePart> read(ByteBuffer frame) {
        ByteBuffer own = frame.hasArray()
                ? frame.duplicate()
                : ByteBuffer.allocate(frame.remaining()).put(frame.duplicate()).flip();
        return new ClientFrame(own).readAll();
    }

    private List<FramePart> readAll() {
        if (in.number() != RemoteCodec.MESSAGES) {
            throw new MalformedException("this is not the frame of a client");
        }
        for (int requests = 0; in.remaining() > 0; requests++) {
            if (requests == RemoteLimits.FRAME_REQUESTS) {
                throw new MalformedException("more than " + RemoteLimits.FRAME_REQUESTS + " requests in a frame");
            }
            int number = in.number(Integer.MAX_VALUE);
            if (number == RemoteCodec.PROPOSE) {
                readCommand();
            } else {
                endRun();
                parts.add(RemoteCodec.REQUESTS.read(number, in));
            }
        }
        endRun();
        return parts;
    }

    /** Reads the fields of a {@link RemoteRequest.Propose}. */
    private void readCommand() {
        long nextId = in.number();
        long nextSession = in.number();
        long nextSequence = in.number();
        long nextSettled = in.number();
        if (count == 0
                || nextId != id + count
                || nextSession != session
                || nextSequence != sequence + count
                || nextSettled != settled) {
            endRun();
            id = nextId;
            session = nextSession;
            sequence = nextSequence;
            settled = nextSettled;
        }
        int length = in.number(in.remaining());
        if (length > in.remaining()) {
            throw new MalformedException(length + " bytes are missing; only " + in.remaining() + " are left");
        }
        int begin = frame.limit() - in.remaining();
        if (2 * count == bounds.length) {
            bounds = Arrays.copyOf(bounds, 2 * bounds.length);
        }
        bounds[2 * count] = frame.arrayOffset() + begin;
        bounds[2 * count++ + 1] = frame.arrayOffset() + begin + length;
        in.resetTo(frame.position(begin + length), frame.remaining());
    }

    private void endRun() {
        if (count > 0) {
            int[] own = Arrays.copyOf(bounds, 2 * count);
            parts.add(new CommandRun(id, session, sequence, settled, frame.array(), own, count));
            count = 0;
        }
    }
}

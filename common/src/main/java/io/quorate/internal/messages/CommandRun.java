package io.quorate.internal.messages;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Commands of one session that follow each other in a frame, with consecutive numbers and sequences. A node admits, checks and
 * proposes them together, and reads them where they are. Positions count from 0. Immutable.
 */
public final class CommandRun implements FramePart {
    private final long id;
    private final long session;
    private final long sequence;
    private final long settled;
    private final byte[] frame;
    /** The begin and the end of each command in the frame. */
    private final int[] bounds;

    private final int count;
    private final int bytes;

    CommandRun(long id, long session, long sequence, long settled, byte[] frame, int[] bounds, int count) {
        this.id = id;
        this.session = session;
        this.sequence = sequence;
        this.settled = settled;
        this.frame = frame;
        this.bounds = bounds;
        this.count = count;
        int sum = 0;
        for (int position = 0; position < count; position++) {
            sum += bounds[2 * position + 1] - bounds[2 * position];
        }
        this.bytes = sum;
    }

    public int count() {
        return count;
    }

    /** Returns the number of the request at a position. */
    public long id(int position) {
        return id + position;
    }

    public long session() {
        return session;
    }

    public long sequence(int position) {
        return sequence + position;
    }

    /** Returns the sequence up to which the client needs no answers. */
    public long settled() {
        return settled;
    }

    /** Returns the size of all commands. */
    public int bytes() {
        return bytes;
    }

    public int bytes(int position) {
        return bounds[2 * position + 1] - bounds[2 * position];
    }

    /** Returns a new view for {@link #command}. It is not read-only, and must not be changed. */
    public ByteBuffer view() {
        return ByteBuffer.wrap(frame);
    }

    /** Moves a view to a command, and returns it. */
    public ByteBuffer command(int position, ByteBuffer view) {
        return view.limit(bounds[2 * position + 1]).position(bounds[2 * position]);
    }

    /** Returns the commands in [from, to), in the same frame. */
    public CommandRun part(int from, int to) {
        return to - from == count ? this : at(from, frame, Arrays.copyOfRange(bounds, 2 * from, 2 * to), to - from);
    }

    /** Returns the command at a position alone, with other bytes. */
    public CommandRun replaced(int position, byte[] command) {
        return at(position, command, new int[] {0, command.length}, 1);
    }

    private CommandRun at(int from, byte[] other, int[] within, int length) {
        return new CommandRun(id(from), session, sequence(from), settled, other, within, length);
    }

    /** Returns the same commands, in a copy if their frame takes more memory than they count for. */
    public CommandRun trimmed() {
        if (frame.length <= bytes + count * RemoteLimits.OVERHEAD) {
            return this;
        }
        int[] moved = new int[2 * count];
        Arrays.setAll(moved, i -> bounds[i] - bounds[0]);
        return at(0, Arrays.copyOfRange(frame, bounds[0], bounds[2 * count - 1]), moved, count);
    }
}

package io.quorate.raft;

import io.quorate.api.NodeId;
import io.quorate.spi.Ballot;
import io.quorate.spi.MalformedException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The state that a node stores in addition to its log (Raft paper, figure 2, "persistent state"). Format on disk, with numbers in
 * big endian:
 *
 * <pre>
 * byte version = 1 | long term | long decided | byte length of the name, 0 for no vote | name, ASCII
 * </pre>
 *
 * @param term the current term; never decreases
 * @param votedFor the node that received this node's vote in that term; set at most once per term
 * @param decided an index up to which the log is decided. The paper does not store it. With it, a restarted node keeps
 *     its decided entries, even if all other nodes have lost theirs
 */
record RaftState(long term, Optional<NodeId> votedFor, long decided) {
    /** The state before the first start. */
    static final RaftState INITIAL = new RaftState(0, Optional.empty(), 0);

    /** The first term of an epoch that names its first leader. */
    static final long FIRST_TERM = 1;

    private static final byte VERSION = 1;
    private static final int LENGTH = 1 + 2 * Long.BYTES;
    private static final int HEAD = LENGTH + 1;

    /** Returns the state in a later term, in which this node has not voted. */
    RaftState in(long later) {
        return later > term ? new RaftState(later, Optional.empty(), decided) : this;
    }

    RaftState votingFor(NodeId candidate) {
        return new RaftState(term, Optional.of(candidate), decided);
    }

    RaftState decidedUpTo(long index) {
        return new RaftState(term, votedFor, index);
    }

    byte[] encode() {
        String name = votedFor.isPresent() ? votedFor.get().text() : "";
        byte[] bytes = new byte[HEAD + name.length()];
        bytes[0] = VERSION;
        ByteBuffer.wrap(bytes, 1, 2 * Long.BYTES).putLong(term).putLong(decided);
        bytes[LENGTH] = (byte) name.length();
        for (int i = 0; i < name.length(); i++) {
            bytes[HEAD + i] = (byte) name.charAt(i);
        }
        return bytes;
    }

    /**
     * Decodes the result of {@link #encode}.
     *
     * @throws MalformedException if the bytes have another format
     */
    static RaftState decode(byte[] bytes) {
        require(bytes.length >= HEAD, "raft state is too short: " + bytes.length + " bytes");
        require(bytes[0] == VERSION, "raft state has version " + bytes[0] + "; this build reads version " + VERSION);
        require(bytes[LENGTH] == bytes.length - HEAD, "raft state has a name of the wrong length");
        ByteBuffer numbers = ByteBuffer.wrap(bytes, 1, 2 * Long.BYTES);
        RaftState state = new RaftState(numbers.getLong(), name(bytes), numbers.getLong());
        require(state.term >= 0 && state.decided >= 0, "raft state has a negative number: " + state);
        return state;
    }

    private static Optional<NodeId> name(byte[] bytes) {
        char[] name = new char[bytes.length - HEAD];
        for (int i = 0; i < name.length; i++) {
            name[i] = (char) (bytes[HEAD + i] & 0xFF);
        }
        try {
            return name.length == 0 ? Optional.empty() : Optional.of(NodeId.of(new String(name)));
        } catch (IllegalArgumentException e) {
            throw new MalformedException("raft state: " + e.getMessage());
        }
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new MalformedException(message);
        }
    }

    Ballot ballot() {
        return new Ballot(term, 0, votedFor);
    }
}

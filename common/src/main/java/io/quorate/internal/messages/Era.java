package io.quorate.internal.messages;

/**
 * Names a part of the log that one leader has written. All replicas of one history find the same eras, so a client can ask if
 * an entry that it has seen is still the same one.
 *
 * @param first an index of the era; its first one, unless the node knows only a snapshot of its beginning
 * @param leader stands for the round of the leader; 0 if it is not known
 * @param mark tells apart two eras of the same round, in different histories; 0 if it is not known
 */
public record Era(long first, long leader, long mark) {
    /** What a client knows of the log of a node that tells no eras. */
    public static final Era UNKNOWN = new Era(0, 0, 0);

    /** True if one index cannot be in both eras. */
    public boolean differsFrom(Era other) {
        return differ(leader, other.leader) || differ(mark, other.mark);
    }

    /** Returns this era with the mark of another description of it. A node that began with a snapshot lacks the mark. */
    public Era completedBy(Era other) {
        return mark == 0 && leader != 0 && leader == other.leader ? new Era(first, leader, other.mark) : this;
    }

    private static boolean differ(long one, long other) {
        return one != 0 && other != 0 && one != other;
    }
}

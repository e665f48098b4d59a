package io.quorate.internal.state;

import io.quorate.internal.data.EpochRound;
import io.quorate.internal.data.InitialCluster;
import io.quorate.internal.data.LeaderRound;
import io.quorate.internal.data.TimeStamp;
import io.quorate.internal.messages.Era;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Tells if a client has seen entries that this log does not have, although it has others at their indexes. That happens when
 * an operator puts older directories back, which keeps the identity of the cluster.
 *
 * <p>Such a cluster must elect a leader, so its next entry begins an {@link Era}. Either the lost history had another round
 * there, or its leader's first stamp had other readings of the clocks. These need not be right or rise. This object knows the
 * eras since the snapshot with which the replica began. Runs on the applier's lane.
 */
public final class LogEras {
    private static final int MAX = 4_096;

    private final NavigableMap<Long, Era> eras = new TreeMap<>();
    private volatile Era newest = Era.UNKNOWN;

    // The newest era has these. A replay of earlier entries changes nothing.
    private long epoch;
    private long round;
    private LeaderRound stamps = LeaderRound.NONE;

    /** False if {@link #entry} would change nothing. */
    boolean mayBegin(long ofEpoch, long ofRound) {
        return ofEpoch != epoch || ofRound != round;
    }

    /** Notes an entry other than a stamp, with the round that its protocol has given it. */
    void entry(long index, long ofEpoch, long ofRound) {
        if (mayBegin(ofEpoch, ofRound) && index > newest.first()) {
            epoch = ofEpoch;
            round = ofRound;
            begin(index, 0);
        }
    }

    /** Notes a stamp in one step, because another thread may tell a client each value of {@link #newest}. */
    void stamp(long index, EpochRound written, TimeStamp stamp) {
        if (stamp.round().equals(stamps)) {
            entry(index, written.epoch(), written.round());
        } else if (index > newest.first()) {
            epoch = written.epoch();
            round = written.round();
            stamps = stamp.round();
            begin(index, InitialCluster.fingerprint(stamp.calendar() + " " + stamp.passed()));
        }
    }

    /** Notes that the replica continues after a snapshot. Any number of eras may have ended before its last entry. */
    void jump(long index, long ofEpoch, long ofRound, LeaderRound ofStamps) {
        if ((ofEpoch != epoch || ofRound != round || !ofStamps.equals(stamps)) && index > newest.first()) {
            epoch = ofEpoch;
            round = ofRound;
            stamps = ofStamps;
            eras.clear();
            begin(index, 0);
        }
    }

    /**
     * The text is a format: nodes of all releases must compute the same number. Round 0 names no leader: a snapshot that ends
     * with a stop-sign has it, while the replicas that applied this entry know its real round.
     */
    private void begin(long index, long mark) {
        String leader = epoch + " " + round + " " + stamps.epoch() + " "
                + stamps.round().number();
        newest = new Era(index, round == 0 ? 0 : InitialCluster.fingerprint(leader), mark);
        eras.put(index, newest);
        if (eras.size() > MAX) {
            eras.pollFirstEntry();
        }
    }

    /** Returns the era of the last applied entry. Any thread may call this. */
    public Era newest() {
        return newest;
    }

    /** Returns the era of an applied entry. */
    public Era at(long index) {
        Map.Entry<Long, Era> found = eras.floorEntry(index);
        return found == null ? Era.UNKNOWN : found.getValue();
    }
}

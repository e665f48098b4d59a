package io.quorate.benchmarks.run;

import io.quorate.benchmarks.trial.Candidate;
import io.quorate.benchmarks.trial.Load;
import io.quorate.benchmarks.trial.Measurement;
import java.util.LinkedHashMap;
import java.util.Map;

/** Compares a throughput with the limit that the delay of the links sets. */
final class Distance {
    /** The name of the figure: the throughput, divided by the limit. */
    static final String SHARE = "share_of_distance";

    static final String EXPLANATION =
            "Share of what the distance allows: W open requests allow at most W per round trip"
                    + " at the leader, and at a follower that is a majority together with the leader. A follower among"
                    + " more than three replicas adds a round trip, and so does a remote client.";

    private Distance() {}

    /** Adds the share to the figures of a closed loop whose requests cross a link with a delay. */
    static Measurement withShare(Cell cell, String candidate, Measurement measurement) {
        Load load = measurement.load();
        String name = Candidates.nameIn(candidate);
        int toReplica = name.endsWith(Candidate.REMOTE) ? 1 : 0;
        int toLeader = name.contains(Candidate.FOLLOWER) && cell.replicas() > 3 ? 1 : 0;
        int toMajority = cell.replicas() > 1 ? 1 : 0;
        double minSeconds =
                (toReplica + toLeader + toMajority) * 2L * cell.delay().toNanos() / 1e9;
        if (minSeconds == 0 || load.kind() == Load.Kind.OPEN) {
            return measurement;
        }
        Map<String, Double> figures = new LinkedHashMap<>(measurement.figures());
        figures.put(SHARE, measurement.figure(Measurement.OPS) * minSeconds / load.amount());
        return new Measurement(load, figures);
    }
}

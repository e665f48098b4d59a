package io.quorate.system.sim;

import io.quorate.testkit.sim.SimNode;
import java.util.List;

/** Stops some threads of a simulated replica for a while. */
public final class Hang {
    private Hang() {}

    public static void applier(SimNode node, long micros) {
        node.hang(lanes -> List.of(lanes.applier()), micros);
    }

    public static void writer(SimNode node, long micros) {
        node.hang(lanes -> List.of(lanes.writer()), micros);
    }

    public static void snapshots(SimNode node, long micros) {
        node.hang(lanes -> List.of(lanes.snapshots(), lanes.exports()), micros);
    }

    public static void reports(SimNode node, long micros) {
        node.hang(lanes -> List.of(lanes.reports()), micros);
    }
}

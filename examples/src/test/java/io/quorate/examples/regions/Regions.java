package io.quorate.examples.regions;

import io.quorate.Quorate;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Three regions with a node and a client in each. After 10 s, the leader's region fails. */
final class Regions {
    static final Map<String, String> REGIONS = Map.of("n1", "america", "n2", "europe", "n3", "asia");

    private Regions() {}

    static void run(String protocol, long seed, PrintStream csv) {
        SimCluster cluster = new SimCluster(SimSetup.of(Quorate.with().protocol(protocol), seed));
        cluster.roundTrip("n1", "n2", 91);
        cluster.roundTrip("n1", "n3", 146);
        cluster.roundTrip("n2", "n3", 238);
        cluster.runFor(10_000);
        String leader = cluster.leader().orElseThrow();

        List<Operation> writes = new ArrayList<>();
        for (int step = 0; step < 200; step++) {
            if (step == 100) {
                cluster.begin(new Fault(0, Fault.Kind.DEAD_MACHINE, 60_000, List.of(leader), 0));
            }
            for (String node : cluster.names()) {
                writes.add(cluster.propose(node, "write " + writes.size()));
            }
            cluster.runFor(100);
        }
        cluster.runFor(5_000);
        cluster.checkHistory();

        csv.println("region,first leader,sent (ms),latency (ms)");
        for (Operation write : writes) {
            String region = REGIONS.get(write.node().text());
            String latency = write.isDecided() ? Long.toString((write.end() - write.begin()) / 1_000) : "";
            csv.printf(Locale.ROOT, "%s,%s,%d,%s%n", region, REGIONS.get(leader), write.begin() / 1_000, latency);
        }
    }
}

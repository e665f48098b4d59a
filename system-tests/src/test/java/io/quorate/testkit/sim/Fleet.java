package io.quorate.testkit.sim;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.internal.setup.AutopilotSettings;
import io.quorate.internal.setup.MemberSettings;
import io.quorate.spi.support.Ticks;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The machines of a simulated cluster with the autopilot. Later ones know only one name for all nodes. */
final class Fleet {
    static final long REPLACE_AFTER_MILLIS = 5_000;

    final SimCluster cluster;
    final SimMachines machines;
    private final Configuration genesis;

    /** Starts the first members. {@code settings} gives the section of a node by its name, at each start. */
    Fleet(SimSetup setup, Function<String, Optional<AutopilotSettings>> settings) {
        this(new SimWorld(setup, Optional.empty(), false, setup.storesState()), List.of(SimNetwork.ANY_NODE), settings);
    }

    /** Starts the first members in a given world. All nodes have the setting {@code join}, which may be empty. */
    Fleet(SimWorld world, List<String> join, Function<String, Optional<AutopilotSettings>> settings) {
        world.membership = node -> new MemberSettings(join, settings.apply(node.id.text()));
        cluster = new SimCluster(world);
        machines = new SimMachines(cluster);
        cluster.await(() -> "the first members", () -> machines.all().stream().allMatch(Fleet::serves), 60_000);
        genesis = machines.all().get(0).disk.epoch().configuration();
    }

    static Optional<AutopilotSettings> settings(int voters, String zone, int priority) {
        return Optional.of(new AutopilotSettings(voters, Ticks.ofMillis((int) REPLACE_AFTER_MILLIS), zone, priority));
    }

    static boolean serves(SimNode machine) {
        return machine.replicaStatus().filter(ReplicaStatus::canServe).isPresent();
    }

    /** Starts a node with an empty directory at a new address. */
    SimNode start(String name) {
        return start(name, machines.newPlace(NodeId.of(name)));
    }

    /** Starts a node with an empty directory. A machine at the same place is lost. */
    SimNode start(String name, NodeId place) {
        return machines.start(NodeId.of(name), place, new TreeMap<>());
    }

    /** Returns the newest decided configuration. */
    Configuration latest() {
        List<Configuration> later = cluster.world.safety.configurations();
        return later.isEmpty() ? genesis : later.get(later.size() - 1);
    }

    List<String> voters() {
        return RandomScenario.voters(latest());
    }

    List<String> standbys() {
        return latest().learners().stream().map(member -> member.id().text()).toList();
    }

    /** Returns the machines of some members, if they serve. */
    List<SimNode> serving(List<Member> members) {
        return machines.present(members).stream().filter(Fleet::serves).toList();
    }

    /** True if enough voters exist, and all members serve. */
    boolean isWhole(int voters) {
        Configuration now = latest();
        return !now.isJoint()
                && now.voters().size() >= voters
                && serving(now.members()).size() == now.members().size();
    }
}

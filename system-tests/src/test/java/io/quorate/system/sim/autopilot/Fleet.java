package io.quorate.system.sim.autopilot;

import static io.quorate.testkit.sim.SimNetwork.ANY_NODE;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.internal.setup.AutopilotSettings;
import io.quorate.internal.setup.MemberSettings;
import io.quorate.spi.support.Ticks;
import io.quorate.testkit.internal.life.SimMachines;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The machines of a simulated cluster with the autopilot. Later ones know only one name for all nodes. */
public final class Fleet {
    static final long REPLACE_AFTER_MILLIS = 5_000;

    public final SimCluster cluster;
    public final SimMachines machines;
    private final Configuration genesis;

    /** Starts the first members. {@code settings} gives the section of a node by its name, at each start. */
    public Fleet(SimSetup setup, Function<String, Optional<AutopilotSettings>> settings) {
        this(new SimWorld(setup, Optional.empty(), false, setup.storesState()), List.of(ANY_NODE), settings);
    }

    /** Starts the first members in a given world. All nodes have the setting {@code join}, which may be empty. */
    Fleet(SimWorld world, List<String> join, Function<String, Optional<AutopilotSettings>> settings) {
        world.membership = node -> new MemberSettings(join, settings.apply(node.id.text()));
        cluster = new SimCluster(world);
        machines = new SimMachines(cluster);
        cluster.await(() -> "the first members", () -> machines.all().stream().allMatch(Fleet::serves), 60_000);
        genesis = machines.all().get(0).disk.epoch().configuration();
    }

    public static Optional<AutopilotSettings> settings(int voters, String zone, int priority) {
        return Optional.of(new AutopilotSettings(voters, Ticks.ofMillis((int) REPLACE_AFTER_MILLIS), zone, priority));
    }

    public static boolean serves(SimNode machine) {
        return machine.replicaStatus().filter(ReplicaStatus::canServe).isPresent();
    }

    /** Starts a node with an empty directory at a new address. */
    public SimNode start(String name) {
        return start(name, machines.newPlace(NodeId.of(name)));
    }

    /** Starts a node with an empty directory. A machine at the same place is lost. */
    SimNode start(String name, NodeId place) {
        return machines.start(NodeId.of(name), place, new TreeMap<>());
    }

    /** Returns the newest decided configuration. */
    public Configuration latest() {
        List<Configuration> later = cluster.world.safety.configurations();
        return later.isEmpty() ? genesis : later.get(later.size() - 1);
    }

    List<String> voters() {
        return latest().voterIds().stream().map(NodeId::text).toList();
    }

    List<String> standbys() {
        return latest().learners().stream().map(member -> member.id().text()).toList();
    }

    /** Returns the machines of some members, if they serve. */
    public List<SimNode> serving(List<Member> members) {
        return machines.present(members).stream().filter(Fleet::serves).toList();
    }

    /** True if enough voters exist, and all members serve. */
    public boolean isWhole(int voters) {
        Configuration now = latest();
        return !now.isJoint()
                && now.voters().size() >= voters
                && serving(now.members()).size() == now.members().size();
    }
}

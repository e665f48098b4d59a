package io.quorate.testkit.sim;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Query;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.StateMachine;
import io.quorate.internal.admin.AdminClient;
import io.quorate.internal.data.Identity;
import io.quorate.internal.data.IdentityFormat;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.setup.MemberSettings;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.Transport;
import io.quorate.testkit.internal.engine.ProcessClocks;
import io.quorate.testkit.internal.engine.SimClocks;
import io.quorate.testkit.internal.engine.SimScheduler;
import io.quorate.testkit.internal.oracle.ObservedDisk;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Gives the tests in {@code io.quorate.system.sim} access to the package-private parts of the simulator, so that the testkit
 * need not publish them. This class only delegates: the contract of each method stands at its target.
 */
public final class SimInternals {
    /** The address that leads to any node. */
    public static final String ANY_NODE = SimNetwork.ANY_NODE;

    private SimInternals() {}

    public static World world(SimCluster cluster) {
        return new World(cluster.world);
    }

    /** Leaves it to the replicas to find that their states differ. */
    public static void expectUnequalSnapshots(SimCluster cluster) {
        cluster.world.applied.expectUnequalSnapshots();
    }

    public static Node node(SimCluster cluster, String name) {
        return new Node(cluster.node(name));
    }

    /** Runs the cluster until a condition is true, and fails if this takes too long. */
    public static void await(SimCluster cluster, Supplier<String> what, BooleanSupplier done, long maxMillis) {
        cluster.await(what, done, maxMillis);
    }

    /** Connects an operator to the node at a place. */
    public static AdminClient admin(SimCluster cluster, String place) {
        return SimOperator.at(cluster, place);
    }

    /** Starts a second process of a node, with an image of its directory. */
    public static Node startCopy(SimCluster cluster, String name, NodeId place) {
        SimDirectories directories = cluster.directories();
        return new Node(directories.startImage(cluster.node(name), directories.image(name), place));
    }

    /** Returns a client on which leases are renewed in virtual time. */
    public static Client<?> inProcess(Client<?> client, SimCluster cluster, LongSupplier identities) {
        return UserProcess.offeredBy(client, cluster, identities, () -> true);
    }

    public static <S> SimClient<S> client(
            SimCluster cluster, StateMachine<S> machine, List<String> seeds, int deadlineTicks) {
        return new SimClient<>(cluster, machine, seeds, deadlineTicks);
    }

    public static <S> SimClient<S> clientOfBalancer(
            SimCluster cluster, StateMachine<S> machine, Supplier<List<String>> backends, boolean hidesMembers) {
        return new SimClient<>(
                cluster,
                machine,
                new SimBalancer(
                        () -> backends.get().stream()
                                .map(name -> cluster.node(name).place)
                                .toList(),
                        hidesMembers));
    }

    public static void breakConnection(SimClient<?> client) {
        client.breakConnection();
    }

    public static void limitUpload(SimClient<?> client, long bytesPerSecond) {
        client.limitUpload(bytesPerSecond);
    }

    public static <R> List<R> runSeeds(LongFunction<SimSetup> setups, long from, int count, Function<SimSetup, R> run) {
        return Seeds.results(setups, from, count, run);
    }

    public static SimFailure failure(String finding, Throwable cause) {
        return new SimFailure(finding, cause);
    }

    public static SimSetup withLimits(SimSetup setup, ReplicaLimits limits) {
        return setup.with(limits);
    }

    public static boolean hasSubscribers(SimSetup setup) {
        return setup.hasSubscribers();
    }

    public static Command<Ledger, Ledger.View> ledgerCommand(String text) {
        return Ledger.command(text);
    }

    public static Query<Ledger, Ledger.View> ledgerQuery() {
        return new Ledger.Look();
    }

    /** True if the plan of a seed has the {@link Ingredient} with a name. */
    public static boolean plans(LifeSearch search, long seed, String ingredient) {
        return search.plan(seed).has(Ingredient.valueOf(ingredient));
    }

    /** The time, the network and the oracles of a cluster: a {@link SimWorld}. */
    public static final class World {
        private final SimWorld world;

        private World(SimWorld world) {
            this.world = world;
        }

        public static World of(SimSetup setup, StateMachine<?> application) {
            return new World(new SimWorld(setup, Optional.of(application), false, false));
        }

        public static World ofLedger(SimSetup setup) {
            return new World(new SimWorld(setup, Optional.empty(), false, false));
        }

        /** Creates a world whose ledger is a stored state if the seed says so. */
        public static World ofLedgerBySeed(SimSetup setup) {
            return new World(new SimWorld(setup, Optional.empty(), false, setup.storesState()));
        }

        /** Creates a world whose ledger serves remote clients. */
        public static World ofRemoteLedger(SimSetup setup) {
            return new World(new SimWorld(setup, Optional.empty(), true, false));
        }

        /** Starts the first nodes. */
        public SimCluster start() {
            return new SimCluster(world);
        }

        public SimSetup setup() {
            return world.setup;
        }

        public SimScheduler scheduler() {
            return world.scheduler;
        }

        public SimClocks clocks() {
            return world.clocks;
        }

        public void slowTasks(boolean areSlow) {
            world.hasSlowTasks = areSlow;
        }

        public void flowControl(boolean isOn) {
            world.hasFlowControl = isOn;
        }

        /** Lets the nodes run as with the storage {@code memory}, over a transport that pauses between its attempts to connect. */
        public void forgetsLogs(long redialMillis) {
            world.forgetsLogs = true;
            world.network.redialMicros = 1_000 * redialMillis;
        }

        /** Ends the checks that assume one history. */
        public void losesData() {
            world.losesData();
        }

        public void expectDegraded() {
            world.expectsDegraded = true;
        }

        public void atSetUp(Consumer<Node> change) {
            world.atSetUp = node -> change.accept(new Node(node));
        }

        public void membership(Function<Node, MemberSettings> settings) {
            world.membership = node -> settings.apply(new Node(node));
        }

        /** Describes the ledger for a remote client. */
        public StateMachine<Ledger> ledgerOfClient(SimRelease release) {
            return new Ledger(NodeId.of("client"), release, world).machine();
        }

        public void failed(String finding, Throwable cause) {
            world.failed(finding, cause);
        }

        public void disturbed() {
            world.claims.disturbed();
        }

        public void stormBegins() {
            world.claims.stormBegins();
        }

        /** Returns the decided configurations after the first one. */
        public List<Configuration> configurations() {
            return world.safety.configurations();
        }

        public Ledger.View viewAt(long index) {
            return world.applied.viewAt(index);
        }

        /** Decides whether a place can resolve an address. */
        public void names(BiPredicate<NodeId, String> resolves) {
            world.network.names = resolves;
        }

        public void roundTrip(NodeId place, long millis) {
            world.network.roundTrip(place, millis);
        }

        public void block(NodeId from, NodeId to) {
            world.network.block(from, to);
        }

        public void reset(NodeId one, NodeId other) {
            world.network.reset(one, other);
        }

        public void refuse(NodeId place, NodeId dialler, boolean refuses) {
            world.network.refuse(place, dialler, refuses);
        }

        public void closePort(NodeId place) {
            world.network.closePort(place);
        }

        public void holdFrames(NodeId place, long micros) {
            world.network.holdFrames(place, micros);
        }

        public void delay(Optional<Class<?>> kindOfMessage) {
            world.network.delay(kindOfMessage);
        }
    }

    /** A machine with its disk: a {@link SimNode}. Two objects for the same machine are equal. */
    public record Node(SimNode machine) {
        public NodeId id() {
            return machine.id;
        }

        public NodeId place() {
            return machine.place;
        }

        public Member member() {
            return SimMachines.member(machine);
        }

        public void install(StateMachine<?> release) {
            machine.install(release);
        }

        /** Wraps the transport of each further start. */
        public void around(UnaryOperator<Transport> wrapper) {
            machine.around = wrapper;
        }

        public void start() {
            machine.start();
        }

        public void close() {
            machine.close();
        }

        public void crash() {
            machine.crash();
        }

        public void pause(long micros) {
            machine.pause(micros);
        }

        public void hangApplier(long micros) {
            machine.hang(lanes -> List.of(lanes.applier()), micros);
        }

        public void hangWriter(long micros) {
            machine.hang(lanes -> List.of(lanes.writer()), micros);
        }

        public void hangSnapshots(long micros) {
            machine.hang(lanes -> List.of(lanes.snapshots(), lanes.exports()), micros);
        }

        public void hangReports(long micros) {
            machine.hang(lanes -> List.of(lanes.reports()), micros);
        }

        public void breakLedger() {
            machine.life().orElseThrow().ledger.breakDown();
        }

        public void saveOtherwise() {
            machine.saveOtherwise();
        }

        public boolean running() {
            return machine.running();
        }

        public boolean isBlank() {
            return SimMachines.isBlank(machine);
        }

        /** Returns the first configuration of the cluster to which the directory belongs. */
        public Optional<Configuration> genesis() {
            return machine.disk
                    .cell(Cell.IDENTITY)
                    .map(IdentityFormat::identity)
                    .flatMap(Identity::genesis);
        }

        public boolean isRefused() {
            return machine.isRefused();
        }

        public boolean hasTakenPart() {
            return machine.hasTakenPart();
        }

        public long epoch() {
            return machine.epoch();
        }

        public Optional<Replica<Ledger>> replica() {
            return machine.replica();
        }

        public Optional<ReplicaStatus> replicaStatus() {
            return machine.replicaStatus();
        }

        public Ledger ledger() {
            return machine.life().orElseThrow().ledger;
        }

        public Executor applier() {
            return machine.life().orElseThrow().lanes.applier();
        }

        public ProcessClocks clocks() {
            return machine.life().orElseThrow().clocks;
        }

        public ObservedDisk disk() {
            return machine.disk;
        }

        public void slowDisk(int factor) {
            machine.disk.slowness(factor);
        }

        public void syncMicros(long micros) {
            machine.life().orElseThrow().lanes.writer().delayTasks(micros);
        }

        /** Takes effect at the next start. */
        public void limitDisk(long bytesPerSecond) {
            machine.disk.bytesPerSecond = bytesPerSecond;
        }

        public void slowProcessor(double factor) {
            machine.life().orElseThrow().lanes.applier().stretchWork(factor);
        }

        public long committed() {
            return machine.disk.committed();
        }

        public void failCommitAfter(int commits) {
            machine.disk.failCommitAfter(commits);
        }

        public int commitsUntilFailure() {
            return machine.disk.commitsUntilFailure;
        }

        public void damageIndex() {
            machine.disk.hasDamagedIndex = true;
        }

        public long snapshotChanges() {
            return machine.disk.snapshots.changes();
        }

        public long snapshotsFetched() {
            return machine.disk.snapshots.fetched();
        }

        public List<SnapshotStore.Published> snapshots() {
            return machine.disk.snapshots.published();
        }
    }

    /** All machines of a cluster, and their faults: a {@link SimMachines}. */
    public static final class Machines {
        private final SimMachines machines;

        public Machines(SimCluster cluster) {
            machines = new SimMachines(cluster);
        }

        public static String places(List<Node> nodes) {
            return SimMachines.places(unwrap(nodes));
        }

        public static String text(Configuration configuration) {
            return SimMachines.text(configuration);
        }

        private static List<SimNode> unwrap(List<Node> nodes) {
            return nodes.stream().map(Node::machine).toList();
        }

        public List<Node> all() {
            return machines.all().stream().map(Node::new).toList();
        }

        public List<Node> present(List<Member> members) {
            return machines.present(members).stream().map(Node::new).toList();
        }

        public NodeId newPlace(NodeId name) {
            return machines.newPlace(name);
        }

        public Node setUp(NodeId name, NodeId place, SortedMap<NodeId, String> listed) {
            return new Node(machines.setUp(name, place, listed));
        }

        public Node start(NodeId name, NodeId place, SortedMap<NodeId, String> listed) {
            return new Node(machines.start(name, place, listed));
        }

        public Node start(NodeId name, NodeId place, List<Node> known) {
            return new Node(machines.start(name, place, unwrap(known)));
        }

        public Node move(Node node) {
            return new Node(machines.move(node.machine));
        }

        public void lose(Node node) {
            machines.lose(node.machine);
        }

        public void stop(List<Node> nodes) {
            machines.stop(unwrap(nodes));
        }

        /** Gives a machine the {@link Ailment} with a name. */
        public void impair(Node node, String ailment) {
            machines.impair(node.machine, Ailment.valueOf(ailment));
        }

        public void restartInALoop(Node node, long upMillis, long downMillis) {
            machines.restartInALoop(node.machine, upMillis, downMillis);
        }

        /** Ends the ailment of a machine, if it has one, and leaves that machine down. */
        public void cure(Node node) {
            machines.cure(node.machine);
        }

        public String statuses() {
            return machines.statuses();
        }
    }
}

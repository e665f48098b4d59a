package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.internal.data.OriginNumber;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.format.Application;
import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.spi.Admission;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.EntryRange;
import io.quorate.spi.Hello;
import io.quorate.spi.Origin;
import io.quorate.spi.Protocol;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ProtocolSetup;
import io.quorate.testkit.internal.life.SimMachines;
import io.quorate.testkit.internal.oracle.ObservedDisk;
import io.quorate.testkit.sim.SimSetup;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;

/** A simulated cluster in which a test can withhold the marker, and write entries into the leader's log as an earlier release would. */
final class MarkerCluster {
    final ShopCluster shop;

    /** While this is true, every core refuses the marker, and the trust entries that would act as one. */
    boolean withholdsMarker;

    /** While this is true, every core refuses trust entries. */
    boolean withholdsTrust;

    /** Runs once, when a leader has appended a marker. */
    Runnable atMarker = () -> {};

    private final Map<String, Protocol> cores = new TreeMap<>();
    private final Map<String, Queue<Function<Hello, RuntimeMessage>>> inboxes = new TreeMap<>();

    MarkerCluster(String protocol, long seed, StateMachine<Shop> machine, boolean withholdsMarker) {
        this.withholdsMarker = withholdsMarker;
        ProtocolFactory builtIn = Quorate.with().protocol(protocol);
        ProtocolFactory factory = proxy(
                ProtocolFactory.class,
                (self, method, args) -> method.getName().equals("create")
                        ? core(builtIn, (ProtocolSetup) args[0])
                        : method.invoke(builtIn, args));
        shop = new ShopCluster(
                SimSetup.of(factory, seed),
                machine,
                node -> node.around = real -> new InjectingTransport(real, inbox(node.id.text())));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private Protocol core(ProtocolFactory factory, ProtocolSetup setup) {
        Protocol real = factory.create(setup);
        cores.put(setup.self().text(), real);
        return proxy(
                Protocol.class,
                (self, method, args) -> method.getName().equals("propose")
                        ? propose(real, (EntryRange) args[0])
                        : method.invoke(real, args));
    }

    private Admission propose(Protocol core, EntryRange entries) {
        EntryBlock block = entries.block().orElseThrow();
        if (SystemEntry.is(SystemEntry.TRUST, block, 0) && (withholdsTrust || withholdsMarker)) {
            return Admission.OVERLOADED;
        }
        boolean isMarker = SystemEntry.is(SystemEntry.MARKER, block, 0);
        Admission admission = isMarker && withholdsMarker ? Admission.OVERLOADED : core.propose(entries);
        if (isMarker && admission == Admission.ACCEPTED) {
            Runnable once = atMarker;
            atMarker = () -> {};
            once.run();
        }
        return admission;
    }

    /** Returns the queue of messages that a node gets from its peers in addition to the real ones. */
    Queue<Function<Hello, RuntimeMessage>> inbox(String node) {
        return inboxes.computeIfAbsent(node, any -> new ArrayDeque<>());
    }

    static EntryBlock.Builder put(Origin origin, long sequence, String name) {
        Application<Shop> application = new Application<>(Shop.plain(Shop.Release.FIXED, false));
        return new EntryBlock.Builder()
                .add(origin, sequence, application.commands().encode(new Shop.Put(name)));
    }

    /** Returns a process of a node that has preceded all real ones. */
    Origin earlierProcess(String node) {
        long directory =
                OriginNumber.directory(SimMachines.member(shop.sim.node(node)).incarnation());
        return new Origin(NodeId.of(node), directory << 40);
    }

    Protocol leaderCore() {
        return cores.get(shop.leader());
    }

    /** Appends an entry to the leader's log, and returns its index. The simulation does not advance. */
    long append(EntryBlock.Builder entry) {
        Protocol core = leaderCore();
        assertThat(core.propose(EntryRange.of(0, entry.build()))).isEqualTo(Admission.ACCEPTED);
        return core.status().last();
    }

    long appendOfLeader(byte[] payload) {
        return append(
                new EntryBlock.Builder().addOfSession(earlierProcess(shop.leader()), SystemEntry.OF_LEADER, payload));
    }

    /** Returns the indexes of the leaders' own entries of one kind in a node's log. */
    List<Long> indexes(String node, byte kind) {
        ObservedDisk disk = shop.sim.node(node).disk;
        return all(disk)
                .filter(index -> SystemEntry.is(kind, disk.entry(index), 0))
                .boxed()
                .toList();
    }

    /** Returns the indexes of the clients' commands in a node's log. */
    List<Long> commands(String node) {
        ObservedDisk disk = shop.sim.node(node).disk;
        return all(disk)
                .filter(index -> disk.entry(index).kind(0) == EntryKind.COMMAND
                        && disk.entry(index).sequence(0) != SystemEntry.OF_LEADER)
                .boxed()
                .toList();
    }

    private static LongStream all(ObservedDisk disk) {
        return LongStream.rangeClosed(disk.base().index() + 1, disk.last());
    }

    /** Crashes all nodes, and starts them with a release. */
    void restartAll(StateMachine<Shop> release) {
        shop.sim.names().stream().filter(shop.sim::isUp).toList().forEach(shop.sim::crash);
        shop.sim.names().forEach(node -> shop.sim.restart(node, release));
    }

    /** Waits until all nodes serve, and asserts that they have the same lines. */
    void assertAllShow(String... lines) {
        shop.untilAllServe();
        shop.sim.names().forEach(node -> assertThat(shop.view(node)).as(node).containsExactly(lines));
    }
}

package io.quorate.system.sim.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.NodeId;
import io.quorate.internal.setup.AutopilotSettings;
import io.quorate.spi.Transport;
import io.quorate.spi.support.Ticks;
import io.quorate.system.Repository;
import io.quorate.testkit.ForwardingTransport;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimSetup;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Plays the kubelets and the name server for the pods of {@code examples/kubernetes}, while a client writes. A deleted pod runs
 * on through its {@code preStop} hook. A pod is ready after one good probe, and no longer after three bad ones. Each pod has a
 * new IP address, which the others learn when their DNS cache expires.
 */
final class Pods {
    static final long PRE_STOP_MILLIS = 1_000 * Long.parseLong(manifest("command: \\[sleep, \"(\\d+)\"]"));
    static final long PROBE_MILLIS = 1_000 * Long.parseLong(manifest("(?s)readinessProbe:.*?periodSeconds: (\\d+)"));
    /** The cache of the image. */
    static final long SHORT_CACHE_MILLIS = 1_000 * Long.parseLong(value("container/dns.security", "cache.ttl=(\\d+)"));

    private static final int FAILURE_THRESHOLD = 3;
    private static final long STEP_MILLIS = 250;

    /** The object in the API server. */
    static final class Pod {
        final int revision;
        private Optional<SimNode> node = Optional.empty();
        private long startsAt;
        private long probeAt;
        private long endsAt = Long.MAX_VALUE;
        private int failures = FAILURE_THRESHOLD;

        private Pod(int revision) {
            this.revision = revision;
        }

        boolean isTerminating() {
            return endsAt != Long.MAX_VALUE;
        }

        boolean isReady() {
            return failures < FAILURE_THRESHOLD && !isTerminating();
        }
    }

    /** Dials a wrong address for each name that the DNS cache still has. */
    private final class CachedNames extends ForwardingTransport {
        private Map<NodeId, String> wanted = Map.of();
        private Map<NodeId, String> dialled = Map.of();
        private final Map<String, Long> staleUntil = new HashMap<>();

        CachedNames(Transport transport) {
            super(transport);
        }

        boolean isStale(String address) {
            return staleUntil.getOrDefault(address, 0L) > cluster.nowMillis();
        }

        @Override
        public void dial(Map<NodeId, String> peers) {
            wanted = peers;
            Map<NodeId, String> next = new TreeMap<>(peers);
            next.replaceAll((node, address) -> isStale(address) ? "old-" + address : address);
            if (!next.equals(dialled)) {
                dialled = next;
                super.dial(next);
            }
        }
    }

    final Fleet fleet;
    final SimCluster cluster;
    final Map<String, Pod> all = new TreeMap<>();
    /** The machine of the last pod of each name, which has its volume. */
    final Map<String, SimNode> volumes = new TreeMap<>();

    /** True if {@code address} is the IP address of the pod, and not its name. */
    boolean usesPodIp;

    long cacheMillis = SHORT_CACHE_MILLIS;
    int voters = Integer.parseInt(value("kubernetes/node.conf", "autopilot.voters = (\\d+)"));
    Runnable controller = () -> {};
    /** The longest time in which the cluster has decided nothing. */
    long longestGapMillis;

    private final Map<NodeId, CachedNames> caches = new LinkedHashMap<>();
    private long decided;
    private long decidedAt;

    /** Starts the first members, and waits until they are ready. */
    Pods(String protocol, int replaceAfterMillis) {
        int replicas = Integer.parseInt(manifest("replicas: (\\d+)"));
        assertThat(manifest("publishNotReadyAddresses: (\\w+)")).isEqualTo("true");
        SimSetup setup = SimSetup.of(Quorate.with().protocol(protocol), Long.getLong("quorate.seed", 1));
        fleet = new Fleet(
                setup.withNodes(replicas),
                node -> Optional.of(new AutopilotSettings(voters, Ticks.ofMillis(replaceAfterMillis), "", 1)));
        cluster = fleet.cluster;
        cluster.world.network.names = (place, address) ->
                !caches.containsKey(place) || !caches.get(place).isStale(address);
        // The first processes have no DNS cache, so the pods begin with a restart.
        for (String name : cluster.names()) {
            cluster.crash(name);
            volumes.put(name, cluster.node(name));
            create(name, 0, 0);
        }
        decidedAt = cluster.nowMillis();
        await(60_000, () -> all.values().stream().allMatch(Pod::isReady));
        longestGapMillis = 0;
    }

    static String manifest(String expression) {
        return value("kubernetes/kv.yaml", expression);
    }

    private static String value(String file, String expression) {
        Matcher found =
                Pattern.compile(expression).matcher(Repository.read(Repository.ROOT.resolve("examples/" + file)));
        assertThat(found.find()).as("%s has %s", file, expression).isTrue();
        return found.group(1);
    }

    /** Creates a pod whose process starts after some time. */
    void create(String name, int revision, long startMillis) {
        Pod pod = new Pod(revision);
        pod.startsAt = cluster.nowMillis() + startMillis;
        all.put(name, pod);
    }

    void delete(String name) {
        Pod pod = all.get(name);
        pod.endsAt = Math.min(pod.endsAt, cluster.nowMillis() + PRE_STOP_MILLIS);
    }

    /** Ends a pod at once, as the loss of its machine does. */
    void kill(String name) {
        all.remove(name).node.ifPresent(SimNode::crash);
    }

    void loseVolume(String name) {
        kill(name);
        fleet.machines.lose(volumes.remove(name));
    }

    void await(long millis, BooleanSupplier done) {
        assertThat(runUntil(millis, done)).as(fleet.machines::statuses).isTrue();
    }

    boolean runUntil(long millis, BooleanSupplier done) {
        for (long end = cluster.nowMillis() + millis; cluster.nowMillis() < end; ) {
            controller.run();
            List.copyOf(all.keySet()).forEach(name -> kubelet(name, all.get(name)));
            caches.values().forEach(cache -> cache.dial(cache.wanted));
            write();
            cluster.runFor(STEP_MILLIS);
            if (done.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }

    private void kubelet(String name, Pod pod) {
        long now = cluster.nowMillis();
        if (now >= pod.endsAt) {
            if (pod.node.filter(SimNode::running).isPresent()) {
                pod.node.orElseThrow().close();
            } else {
                all.remove(name);
                pod.node.ifPresent(node -> caches.remove(node.place));
            }
        } else if (pod.node.isEmpty() && now >= pod.startsAt) {
            pod.node = Optional.of(start(name));
            pod.probeAt = now + PROBE_MILLIS / 2;
        } else if (pod.node.isPresent() && now >= pod.probeAt) {
            pod.probeAt += PROBE_MILLIS;
            pod.failures = Fleet.serves(pod.node.orElseThrow()) ? 0 : pod.failures + 1;
        }
    }

    private SimNode start(String name) {
        NodeId id = NodeId.of(name);
        SimNode node = volumes.get(name);
        if (usesPodIp) {
            node = node == null ? fleet.start(name) : fleet.machines.move(node);
        } else {
            node = node == null ? fleet.machines.setUp(id, id, firstMembers()) : node;
            // The worst case: each cache has just been filled.
            caches.values().forEach(cache -> cache.staleUntil.put(name + ":7400", cluster.nowMillis() + cacheMillis));
            node.around = transport -> {
                caches.put(id, new CachedNames(transport));
                return caches.get(id);
            };
            node.start();
        }
        volumes.put(name, node);
        return node;
    }

    private static TreeMap<NodeId, String> firstMembers() {
        TreeMap<NodeId, String> members = new TreeMap<>();
        List.of("n1", "n2", "n3").forEach(name -> members.put(NodeId.of(name), name + ":7400"));
        return members;
    }

    private void write() {
        long now = cluster.nowMillis();
        if (cluster.decided() > decided) {
            decided = cluster.decided();
            decidedAt = now;
        }
        longestGapMillis = Math.max(longestGapMillis, now - decidedAt);
        cluster.leader().ifPresent(leader -> cluster.propose(leader, "at-" + now));
    }
}

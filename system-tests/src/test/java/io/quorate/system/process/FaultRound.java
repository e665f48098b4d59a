package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.internal.admin.StateCheck;
import io.quorate.system.history.Linearizability;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Starts a cluster, carries out a {@link FaultSchedule} under load, and judges all answers. {@link FaultsTest} starts
 * this program in a {@link Network#sandbox}.
 */
final class FaultRound {
    /** Makes the log grow over many segments and snapshots within a minute. */
    private static final String SETTINGS = """
        admin.insecure = true
        clients { insecure = true, allow.anonymous = [KvCommand, Get, coordination] }
        storage-file { segment-bytes = 64KiB, spare-bytes = 0 }
        snapshots { entries = 2000, step = 100, margin-entries = 200, max-log-entries = 10000 }
        """;

    private static final List<String> WORKERS = List.of("w1", "w2");
    private static final long BEGIN = System.nanoTime();

    private final GuardedFile file;
    private final FaultSchedule schedule;
    private final KvCluster cluster;
    private final Clients clients;
    private final Faults faults;

    private FaultRound(Path directory, long seed) throws IOException {
        Path disks = directory.resolve("disks");
        file = new GuardedFile(directory.resolve("guarded"));
        Map<String, String> environment = Map.of(LockingNode.FILE, file.path().toString());
        Network network = new Network();
        Map<String, KvHost> hosts = new TreeMap<>();
        for (String name : List.of("n1", "n2", "n3", "n4", "n5")) {
            hosts.put(name, network.add(name, disks.resolve(name), environment));
        }
        KvHost spare = network.add("spare", disks.resolve("spare"), environment);
        schedule = FaultSchedule.of(seed);
        cluster = new KvCluster(directory, protocol(seed), SETTINGS, hosts);
        List<String> seeds = hosts.values().stream().map(KvHost::address).toList();
        List<WorkerProcess> workers = new ArrayList<>();
        for (String name : WORKERS) {
            workers.add(new WorkerProcess(name, network.add(name, disks.resolve(name), environment), seeds, directory));
        }
        clients = new Clients(cluster, workers, seed);
        faults = new Faults(cluster, network, spare, clients, seed);
    }

    static void note(String text) {
        System.out.printf(Locale.ROOT, "%7.3f s  %s%n", (System.nanoTime() - BEGIN) / 1e9, text);
    }

    private static String protocol(long seed) {
        return seed % 2 == 0 ? "raft" : "omnipaxos";
    }

    /**
     * Runs one round. Prints the faults, and the result in the last line. Ends with exit code 1 if an answer was wrong or
     * a node did not serve clients after the faults.
     *
     * @param args the directory for all files, which is empty, and the seed
     */
    public static void main(String[] args) throws IOException {
        endWithParent();
        Thread.setDefaultUncaughtExceptionHandler((thread, e) -> {
            e.printStackTrace(System.out);
            Runtime.getRuntime().halt(1);
        });
        Path directory = Path.of(args[0]);
        long seed = Long.parseLong(args[1]);
        FaultRound round = new FaultRound(directory, seed);
        boolean good = false;
        try {
            round.play();
            good = true;
        } catch (AssertionError | Exception e) {
            e.printStackTrace(System.out);
            System.out.println(round.cluster.outputs());
            round.keepDisks(directory);
        }
        System.out.printf(
                Locale.ROOT,
                "seed %d, %s: %d faults, %d calls, %d answers to remote clients, %s, %s%n",
                seed,
                protocol(seed),
                round.schedule.steps().stream()
                        .mapToInt(step -> step.faults().size())
                        .sum(),
                round.clients.history().size(),
                round.clients.remoteAnswers(),
                round.file,
                good ? "good" : "FAILED");
        Runtime.getRuntime().halt(good ? 0 : 1);
    }

    /** Ends this process, and so the whole sandbox, when standard input ends. */
    private static void endWithParent() {
        Thread watch = new Thread(
                () -> {
                    try {
                        System.in.transferTo(OutputStream.nullOutputStream());
                    } catch (IOException e) {
                        System.out.println("standard input has failed: " + e);
                    }
                    Runtime.getRuntime().halt(2);
                },
                "parent");
        watch.setDaemon(true);
        watch.start();
    }

    private void play() throws IOException, InterruptedException {
        cluster.startAll();
        cluster.names().forEach(faults::awaitService);
        faults.awaitWorkers();
        clients.start();
        for (FaultSchedule.Step step : schedule.steps()) {
            faults.run(step);
        }
        faults.awaitService();
        faults.awaitWorkers();
        clients.stop();
        file.awaitWriters(
                Stream.concat(cluster.names().stream(), WORKERS.stream()).toList());
        file.check();
        note("checks " + clients.history().size() + " calls");
        Linearizability.check(clients.history(), new KvCall.Rules()).orThrow();
        StateCheck states = new Members(cluster).compareStates();
        assertThat(states.isEqual()).as(states.toString()).isTrue();
        note("all answers are right");
    }

    private void keepDisks(Path directory) throws IOException {
        for (String node : cluster.names()) {
            cluster.copy(node, directory.resolve("data").resolve(node));
        }
    }
}

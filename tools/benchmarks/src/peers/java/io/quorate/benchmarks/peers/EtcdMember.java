package io.quorate.benchmarks.peers;

import io.etcd.jetcd.Client;
import io.etcd.jetcd.maintenance.HashKVResponse;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.quorate.benchmarks.trial.Completion;
import io.quorate.benchmarks.trial.Counter;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.NodeSpec;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A process of etcd. It has the default settings, which are durable and meant for a local network. Only the quota is
 * raised, to the largest size that etcd recommends, because the store keeps every value of a trial.
 */
final class EtcdMember implements Node {
    /** The file with the URL for clients. A {@link NodeSpec} has only the port for other members. */
    private static final String ENDPOINT = "endpoint";

    private static final long QUOTA_BYTES = 8L << 30;
    private static final int STATUS_SECONDS = 2;
    private static final int HASH_SECONDS = 60;

    private final String endpoint = "http://127.0.0.1:" + FreePorts.next();
    private final Client observer = Client.builder().endpoints(endpoint).build();
    private final Process process;

    EtcdMember(Path program, NodeSpec spec) throws IOException {
        Files.writeString(spec.directory().resolve(ENDPOINT), endpoint);
        String own = "http://" + spec.address(spec.number());
        String members = IntStream.rangeClosed(1, spec.nodes())
                .mapToObj(number -> "n" + number + "=http://" + spec.address(number))
                .collect(Collectors.joining(","));
        ProcessBuilder builder = new ProcessBuilder(
                program.toString(),
                "--name=n" + spec.number(),
                "--data-dir=" + spec.directory().resolve("data"),
                "--listen-peer-urls=http://" + spec.bindAddress(),
                "--initial-advertise-peer-urls=" + own,
                "--listen-client-urls=" + endpoint,
                "--advertise-client-urls=" + endpoint,
                "--initial-cluster=" + members,
                "--quota-backend-bytes=" + QUOTA_BYTES,
                "--logger=zap",
                "--log-level=error");
        // These variables are settings, and may belong to a real cluster.
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD_") && !name.endsWith("UNSUPPORTED_ARCH"));
        process = builder.redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    }

    /** Returns the URL for the clients of a member that was started. */
    static String endpoint(NodeSpec spec) {
        try {
            return Files.readString(spec.directory().resolve(ENDPOINT));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Optional<ProcessHandle> process() {
        return Optional.of(process.toHandle());
    }

    @Override
    public boolean leads() {
        if (!process.isAlive()) {
            throw new IllegalStateException("etcd has ended with exit code " + process.exitValue()
                    + "; see trials.log in the directory of the logs");
        }
        try {
            StatusResponse status = observer.getMaintenanceClient()
                    .statusMember(endpoint)
                    .orTimeout(STATUS_SECONDS, TimeUnit.SECONDS)
                    .join();
            return status.getLeader() == status.getHeader().getMemberId();
        } catch (CompletionException e) {
            return false; // A member answers only after its first election.
        }
    }

    @Override
    public void submit(byte[] command, Completion completion) {
        completion.failed("etcd takes commands only through its client");
    }

    /** An empty store has revision 1, and each write adds one. The hash covers the values of all revisions. */
    @Override
    public State state() {
        HashKVResponse store = observer.getMaintenanceClient()
                .hashKV(endpoint, 0)
                .orTimeout(HASH_SECONDS, TimeUnit.SECONDS)
                .join();
        return new State(store.getHeader().getRevision() - 1, store.getHash());
    }

    @Override
    public Map<Counter, Long> counts() {
        return process.info()
                .totalCpuDuration()
                .map(time -> Map.of(Counter.CPU_NANOS, time.toNanos()))
                .orElse(Map.of());
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        observer.close();
    }
}

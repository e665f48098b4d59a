package io.quorate.examples.kv;

import com.typesafe.config.Config;
import io.quorate.MonitoringServer;
import io.quorate.Quorate;
import io.quorate.api.ConfigurationException;
import io.quorate.api.Problem;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.StateMachine;
import io.quorate.examples.kv.redis.RedisServer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Runs one node of the store: a replica, a Redis server for its clients, and a server for its metrics and health. */
public final class KvNode implements AutoCloseable {
    private static final String REDIS = "kv.redis";
    private static final String MONITORING = "kv.monitoring";

    private final Replica<KvStore> replica;
    private final RedisServer server;
    private Optional<MonitoringServer> monitoring = Optional.empty();

    private KvNode(Replica<KvStore> replica, Optional<String> password) {
        this.replica = replica;
        this.server = new RedisServer(replica, RedisServer.Limits.DEFAULT, password);
    }

    /**
     * Starts a node and serves clients until the replica halts. Blocks. SIGTERM closes the node cleanly.
     *
     * <p>After a halt, the caller must end the process, which also closes the node. Do not call {@link #close} first:
     * it could fail for the same reason as the replica, and the supervisor could then not restart the node.
     *
     * @param file the configuration file with the sections {@code quorate} and {@code kv}
     * @param out the stream for messages
     * @return the reason of the halt, for operators
     * @throws ConfigurationException if the settings cannot be used
     * @throws io.quorate.api.StartException if the storage or an address cannot be used
     */
    public static String serve(Path file, PrintStream out) {
        return start(file, out, KvTransaction.MACHINE).halted().join();
    }

    /**
     * Runs a node as a child process of another program, until this program closes the standard input.
     *
     * @param args the path of the configuration file
     * @throws IOException if the input fails
     */
    public static void main(String[] args) throws IOException {
        KvNode node = start(Path.of(args[0]), System.out, KvTransaction.MACHINE);
        var unused = node.halted().thenRun(() -> Runtime.getRuntime().halt(1));
        System.in.transferTo(OutputStream.nullOutputStream());
        node.close();
    }

    /**
     * Starts a node that serves clients. SIGTERM closes the node cleanly.
     *
     * @param file the configuration file with the sections {@code quorate} and {@code kv}
     * @param out the stream for the message that the node is ready
     * @param machine {@link KvTransaction#MACHINE} or {@link KvStore#MACHINE}, perhaps with other parts
     * @return the node
     * @throws ConfigurationException if the settings cannot be used
     * @throws io.quorate.api.StartException if the storage or an address cannot be used
     */
    public static KvNode start(Path file, PrintStream out, StateMachine<KvStore> machine) {
        Config config = Quorate.read(file);
        List<Problem> problems = new ArrayList<>(Quorate.with().check(config));
        Optional<InetSocketAddress> redis = ServerAddress.of(config, REDIS, problems);
        Optional<InetSocketAddress> monitoring =
                config.hasPath(MONITORING) ? ServerAddress.of(config, MONITORING, problems) : Optional.empty();
        Optional<String> password = ServerPassword.of(config, redis, problems);
        if (!problems.isEmpty()) {
            throw new ConfigurationException(problems);
        }
        KvNode node = new KvNode(Quorate.start(config, machine), password);
        Runtime.getRuntime().addShutdownHook(new Thread(node::close, "ending"));
        try {
            if (monitoring.isPresent()) {
                node.monitoring = Optional.of(MonitoringServer.start(node.replica, monitoring.get()));
            }
            node.server.listen(redis.orElseThrow());
        } catch (IOException e) {
            node.close();
            throw new UncheckedIOException(e);
        }
        out.printf(
                Locale.ROOT,
                "%s serves Redis clients at %s%n",
                node.replica.status().node(),
                config.getString(REDIS));
        return node;
    }

    /**
     * Returns the replica of this node.
     *
     * @return the replica, which {@link #close} ends
     */
    public Replica<KvStore> replica() {
        return replica;
    }

    /**
     * Waits for a halt of the replica.
     *
     * @return completes with the reason, for operators
     */
    public CompletableFuture<String> halted() {
        CompletableFuture<String> halted = new CompletableFuture<>();
        Replica.StatusListener listener = status -> {
            if (status.health().state() == State.HALTED) {
                halted.complete(status.health().detail());
            }
        };
        replica.onChange(listener);
        listener.changed(replica.status());
        return halted;
    }

    @Override
    public void close() {
        monitoring.ifPresent(MonitoringServer::close);
        server.close();
        replica.close();
    }
}

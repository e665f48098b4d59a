package etcd;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.quorate.Quorate;
import io.quorate.api.ConfigurationException;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one node. etcd's clients use every open port in turn, so the node keeps its port open only while its replica can serve. */
public final class Node {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);
    private static final int TICK_MILLIS = 100;
    /** An election takes less than this, and should close no connections. */
    private static final int TOLERATED_TICKS = 20;

    private static final int PROGRESS_TICKS = 50;
    private static final int THREADS = 4;

    private final Settings settings;
    private final Replica<Keys> replica;
    private final Backend backend;
    private Optional<ClientPort> port = Optional.empty();
    private long ticks;
    private long lastServed;

    private Node(Config file) {
        settings = Settings.of(file);
        replica = Quorate.start(file, EtcdMachine.MACHINE);
        backend = new Backend(replica, Executors.newFixedThreadPool(THREADS));
    }

    /** Runs until SIGTERM, or until the replica halts. The argument is the configuration file. */
    public static void main(String[] args) throws InterruptedException {
        try {
            Node node = new Node(Quorate.read(Path.of(args[0])));
            Runtime.getRuntime().addShutdownHook(new Thread(node::close));
            while (node.replica.status().isAlive()) {
                node.tick();
                Thread.sleep(TICK_MILLIS);
            }
            System.exit(3);
        } catch (ConfigException | ConfigurationException | StartException | IOException e) {
            LOG.error("the node cannot start: {}", e.getMessage());
            System.exit(2);
        }
    }

    private synchronized void tick() throws IOException {
        ReplicaStatus status = replica.status();
        if (status.canServe()) {
            lastServed = ticks;
            if (port.isEmpty() && replica.propose(settings.announcement()).join() instanceof Outcome.Decided) {
                port = Optional.of(new ClientPort(backend, settings.address(), settings.quota()));
                LOG.info(
                        "{} serves etcd's clients at {}",
                        status.node(),
                        settings.announcement().url());
            }
        } else if (status.health().state() == ReplicaStatus.Health.State.REMOVED) {
            drain("the node was removed");
        } else if (ticks - lastServed > TOLERATED_TICKS) {
            // Without a quorum, the watches would only fall silent.
            drain("the node cannot serve: " + status.health().detail());
        }
        if (++ticks % PROGRESS_TICKS == 0) {
            port.ifPresent(ClientPort::notifyProgress);
        }
    }

    private void drain(String reason) {
        port.ifPresent(open -> {
            LOG.info("{} closes its client port: {}", replica.status().node(), reason);
            open.drain(reason);
        });
        port = Optional.empty();
    }

    /** Drains first, because closing the replica would leave the outcome of running commands unknown. */
    private synchronized void close() {
        drain("the node is stopping");
        replica.close();
    }
}

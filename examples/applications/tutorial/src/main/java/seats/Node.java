package seats;

import com.typesafe.config.Config;
import io.quorate.MonitoringServer;
import io.quorate.Quorate;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health.State;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** Runs one node. The argument is its configuration file. */
public final class Node {
    public static void main(String[] args) throws IOException {
        Config config = Quorate.read(Path.of(args[0]));
        var monitoring = new InetSocketAddress(config.getString("monitoring.host"), config.getInt("monitoring.port"));
        Replica<?> replica = Quorate.start(config, Seats.MACHINE);

        // After SIGTERM or Ctrl-C, a leader hands over, so that clients need not wait for an election.
        Runtime.getRuntime().addShutdownHook(new Thread(replica::close));
        MonitoringServer.start(replica, monitoring);

        // The threads of a replica are daemons, so main must wait. A replica halts if its disk fails,
        // for instance. Then the process ends, and a supervisor can start it again.
        var halted = new CompletableFuture<String>();
        Replica.StatusListener listener = status -> {
            if (status.health().state() == State.HALTED) {
                halted.complete(status.health().detail());
            }
        };
        replica.onChange(listener);
        listener.changed(replica.status());
        System.err.println("halted: " + halted.join());
        System.exit(3);
    }
}

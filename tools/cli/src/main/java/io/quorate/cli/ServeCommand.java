package io.quorate.cli;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.quorate.MonitoringServer;
import io.quorate.Quorate;
import io.quorate.api.ConfigurationException;
import io.quorate.api.Problem;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.coordination.Coordination;
import io.quorate.internal.config.ReplicaBuilder;
import io.quorate.spi.support.HostPort;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "serve",
        description = {
            "Runs one node of a cluster for locks, leadership, counters and maps.",
            "",
            "It serves the clients in quorate.clients.allow, such as the command lock. With serve.monitoring = HOST:PORT"
                    + " in its file, it also serves metrics and health over HTTP. SIGTERM ends it cleanly.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "2:the file, the directory or an address cannot be used",
            "3:the replica has halted, or the other members refuse its directory",
            "130, 143:ended by Ctrl-C or SIGTERM",
        })
final class ServeCommand implements Callable<Integer> {
    private static final String SECTION = "serve";
    private static final String MONITORING = "serve.monitoring";

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "FILE", description = "The configuration file of this node.")
    private Path file;

    /** The end of the process closes the node. After a halt, an earlier close could fail, and prevent a restart. */
    @Override
    public Integer call() throws IOException {
        Config config = Quorate.read(file);
        ReplicaBuilder builder = Main.builder(spec.commandLine());
        List<Problem> problems = new ArrayList<>(builder.check(config));
        Optional<InetSocketAddress> monitoring = monitoring(config, problems);
        if (!problems.isEmpty()) {
            throw new ConfigurationException(problems);
        }
        Replica<?> replica = builder.start(config, Coordination.MACHINE);
        Runtime.getRuntime().addShutdownHook(new Thread(replica::close, "ending"));
        if (monitoring.isPresent()) {
            MonitoringServer server = MonitoringServer.start(replica, monitoring.get());
            Runtime.getRuntime().addShutdownHook(new Thread(server::close, "ending-monitoring"));
        }
        PrintWriter out = spec.commandLine().getOut();
        out.println(replica.status().node() + " has started, and serves clients while it has a quorum");
        out.flush();
        String reason = "quorate: the replica has stopped itself: "
                + halted(replica).join() + "\n    at " + file.toAbsolutePath();
        spec.commandLine().getErr().println(AnswerPrinter.printable(reason));
        return ExitCode.HALTED;
    }

    /** Tries the address, because otherwise the node would join the cluster before it fails. */
    private static Optional<InetSocketAddress> monitoring(Config config, List<Problem> problems) {
        if (!config.hasPath(SECTION)) {
            return Optional.empty();
        }
        Optional<String> where = Optional.of(config.getValue(SECTION).origin().description());
        try (ServerSocket trial = new ServerSocket()) {
            config.getConfig(SECTION)
                    .withoutPath("monitoring")
                    .root()
                    .keySet()
                    .forEach(key -> problems.add(
                            new Problem(SECTION + "." + key, "unknown setting; there is only " + MONITORING, where)));
            if (config.hasPath(MONITORING)) {
                HostPort place = HostPort.parse(config.getString(MONITORING));
                InetSocketAddress address = new InetSocketAddress(place.host(), place.port());
                trial.bind(address);
                return Optional.of(address);
            }
        } catch (ConfigException.WrongType | IllegalArgumentException e) {
            problems.add(new Problem(MONITORING, "must be host:port, for instance \"127.0.0.1:9441\"", where));
        } catch (IOException e) {
            problems.add(new Problem(
                    MONITORING,
                    "cannot listen at " + config.getString(MONITORING) + ": " + e.getMessage()
                            + "; choose a free port of this machine",
                    where));
        }
        return Optional.empty();
    }

    private static CompletableFuture<String> halted(Replica<?> replica) {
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
}

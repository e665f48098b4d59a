package io.quorate.cli;

import io.quorate.api.Client;
import io.quorate.api.StartException;
import io.quorate.api.StateMachine;
import io.quorate.client.Clients;
import io.quorate.coordination.Coordination;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The options with which a command reaches the locks of a cluster. */
final class LockConnection {
    static final String ADVICE_ON_PART =
            "\nIf the nodes have coordination as part N of an application, give --part N; otherwise leave it out";

    private static final Duration DEADLINE = Duration.ofSeconds(10);

    /** This dialer connects only administrators. A client has its own one for tcp. */
    private static final String TCP_DIALER = "io.quorate.transport.tcp.TcpDialer";

    @Option(
            names = "--connect",
            required = true,
            paramLabel = "HOST:PORT",
            split = ",",
            description = "The addresses of nodes. One that answers is enough.")
    private List<String> addresses;

    @Option(
            names = "--tls",
            paramLabel = "DIR",
            defaultValue = "${env:QUORATE_TLS}",
            description =
                    "The directory with a client certificate or the cluster's secret. Default: the variable QUORATE_TLS.")
    private Path certificate;

    @Option(
            names = "--part",
            paramLabel = "N",
            description = "For nodes of an application: the number under which it includes Coordination.MACHINE.")
    private Integer part;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The configuration file of any node, to connect with its transport. Not needed for tcp.")
    private Path configuration;

    /** Stands for the state of an application, of which this client uses only one part. */
    private static final class Host {}

    /** Returns a client that a node has admitted. The caller closes it. */
    Client<?> connect(CommandLine line) {
        UsageException.check(part == null || part > 0, "--part must be above 0, not " + part);
        Clients clients = clients();
        return Optional.ofNullable(configuration)
                .map(file -> AdminCommand.dialer(line, file))
                .filter(dialer -> !dialer.getClass().getName().equals(TCP_DIALER))
                .map(clients::dialer)
                .orElse(clients)
                .connect(machine());
    }

    /** Returns the reason why {@link #connect} has failed, with advice. */
    static String explain(StartException e) {
        return e.getMessage() + (e.subject() == StartException.Subject.TYPES ? ADVICE_ON_PART : "");
    }

    private Clients clients() {
        try {
            Clients plain = Clients.to(addresses.toArray(String[]::new)).deadline(DEADLINE);
            return certificate == null || certificate.toString().isEmpty() ? plain : plain.tls(certificate);
        } catch (IllegalArgumentException e) {
            throw new UsageException("--connect: " + e.getMessage());
        }
    }

    private StateMachine<?> machine() {
        return part == null ? Coordination.MACHINE : StateMachine.of(Host::new).with(part, Coordination.MACHINE);
    }
}

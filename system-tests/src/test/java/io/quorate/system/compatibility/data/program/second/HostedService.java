package io.quorate.system.compatibility.data.program.second;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Query;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.client.Clients;
import io.quorate.coordination.Coordination;
import io.quorate.system.compatibility.data.program.Host;
import io.quorate.system.compatibility.data.program.HostedReplica;
import io.quorate.system.compatibility.data.program.Operation;
import io.quorate.system.compatibility.data.program.Trace;
import io.quorate.transport.grpc.GrpcDialer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * An application with remote clients, which has the ledger and coordination as parts.
 *
 * @param <S> the application's own state
 */
abstract class HostedService<S> implements Host.Service {
    /** Precedes the address of a node with that transport. */
    private static final String GRPC = "grpc:";

    private final StateMachine<S> machine;

    HostedService(StateMachine<S> own) {
        machine = own.with(100, Coordination.MACHINE)
                .with(101, RemoteLedger.PART, 1)
                .version(2)
                .with(101, RemoteLedger.PART, 2)
                .version(3)
                .with(101, RemoteLedger.PART, 3);
    }

    public final StateMachine<S> machine() {
        return machine;
    }

    /** Returns the commands that store the content with a label. The last one sets a timer, which stores "LABEL timer". */
    abstract List<Command<S, ?>> commands(String label);

    /** Returns a query for the content with a label. It has no answer until the timer has fired. */
    abstract Query<S, Optional<String>> content(String label);

    /** Returns the operations that only this service has. */
    Map<String, Operation> operations(Client<S> client) {
        return Map.of();
    }

    @Override
    public final Map<String, Operation> start(Path settings) {
        return start(settings, same -> same);
    }

    /** Starts a replica of a later release, which adds lines to the state machine. */
    public final Map<String, Operation> start(Path settings, UnaryOperator<StateMachine<S>> additions) {
        Replica<S> replica = Quorate.start(settings, additions.apply(machine));
        return withOwnOperations(HostedReplica.operationsOf(replica, replica.part(RemoteLedger.PART)), replica);
    }

    /** A space and the directory with the client's credentials may follow the address. */
    @Override
    public final Map<String, Operation> connect(String target) {
        String[] words = target.split(" ", 2);
        String address = words[0];
        Clients cluster = address.startsWith(GRPC)
                ? Clients.to(address.substring(GRPC.length())).dialer(new GrpcDialer())
                : Clients.to(address);
        if (words.length > 1) {
            cluster = cluster.tls(Path.of(words[1]));
        }
        Client<S> client = cluster.deadline(Duration.ofMinutes(1)).connect(machine);
        Map<String, Operation> all = withOwnOperations(new RemoteLedger(client).operations(), client);
        all.put("stop", args -> {
            client.close();
            return "closed";
        });
        return all;
    }

    private Map<String, Operation> withOwnOperations(Map<String, Operation> others, Client<S> client) {
        Map<String, Operation> all = new HashMap<>(others);
        all.putAll(operations(client));
        all.put("fill", args -> fill(client, args.get(0)));
        all.put(
                "content",
                args -> client.query(content(args.get(0))).join().orThrow().orElse("none"));
        all.put("trace", args -> new Trace(args).collect(trace -> client.subscribe(0, trace)));
        return all;
    }

    private String fill(Client<S> client, String label) {
        commands(label).stream()
                .map(command -> client.propose(command))
                .toList()
                .forEach(outcome -> outcome.join().orThrow());
        return client.watch(content(label)).join();
    }
}

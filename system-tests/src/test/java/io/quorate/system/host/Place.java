package io.quorate.system.host;

import io.quorate.api.Change;
import io.quorate.api.Command;
import io.quorate.api.Consistency;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.Role;
import io.quorate.api.Session;
import io.quorate.api.Subscriber;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The places at which a replica runs code of the application. */
enum Place {
    RESULT_OF_COMMAND("propose"),
    RESULT_OF_READ("read"),
    RESULT_OF_AWAIT("await"),
    RESULT_OF_QUERY("query"),
    RESULT_OF_WATCH("watch"),
    OPENED_SESSION("session"),
    ANSWER_OF_SESSION("session"),
    DECIDED_ENTRIES("decided"),
    RESULT_OF_SNAPSHOT("snapshot"),
    RESULT_OF_CHANGE("reconfigure", "addLearner", "removeLearner", "transferLeadership", "updateAddress"),
    PROGRESS_LISTENER,
    STATUS_LISTENER("onChange"),
    SUBSCRIBER("subscribe"),
    LOGGER,
    // The places from here on use the state or its thread, so the replica has to wait for them.
    FROZEN_VIEW,
    READ_FUNCTION("read"),
    QUESTION("await"),
    COMMAND,
    CODEC,
    METRICS_LISTENER,
    SNAPSHOT_FORMAT;

    private final String methods;

    Place(String... methods) {
        this.methods = String.join(" ", methods);
    }

    /** Returns the methods of {@link Replica} that lead to this place. */
    Set<String> methods() {
        return Set.of(methods.split(" ", -1));
    }

    boolean usesState() {
        return compareTo(FROZEN_VIEW) >= 0;
    }

    /** Makes a request that leads to this place, and returns its future. */
    CompletionStage<?> provoke(Host host, NodeId other) {
        return usesState() ? useState(host) : callBack(host, other);
    }

    private CompletionStage<?> useState(Host host) {
        Replica<Host.Count> replica = host.replica();
        return switch (this) {
            case READ_FUNCTION -> replica.read(state -> reached(host));
            case QUESTION -> replica.await(state -> Optional.of(reached(host)));
            case COMMAND, CODEC, METRICS_LISTENER -> replica.propose(new Host.Add());
            default -> replica.propose(new Host.Add()).thenCompose(outcome -> replica.snapshot());
        };
    }

    private CompletionStage<?> callBack(Host host, NodeId other) {
        return switch (this) {
            case SUBSCRIBER -> subscribe(host);
            case PROGRESS_LISTENER -> {
                Change change = changeLeader(host, other);
                change.onProgress(progress -> reached(host));
                yield change.result();
            }
            case STATUS_LISTENER, LOGGER -> changeLeader(host, other).result();
            case RESULT_OF_CHANGE -> changeLeader(host, other).result().thenRun(() -> reached(host));
            default -> request(host.replica()).thenRun(() -> reached(host));
        };
    }

    private CompletionStage<?> request(Replica<Host.Count> replica) {
        return switch (this) {
            case RESULT_OF_COMMAND -> replica.propose(new Host.Add());
            case RESULT_OF_READ -> replica.read(state -> state.value, Consistency.LINEARIZABLE);
            case RESULT_OF_AWAIT -> replica.await(state -> Optional.of(state.value));
            case RESULT_OF_QUERY -> replica.query(new Host.Value(), 1);
            case RESULT_OF_WATCH -> replica.watch(new Host.Value());
            case OPENED_SESSION -> replica.session();
            case ANSWER_OF_SESSION -> {
                Session<Host.Count> session = replica.session().join();
                yield session.propose(new Host.Add());
            }
            case DECIDED_ENTRIES -> replica.decided(replica.status().decided(), 1);
            case RESULT_OF_SNAPSHOT -> replica.snapshot();
            default -> throw new IllegalStateException("no request leads to " + this);
        };
    }

    private static Change changeLeader(Host host, NodeId other) {
        Replica<Host.Count> replica = host.replica();
        return replica.transferLeadership(replica.status().role() == Role.LEADER ? other : host.node);
    }

    private CompletableFuture<?> subscribe(Host host) {
        host.replica().subscribe(host.replica().status().applied(), new Subscriber() {
            @Override
            public void applied(long index, Command<?, ?> command) {
                reached(host);
            }

            @Override
            public void behind(long index) {
                reached(host);
            }
        });
        return host.replica().propose(new Host.Add());
    }

    private boolean reached(Host host) {
        host.reach(this);
        return true;
    }
}

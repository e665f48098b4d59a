package io.quorate.internal.admin;

import io.quorate.api.Change.Progress;
import io.quorate.api.Change.Progress.Step;
import io.quorate.api.Change.Result;
import io.quorate.internal.change.ChangeRequest;
import io.quorate.internal.lanes.Guard;
import io.quorate.spi.Mark;
import io.quorate.spi.Reception;
import io.quorate.spi.Snapshot;
import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.logging.GuardedLogger;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Serves admin clients on a node. Runs one request at a time for each client and reports its progress. A change
 * continues when its client disconnects. A transport with TLS admits only certified administrators. Without TLS, only
 * clients on the same machine are admitted, unless the settings allow others. Thread-safe.
 */
public final class AdminServer implements Reception {
    private static final GuardedLogger LOG = new GuardedLogger(AdminServer.class);

    private final BiFunction<AdminRequest, Consumer<Progress>, CompletionStage<?>> replica;
    private final boolean insecure;
    /** The clients with an open request. */
    private final Set<Visitor> busy = ConcurrentHashMap.newKeySet();
    /** The snapshots that clients are copying. */
    private final Map<Visitor, Mark> copied = new ConcurrentHashMap<>();

    /**
     * Creates a server without clients.
     *
     * @param replica serves a request, and reports the progress of a change; thread-safe, never blocks
     * @param insecure true if clients from other machines are admitted
     */
    public AdminServer(BiFunction<AdminRequest, Consumer<Progress>, CompletionStage<?>> replica, boolean insecure) {
        this.replica = replica;
        this.insecure = insecure;
    }

    @Override
    public Optional<String> refusal(Visitor visitor) {
        return insecure || visitor.isLocal() || visitor.administrator().isPresent()
                ? Optional.empty()
                : Optional.of(
                        "this node refuses administration from other machines, because there is no authentication:"
                                + " run the command on the node's own machine, or use a secret or certificates"
                                + " (docs/tls.md). If every machine in the network may change the cluster, set"
                                + " quorate.admin.insecure = true in the node's file and restart the node");
    }

    @Override
    public void left(Visitor visitor) {
        busy.remove(visitor);
        release(visitor);
    }

    private void release(Visitor visitor) {
        Mark mark = copied.remove(visitor);
        if (mark != null) {
            var unused = replica.apply(new AdminRequest.EndOfBackup(mark), progress -> {});
        }
    }

    @Override
    public void asked(Visitor visitor, ByteBuffer bytes) {
        AdminRequest request;
        try {
            request = AdminCodec.REQUESTS.decode(bytes);
        } catch (IllegalArgumentException e) {
            tell(
                    visitor,
                    new Result.Refused("this node does not understand the request: " + e.getMessage()
                            + "; use the release that it runs"));
            return;
        }
        if (request instanceof AdminRequest.Part part && !part.mark().equals(copied.get(visitor))) {
            tell(
                    visitor,
                    new Result.Refused("this connection has not begun a backup of this snapshot; begin one first"));
            return;
        }
        if (!busy.add(visitor)) {
            tell(visitor, new Result.Refused("one request at a time: the previous one has not ended yet"));
            return;
        }
        serve(visitor, request);
    }

    private void serve(Visitor visitor, AdminRequest request) {
        command(request)
                .ifPresent(command -> LOG.info(
                        "administration request from {} at {}: {}",
                        ForeignText.line(visitor.administrator().orElse("an unknown administrator")),
                        ForeignText.line(visitor.place()),
                        ForeignText.cut(command)));
        replica.apply(request, progress -> report(visitor, progress))
                .whenComplete((value, failure) -> end(visitor, failure == null ? value : refused(failure)));
    }

    /** Returns a request in the words of {@code quorate admin}; empty for one that is not worth a log line. */
    private static Optional<String> command(AdminRequest request) {
        if (request instanceof AdminRequest.Change change && !change.dryRun()) {
            return Optional.of(command(change.request()));
        } else if (request instanceof AdminRequest.Skip skip) {
            return Optional.of("skip " + skip.index() + (skip.dryRun() ? " (dry run)" : ""));
        } else if (request instanceof AdminRequest.OfFailedTimers timers) {
            return Optional.of(timers.order().text());
        } else if (request instanceof AdminRequest.Backup backup) {
            return Optional.of(backup.local() ? "backup --local" : "backup");
        } else if (request instanceof AdminRequest.Snapshot) {
            return Optional.of("snapshot");
        }
        return request instanceof AdminRequest.Check ? Optional.of("check") : Optional.empty();
    }

    private static String command(ChangeRequest request) {
        if (request instanceof ChangeRequest.AddLearner add) {
            return "add-learner " + add.node();
        } else if (request instanceof ChangeRequest.RemoveLearner remove) {
            return "remove-learner " + remove.node();
        } else if (request instanceof ChangeRequest.UpdateAddress update) {
            return "update-address " + update.node() + " " + update.address();
        } else if (request instanceof ChangeRequest.TransferLeadership transfer) {
            return "transfer " + transfer.to();
        }
        return request.toString();
    }

    private static void report(Visitor visitor, Progress progress) {
        if (progress.step() != Step.ENDED && !progress.detail().isEmpty()) {
            tell(visitor, progress);
        }
    }

    private static Result refused(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return new Result.Refused(Guard.reason(cause), cause instanceof TemporaryRefusal);
    }

    private void end(Visitor visitor, Object last) {
        if (last instanceof Snapshot snapshot) {
            release(visitor);
            copied.put(visitor, snapshot.mark());
        }
        if (busy.remove(visitor)) {
            tell(visitor, last);
        } else {
            release(visitor); // The client has left meanwhile.
        }
    }

    private static void tell(Visitor visitor, Object answer) {
        visitor.answer(ByteBuffer.wrap(AdminCodec.ANSWERS.encode(answer)));
    }
}

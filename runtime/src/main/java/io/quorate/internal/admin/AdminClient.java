package io.quorate.internal.admin;

import io.quorate.api.Change.Progress;
import io.quorate.api.Change.Result;
import io.quorate.internal.change.ChangeRequest;
import io.quorate.internal.change.DryRun;
import io.quorate.spi.MalformedException;
import io.quorate.spi.Snapshot;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.plugin.Dialer.Conversation;
import io.quorate.spi.plugin.Dialer.RefusedException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Administers a cluster through any one of its nodes. The client needs only the address of this node. Each call opens a
 * new connection, and blocks until it ends or its time limit is over. All methods may be called by any thread.
 *
 * <p>If the address accepts a connection but the handshake is too slow, a call connects again within its time limit. It
 * sends its request only once, and does not wait after a refusal or if nothing accepts the connection.
 *
 * <p>A change continues without its client. If the connection is lost or the time limit is over, the result is
 * {@link Result.Unknown}. All calls throw {@link RefusedException} if the node refuses. They throw {@link LostException}
 * if the node is reachable but does not answer the request, and {@link IOException} if no node answers at the address.
 *
 * @param dialer the dialer of the transport that the node uses
 * @param address the address of a node, as {@code host:port}
 * @param patience the time limit of a call, above 0
 */
public record AdminClient(Dialer dialer, String address, Duration patience) {
    /** The connection to the node was lost, or the node did not answer in time. The message names the node. */
    public static final class LostException extends IOException {
        private static final long serialVersionUID = 1;

        LostException(String message, IOException cause) {
            super(message, cause);
        }
    }

    /**
     * Returns the node's view of itself and of the other nodes.
     *
     * @return the view
     * @throws IOException as for all calls
     */
    public NodeView status() throws IOException {
        try (Visit visit = connect()) {
            return visit.view;
        }
    }

    /** Returns the view with the releases. */
    NodeReport report() throws IOException {
        try (Visit visit = connect()) {
            ReleaseList releases = visit.ask(new AdminRequest.Releases(), ReleaseList.class, progress -> {});
            return new NodeReport(visit.view, releases.nodes());
        }
    }

    /**
     * Returns the steps that a change would take, without changing anything.
     *
     * @param request the change
     * @return the plan, or the reason why the node would refuse it
     * @throws IOException as for all calls
     */
    public DryRun dryRun(ChangeRequest request) throws IOException {
        return ask(new AdminRequest.Change(request, true), DryRun.class);
    }

    /**
     * Lets the node take a snapshot of its state.
     *
     * @return the index of the snapshot
     * @throws IOException as for all calls
     */
    public long snapshot() throws IOException {
        return ask(new AdminRequest.Snapshot(), Long.class);
    }

    /**
     * Copies a snapshot of the node's state to a file, with the description of the application's types if the node has one.
     * The file is complete, or does not exist. The time limit counts for the snapshot and for each part.
     *
     * @param request the kind of the backup
     * @param file the new file
     * @param replaces true if it may replace an existing file
     * @param written receives the number of copied bytes and their total
     * @return the description of the backup
     * @throws IOException as for all calls
     * @throws UncheckedIOException if the file cannot be written
     */
    public BackupFile backup(AdminRequest.Backup request, Path file, boolean replaces, BiConsumer<Long, Long> written)
            throws IOException {
        return backup(request, file, replaces, written, note -> {});
    }

    /**
     * Copies a snapshot in the same way, and also reports the export of a database that precedes the copy.
     *
     * @param exporting receives a sentence about once a second
     */
    public BackupFile backup(
            AdminRequest.Backup request,
            Path file,
            boolean replaces,
            BiConsumer<Long, Long> written,
            Consumer<String> exporting)
            throws IOException {
        try (Visit visit = connect()) {
            Snapshot snapshot = visit.ask(request, Snapshot.class, progress -> exporting.accept(progress.detail()));
            Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS); // As in the file.
            BackupFile backup =
                    new BackupFile(visit.view.cluster(), visit.view.status().node(), now, snapshot);
            try (BackupWriter writer = new BackupWriter(file, replaces, backup, types(visit))) {
                while (!writer.isComplete()) {
                    writer.write(visit.part(new AdminRequest.Part(snapshot.mark(), writer.written())));
                    written.accept(writer.written(), snapshot.length());
                }
                writer.finish();
            }
            return backup;
        }
    }

    /** Fetches the types after the snapshot was taken, so that they describe all of it. */
    private static Optional<byte[]> types(Visit visit) throws IOException {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        try {
            byte[] part;
            do {
                part = visit.part(new AdminRequest.Types(block.size()));
                block.writeBytes(part);
            } while (part.length == AdminRequest.Part.MAX_BYTES && block.size() < TypesBlock.MAX_BYTES);
            return block.size() == 0
                    ? Optional.empty()
                    : Optional.of(TypesBlock.read(new ByteArrayInputStream(block.toByteArray())));
        } catch (MalformedException e) {
            throw TemporaryRefusal.refusal(
                    e.getMessage() + "; they may have changed during the backup, so try again", true);
        }
    }

    /**
     * Lets all members compute a digest of their state at the same log index. To compute it, a member serializes its
     * whole state without storing it. If its state offers no view for snapshots, it applies no commands meanwhile.
     *
     * @return the reported digests
     * @throws IOException as for all calls
     */
    public StateCheck check() throws IOException {
        return ask(new AdminRequest.Check(), StateCheck.class);
    }

    /**
     * Describes what {@link #skip} would do, and to which entry.
     *
     * @throws IOException as for all calls; also if the entry cannot be skipped
     */
    public DryRun planSkip(long index) throws IOException {
        return ask(new AdminRequest.Skip(index, true), DryRun.class);
    }

    /**
     * Lets the entry at which the node waits fail, and waits until the verdict is decided.
     *
     * @throws IOException as for all calls; also if the entry cannot be skipped
     */
    public void skip(long index) throws IOException {
        ask(new AdminRequest.Skip(index, false), Long.class);
    }

    /**
     * Drops failed timers, or lets the leader retry them. Waits until the order is decided, but not for the retries.
     *
     * @param number the number of one timer, or 0 for all
     * @return the number of timers
     * @throws IOException as for all calls; also if there is no such failed timer
     */
    public long orderFailedTimers(boolean drops, long number) throws IOException {
        return ask(new AdminRequest.OfFailedTimers(drops, number), Long.class);
    }

    /**
     * Makes a change.
     *
     * @param request the change
     * @param listener receives the progress
     * @return the result of the change
     * @throws IOException as for all calls
     */
    public Result change(ChangeRequest request, Consumer<Progress> listener) throws IOException {
        try (Visit visit = connect()) {
            try {
                return visit.ask(new AdminRequest.Change(request, false), Result.class, listener);
            } catch (LostException e) {
                return new Result.Unknown(
                        e.getMessage() + "; the change may continue, so first look at the status of any member");
            }
        }
    }

    private <T> T ask(AdminRequest request, Class<T> wanted) throws IOException {
        try (Visit visit = connect()) {
            return visit.ask(request, wanted, progress -> {});
        }
    }

    /** Only the handshake and the question for the status are repeated, never the request that follows them. */
    private Visit connect() throws IOException {
        long deadline = System.nanoTime() + patience.toNanos();
        return new ConnectionAttempts(System::nanoTime, deadline)
                .repeat(limit -> new Visit(dialer.dial(address, limit), deadline));
    }

    /** A connection on which the node has already answered a question. Only then is it safe to request a change. */
    private final class Visit implements AutoCloseable {
        private final Conversation conversation;
        private long deadline;
        private final NodeView view;

        Visit(Conversation conversation, long deadline) throws IOException {
            this.deadline = deadline;
            this.conversation = conversation;
            try {
                this.view = ask(new AdminRequest.Status(), NodeView.class, progress -> {});
            } catch (IOException e) {
                conversation.close();
                throw e;
            }
        }

        /** Sends a request, passes on the progress, and returns the result. */
        <T> T ask(AdminRequest request, Class<T> wanted, Consumer<Progress> listener) throws IOException {
            Object answer;
            try {
                conversation.say(ByteBuffer.wrap(AdminCodec.REQUESTS.encode(request)));
                answer = next();
                while (answer instanceof Progress progress) {
                    listener.accept(progress);
                    answer = next();
                }
            } catch (IOException e) {
                throw new LostException(
                        conversation.host().node() + " answers at " + address + ", but the request has no result ("
                                + e.getMessage() + "); try again",
                        e);
            }
            if (wanted.isInstance(answer)) {
                return wanted.cast(answer);
            }
            throw answer instanceof Result.Refused refused
                    ? refusal(request, refused)
                    : new IOException("the node sent an unexpected answer: " + answer);
        }

        /** The node marks only some temporary refusals. Its health shows the others, as for a node that has no state yet. */
        private RefusedException refusal(AdminRequest request, Result.Refused refused) {
            boolean needsQuorum = request instanceof AdminRequest.Check
                    || (request instanceof AdminRequest.Backup backup && !backup.local());
            boolean needsState =
                    needsQuorum || request instanceof AdminRequest.Backup || request instanceof AdminRequest.Snapshot;
            boolean passes = needsState
                    && (needsQuorum || view.status().configuration().isEmpty())
                    && TemporaryRefusal.passes(view.status().health().state());
            return TemporaryRefusal.refusal(refused.reason(), refused.retry() || passes);
        }

        /** Fetches a part of a backup, with a time limit of its own. */
        byte[] part(AdminRequest.OfBackup request) throws IOException {
            deadline = System.nanoTime() + patience.toNanos();
            return ask(request, byte[].class, progress -> {});
        }

        private Object next() throws IOException {
            long left = Math.max(1, deadline - System.nanoTime());
            ByteBuffer frame = conversation
                    .hear(Duration.ofNanos(left))
                    .orElseThrow(() -> new IOException("not done within " + patience.toMillis() + " ms"));
            try {
                return AdminCodec.ANSWERS.decode(frame);
            } catch (IllegalArgumentException e) {
                throw new IOException(
                        "the answer cannot be read: " + e.getMessage() + "; use the release that the node runs", e);
            }
        }

        @Override
        public void close() {
            conversation.close();
        }
    }
}

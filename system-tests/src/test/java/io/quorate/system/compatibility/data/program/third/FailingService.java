package io.quorate.system.compatibility.data.program.third;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.CommandFailedException;
import io.quorate.api.Consistency;
import io.quorate.api.Context;
import io.quorate.api.Metric;
import io.quorate.api.Replica;
import io.quorate.api.Session;
import io.quorate.api.SessionToken;
import io.quorate.api.StateMachine;
import io.quorate.api.Store;
import io.quorate.coordination.Coordination;
import io.quorate.system.compatibility.data.program.Host;
import io.quorate.system.compatibility.data.program.HostedReplica;
import io.quorate.system.compatibility.data.program.Ledger;
import io.quorate.system.compatibility.data.program.Operation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * An application whose commands fail alone, and whose versions each have a migration. Its own state is a list of notes, and
 * it has the ledger and coordination as parts. An instance runs one replica.
 *
 * @param <S> the application's own state
 */
abstract class FailingService<S> implements Host.Service {
    private static final int NEWEST_VERSION = 6;
    private static final int FLOOD_BATCH = 20;
    private static final StateMachine<Ledger> LEDGER = Ledger.COMMANDS.command(3, InLedger.class);

    private final AtomicBoolean floodEnds = new AtomicBoolean();
    private String cluster;
    private Replica<S> replica;
    private volatile Store<S> store;
    private volatile String positionAtStart;

    /** The command of a part. */
    record InLedger(String cluster, String name) implements Command<Ledger, String> {
        @Override
        public String apply(Ledger ledger, Context context) {
            String line = ledger.append(name, context);
            Bugs.inCommand(cluster, name);
            return line;
        }
    }

    /** Returns a state machine with the class of {@link #command} as command 1. */
    abstract StateMachine<S> machine();

    abstract Command<S, String> command(Note note);

    /** Changes the schema if the state has one, and adds a note. */
    abstract void migrate(S state, int version, String line);

    abstract List<String> notes(S state);

    /** Keeps the store, so that a test can see its position. */
    final Store<S> opened(Store<S> opened) {
        store = opened;
        positionAtStart = position();
        return opened;
    }

    @Override
    public final Map<String, Operation> start(Path settings) {
        cluster = settings.getParent().getFileName().toString();
        if (Files.exists(settings.resolveSibling("has-bugs"))) {
            Bugs.add(cluster, 0); // The replay begins before any operation could add them.
        }
        StateMachine<S> machine = Host.failingAloneUnlessDropped(machine().value(2, Note.class), settings)
                .migration(this::migrate)
                .with(100, Coordination.MACHINE)
                .with(101, LEDGER);
        for (int version = 2; version <= NEWEST_VERSION; version++) {
            machine = machine.version(version).migration(this::migrate);
        }
        replica = Quorate.start(settings, machine);
        return operations();
    }

    private void migrate(S state, Context context) {
        // The stored samples were made with context.date() in every version, so they also test the upgrade step.
        Instant date = context.version() == 1 ? Instant.EPOCH : context.date();
        migrate(state, context.version(), Note.line("migration", context, date));
        Bugs.inMigration(cluster, context.version());
    }

    private Map<String, Operation> operations() {
        Replica<Ledger> ledger = replica.part(LEDGER);
        Map<String, Operation> all = HostedReplica.operationsOf(replica, ledger);
        all.put("add-bugs", args -> Bugs.add(cluster, Integer.parseInt(args.get(0))));
        all.put("note", args -> propose(replica, command(new Note(cluster, args.get(0), false))));
        all.put("note-by-timer", args -> propose(replica, command(new Note(cluster, args.get(0), true))));
        all.put("note-in-ledger", args -> propose(ledger, new InLedger(cluster, args.get(0))));
        all.put("note-in-session", this::proposeInSession);
        all.put("flood", args -> flood(Long.parseLong(args.get(0))));
        all.put("end-flood", args -> floodEnds.getAndSet(true));
        all.put("notes", args -> read(state -> String.join(" ", notes(state))));
        all.put("failures", args -> (long) replica.metrics().value(Metric.COMMANDS_THROWN));
        all.put("position", args -> read(state -> position())); // Only the thread of the state may use the store.
        all.put("position-at-start", args -> positionAtStart);
        return all;
    }

    private static <T> String propose(Replica<T> to, Command<T, String> command) {
        return resultOrFailure(() -> to.propose(command).join().orThrow());
    }

    private String proposeInSession(List<String> args) {
        long sequence = Long.parseLong(args.get(1));
        try (Session<S> session = replica.session(new SessionToken(cluster, Long.parseLong(args.get(0)), sequence))) {
            Command<S, String> command = command(new Note(cluster, args.get(2), false));
            return resultOrFailure(
                    () -> session.propose(sequence, command).join().orThrow());
        }
    }

    /** Keeps a session busy with commands that throw unless they are corrected. Returns when the last one has its answer. */
    private String flood(long id) {
        Command<S, String> command = command(new Note(cluster, "flood.corrected", false));
        try (Session<S> session = replica.session(new SessionToken(cluster, id, 1))) {
            while (!floodEnds.getAndSet(false)) {
                Stream.generate(() -> session.propose(command))
                        .limit(FLOOD_BATCH)
                        .toList()
                        .forEach(answer -> resultOrFailure(() -> answer.join().orThrow()));
            }
        }
        return "ended";
    }

    private static String resultOrFailure(Supplier<String> call) {
        try {
            return call.get();
        } catch (CompletionException e) {
            if (e.getCause() instanceof CommandFailedException failure) {
                return "failed at " + failure.index() + ": " + failure.reason();
            }
            throw e;
        }
    }

    private String read(Function<S, String> question) {
        return replica.read(question, Consistency.LINEARIZABLE).join().orThrow();
    }

    private String position() {
        try {
            return store.position().map(HexFormat.of()::formatHex).orElse("");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public final Map<String, Operation> connect(String address) {
        throw new UnsupportedOperationException("this application has no remote clients");
    }
}

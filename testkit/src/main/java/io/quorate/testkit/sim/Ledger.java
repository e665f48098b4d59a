package io.quorate.testkit.sim;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.NodeId;
import io.quorate.api.Query;
import io.quorate.api.Report;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import io.quorate.api.Store;
import io.quorate.internal.state.TrialContext;
import io.quorate.spi.support.Invariant;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.internal.engine.SlowTask;
import io.quorate.testkit.internal.oracle.TimeOracle;
import io.quorate.testkit.internal.oracle.TimeOracle.Reading;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A state that counts the applied commands and contains a digest of them. Two replicas with equal views have applied the
 * same commands in the same order.
 */
public final class Ledger implements SnapshotFormat<Ledger> {
    /**
     * The state that a client sees.
     *
     * @param count the number of applied commands
     * @param digest the digest of all commands, in order
     */
    public record View(long count, long digest) {
        /**
         * The view of a ledger without lines.
         *
         * @hidden
         */
        public static final View EMPTY = new View(0, 0);

        View then(String command) {
            long mixed = digest * 0x9E3779B97F4A7C15L + 1;
            for (int i = 0; i < command.length(); i++) {
                mixed = (mixed ^ command.charAt(i)) * 0x100000001b3L;
            }
            return new View(count + 1, mixed ^ (mixed >>> 31));
        }
    }

    /**
     * A command of a simulated client.
     *
     * @param text different from that of all other commands
     */
    public record Line(String text) implements Command<Ledger, View> {
        @Override
        public View apply(Ledger ledger, Context context) {
            if (text.startsWith(HEAVY)) {
                ledger.observed.workHard();
            }
            View result = ledger.apply(this, context, text);
            if (ledger.hasAlarms && context.index() % 5 == 0) {
                ledger.setAlarm(context);
            }
            return result;
        }
    }

    /**
     * A command of version 2.
     *
     * @param text different from that of all other commands
     * @hidden
     */
    public record Newer(String text) implements Command<Ledger, View> {
        @Override
        public View apply(Ledger ledger, Context context) {
            ledger.expect(2, context, text);
            return ledger.apply(this, context, text);
        }
    }

    /**
     * A command of version 3, with a type that earlier releases lack.
     *
     * @hidden
     */
    public record Newest(Note note) implements Command<Ledger, View> {
        @Override
        public View apply(Ledger ledger, Context context) {
            ledger.expect(3, context, note.text);
            return ledger.apply(this, context, note.text);
        }
    }

    record Note(String text) {}

    /**
     * A command that changes the state, emits events, sets a timer, and then throws. With its correction, it appends a line.
     *
     * @param text different from that of all other commands
     * @param correctedMicros the time from which each process that starts has the correction; the highest number for never
     * @param correctedNode a node that has the correction earlier, or an empty text
     * @hidden
     */
    public record Faulty(String text, long correctedMicros, String correctedNode) implements Command<Ledger, View> {
        /** True if the command works in later processes. */
        public boolean hasCorrection() {
            return correctedMicros < Long.MAX_VALUE;
        }

        @Override
        public View apply(Ledger ledger, Context context) {
            if (ledger.observed.startMicros >= correctedMicros || correctedNode.equals(ledger.node.text())) {
                return ledger.apply(this, context, text);
            }
            ledger.observed.lacksCorrection |= hasCorrection();
            ledger.view = ledger.view.then("half a command");
            ledger.emit(context);
            context.after(Duration.ZERO, new Alarm(context.index()));
            throw new ArithmeticException(hasCorrection() ? CORRECTED_BUG : "the simulator lets this command throw");
        }
    }

    /**
     * Returns the command that appends a line.
     *
     * @hidden
     */
    public static Command<Ledger, View> command(String text) {
        if (SimRelease.isOfThirdVersion(text)) {
            return new Newest(new Note(text));
        }
        return SimRelease.isOfSecondVersion(text) ? new Newer(text) : new Line(text);
    }

    /**
     * The command of a timer.
     *
     * @param by the index of the command that set the timer
     * @hidden
     */
    public record Alarm(long by) implements Command<Ledger, Void> {
        @Override
        public Void apply(Ledger ledger, Context context) {
            Reading reading = Reading.of(context);
            ledger.report(context, () -> ledger.times.fired(ledger.node, by, reading));
            ledger.apply(this, context, "timer of " + by);
            return null;
        }
    }

    /**
     * The query for the present view.
     *
     * @hidden
     */
    public record Look() implements Query<Ledger, View> {
        @Override
        public View ask(Ledger ledger) {
            return ledger.view;
        }
    }

    /**
     * The same as a report, which a {@link MemoryStore} answers from a commit.
     *
     * @hidden
     */
    public record Summary() implements Report<Ledger, View> {
        @Override
        public View ask(Ledger ledger) {
            return ledger.view;
        }
    }

    /**
     * The query for a view with at least some number of commands.
     *
     * @hidden
     */
    public record Reached(long count) implements Query<Ledger, Optional<View>> {
        @Override
        public Optional<View> ask(Ledger ledger) {
            return Optional.of(ledger.view).filter(view -> view.count >= count);
        }
    }

    /** The state of a part that version 2 adds. No client uses it. */
    static final class Added {}

    /**
     * The beginning of a line that takes {@link SimWorld#heavyMicros}.
     *
     * @hidden
     */
    public static final String HEAVY = "heavy";

    /**
     * The message of a {@link Faulty} command that works in later processes.
     *
     * @hidden
     */
    public static final String CORRECTED_BUG = "the simulator lets this command throw until its correction";

    private static final StateMachine<Added> ADDED = StateMachine.of(Added::new);

    private final NodeId node;
    private final SimRelease release;
    private final SimWorld world;
    private final AppliedOracle oracle;
    private final TimeOracle times;
    private final int ballast;
    private final boolean hasAlarms;
    private final long startMicros;
    /** The object by which the simulator observes the process. It shows the view of the states that follow it. */
    private final Ledger observed;

    private View view = View.EMPTY;
    /** The version of the last migration; 0 without migrations. */
    private int schema;

    private boolean otherwise;
    private boolean isBroken;
    private boolean lacksCorrection;
    private boolean isHeapFull;
    private int slowness = 1;
    private long loadEndMicros;
    private Runnable beforeCommand = () -> {};
    private Runnable beforeLoad = () -> {};
    /** True after a command that only the next release knows. */
    private boolean extended;

    /**
     * Creates the empty state of a node with a release.
     *
     * @hidden
     */
    public Ledger(NodeId node, SimRelease release, SimWorld world) {
        this(node, release, world, Optional.empty());
    }

    private Ledger(NodeId node, SimRelease release, SimWorld world, Optional<Ledger> observed) {
        this.node = node;
        this.release = release;
        this.world = world;
        this.oracle = world.applied;
        this.times = world.times;
        this.ballast = world.setup.ballast();
        this.hasAlarms = has(Ingredient.TIMERS)
                || (world.features.isEmpty()
                        && Randomness.of(world.setup.seed(), "alarms").chance(0.3));
        this.startMicros = world.scheduler.now();
        this.observed = observed.orElse(this);
    }

    private boolean has(Ingredient feature) {
        return world.features.contains(feature);
    }

    /**
     * Describes the application. The simulator keeps this object to observe the state.
     *
     * @hidden
     */
    public StateMachine<Ledger> machine() {
        return describe(StateMachine.of(this::empty).snapshots(this));
    }

    /** A replica undoes a command by a new state. Outside a {@code Life}, the state cannot be undone. */
    private Ledger empty() {
        return world.features.isEmpty() ? this : new Ledger(node, release, world, Optional.of(this));
    }

    /** Describes the application with this object as the open transaction of a store. */
    StateMachine<Ledger> storedIn(Store.Opener<Ledger> store) {
        StateMachine<Ledger> stored = StateMachine.stored(store);
        if (!has(Ingredient.MOVE_TO_DATABASE)) {
            return describe(stored);
        }
        StateMachine<Ledger> earlier =
                StateMachine.of(() -> new Ledger(node, release, world)).snapshots(new Ledger(node, release, world));
        return describe(stored.convertingFrom(earlier, (memory, database) -> {
            database.view = memory.view;
            database.schema = memory.schema;
            database.extended = memory.extended;
        }));
    }

    private StateMachine<Ledger> describe(StateMachine<Ledger> empty) {
        StateMachine<Ledger> first = beginVersion(empty, 1)
                .command(1, Line.class, release.commands())
                .value(2, View.class)
                .command(3, Alarm.class);
        StateMachine<Ledger> all =
                world.setup.part().map(other -> first.with(5, other)).orElse(first);
        if (world.hasRemoteLedger) {
            all = all.query(7, Look.class).query(8, Reached.class).query(12, Summary.class);
        }
        if (has(Ingredient.FAILING_COMMANDS)) {
            all = (failsAlone(release, world) ? all.failingAlone() : all).command(9, Faulty.class);
        }
        if (release.version() >= 2) {
            all = beginVersion(all, 2).command(4, Newer.class).with(6, ADDED);
        }
        return release.version() >= 3
                ? beginVersion(all, 3).value(10, Note.class).command(11, Newest.class)
                : all;
    }

    /**
     * True if a release calls {@code failingAlone()}.
     *
     * @hidden
     */
    public static boolean failsAlone(SimRelease release, SimWorld world) {
        return world.features.contains(Ingredient.FAILING_ALONE)
                && (release.version() == 1 || !world.features.contains(Ingredient.FAILING_ALONE_DROPPED));
    }

    private StateMachine<Ledger> beginVersion(StateMachine<Ledger> earlier, int version) {
        StateMachine<Ledger> next = version == 1 ? earlier : earlier.version(version);
        next = has(Ingredient.EVENTS) && version <= 2 ? LedgerEvent.declare(next) : next;
        return has(Ingredient.MIGRATIONS)
                ? next.migration((ledger, context) -> ledger.migrate(version, context))
                : next;
    }

    private void migrate(int version, Context context) {
        int before = schema;
        judge(() -> Invariant.check(before == version - 1, () -> node + " migrates " + before + " to " + version));
        schema = version;
        if (version == 3 && has(Ingredient.FAILING_MIGRATION)) {
            world.hasFailedMigration = true;
            emit(context);
            throw new ArithmeticException("the simulator lets this migration throw");
        }
    }

    private void expect(int version, Context context, String command) {
        judge(() -> Invariant.check(
                context.version() >= version, () -> command + " is applied before the switch to its version"));
    }

    /** A violation must not pass for a command that fails alone. */
    private void judge(Runnable check) {
        if (world.features.isEmpty()) {
            check.run();
        } else {
            world.checked(check);
        }
    }

    /** Tells the oracles of an effect. A trial that the leader undoes is no part of the history. */
    private void report(Context context, Runnable effect) {
        if (context instanceof TrialContext trial) {
            trial.whenConfirmed(() -> judge(effect));
        } else {
            judge(effect);
        }
    }

    private View apply(Command<?, ?> source, Context context, String command) {
        observed.beforeCommand.run();
        if (observed.isBroken) {
            throw new IllegalStateException("the simulator lets all commands throw on " + node);
        }
        // Each version counts differently, so a replica without it would soon have another state.
        int version = Math.min(release.version(), context.version());
        View before = view;
        view = view.then(command + "!".repeat(version - 1));
        observed.view = view;
        extended |= SimRelease.isOfNewType(command);
        judge(() -> Invariant.check(
                schema == (has(Ingredient.MIGRATIONS) ? version : 0),
                () -> node + " applies " + command + " of version " + version + " to the schema " + schema));
        View after = view;
        Reading reading = Reading.of(context);
        report(context, () -> {
            oracle.commands.put(reading.index(), source);
            oracle.applied(node, reading.index(), command, after);
            oracle.read(reading.index() - 1, before);
            times.applied(node, command, reading);
        });
        emit(context);
        if (has(Ingredient.EVENTS)) {
            Instant date = context.date();
            report(context, () -> world.events.emitted(reading.index(), date, LedgerEvent.of(after, version)));
        }
        return after;
    }

    private void emit(Context context) {
        if (has(Ingredient.EVENTS)) {
            LedgerEvent.of(view, release.version()).forEach(context::emit);
        }
    }

    private void setAlarm(Context context) {
        long index = context.index();
        long delay = index * 37 % 3_000;
        boolean isDate = index % 2 == 0;
        long timer = isDate
                ? context.at(context.date().plusMillis(delay), new Alarm(index))
                : context.after(Duration.ofMillis(delay), new Alarm(index));
        if (index % 15 == 0) {
            context.cancel(timer);
        } else {
            long due = delay + (isDate ? context.date().toEpochMilli() : context.time());
            report(context, () -> times.set(index, due, isDate));
        }
    }

    @Override
    public void save(Ledger state, OutputStream out) throws IOException {
        save(state.view, state.schema, state.extended, out);
        // A part with mutable values makes the whole snapshot block commands, so it must not be slow.
        if (has(Ingredient.PART)) {
            world.size.saveQuickly(out);
        } else {
            saveBulk(out);
        }
    }

    /** Writes what {@link #read} reads. */
    void write(OutputStream out) throws IOException {
        save(view, schema, extended, out);
    }

    /** Writes the rest of a snapshot, which takes the time of its {@link StateSize}. */
    void saveBulk(OutputStream out) throws IOException {
        world.size.save(out);
    }

    /** Writes a state. The next release uses a negative count, which the current release never does. */
    private void save(View now, int migrated, boolean ofNextFormat, OutputStream out) throws IOException {
        DataOutputStream data = new DataOutputStream(out);
        data.writeLong(ofNextFormat ? ~now.count : now.count);
        data.writeLong(now.digest);
        if (has(Ingredient.MIGRATIONS)) {
            data.writeByte(migrated);
        }
        data.write(new byte[otherwise ? ballast + 1 : ballast]);
    }

    @Override
    public Ledger load(InputStream in) throws IOException {
        Ledger next = empty();
        next.replace(in);
        return next;
    }

    /** Loads a snapshot into this object. */
    void replace(InputStream in) throws IOException {
        observed.beforeLoad.run();
        read(in);
        observed.loadEndMicros = Long.MAX_VALUE;
        world.size.load(in);
        observed.loadEndMicros = world.scheduler.now();
        observed.view = view;
        oracle.restored(node, view);
    }

    /** Returns another ledger with a saved state, which no command changes. */
    Ledger copyOf(InputStream in) throws IOException {
        Ledger copy = new Ledger(node, release, world);
        copy.read(in);
        return copy;
    }

    void clear() {
        view = View.EMPTY;
        schema = 0;
        extended = false;
    }

    void read(InputStream in) throws IOException {
        DataInputStream data = new DataInputStream(in);
        View found = new View(data.readLong(), data.readLong());
        extended = found.count < 0;
        if (extended && release == SimRelease.PRESENT) {
            throw new SimRelease.UnknownFormatException("a state of an unknown format");
        }
        view = extended ? new View(~found.count, found.digest) : found;
        schema = has(Ingredient.MIGRATIONS) ? data.readByte() : 0;
        in.skipNBytes(ballast);
    }

    @Override
    public Optional<Frozen> freeze(Ledger state) {
        View now = state.view;
        int migrated = state.schema;
        boolean ofNextFormat = state.extended;
        return Optional.of(out -> {
            save(now, migrated, ofNextFormat, out);
            saveBulk(out);
        });
    }

    /** Adds a byte to each later snapshot, so that it differs from those of other replicas. */
    void saveOtherwise() {
        otherwise = true;
    }

    /**
     * Lets each later command throw in this process, which degrades its replica.
     *
     * @hidden
     */
    public void breakDown() {
        isBroken = true;
        world.expectsDegraded = true;
    }

    /**
     * Lets each later heavy line take a multiple of its time in this process.
     *
     * @hidden
     */
    public void slowDown(int factor) {
        slowness = factor;
    }

    /**
     * Lets the next heavy line degrade the replica of this process, even if commands fail alone.
     *
     * @hidden
     */
    public void fillHeap() {
        isHeapFull = true;
    }

    /**
     * Sets what this process does before it applies a command.
     *
     * @hidden
     */
    public void beforeCommand(Runnable work) {
        beforeCommand = work;
    }

    /**
     * Sets what this process does before it loads a snapshot.
     *
     * @hidden
     */
    public void beforeLoad(Runnable work) {
        beforeLoad = work;
    }

    /**
     * True if this process loads a snapshot, or has done so after a time.
     *
     * @hidden
     */
    public boolean hasLoadedSince(long millis) {
        return loadEndMicros > millis * 1_000;
    }

    /**
     * True if a command has thrown in this process that works in later ones.
     *
     * @hidden
     */
    public boolean lacksCorrection() {
        return lacksCorrection;
    }

    static boolean isCorrectedBug(Throwable cause) {
        return cause != null && (CORRECTED_BUG.equals(cause.getMessage()) || isCorrectedBug(cause.getCause()));
    }

    boolean isHeapFull() {
        return isHeapFull;
    }

    private void workHard() {
        if (isHeapFull) {
            throw new OutOfMemoryError("the simulator has filled the heap of " + node);
        }
        SlowTask.spend((long) slowness * world.heavyMicros);
    }

    /** Returns the present view. */
    public View view() {
        return view;
    }
}

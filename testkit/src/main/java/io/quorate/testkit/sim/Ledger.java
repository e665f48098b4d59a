package io.quorate.testkit.sim;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.NodeId;
import io.quorate.api.Query;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import io.quorate.api.Store;
import io.quorate.spi.support.Invariant;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.internal.oracle.TimeOracle;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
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
        static final View EMPTY = new View(0, 0);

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
            ledger.oracle.commands.put(context.index(), this);
            View result = ledger.apply(context, text);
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
     */
    record Newer(String text) implements Command<Ledger, View> {
        @Override
        public View apply(Ledger ledger, Context context) {
            ledger.oracle.commands.put(context.index(), this);
            Invariant.check(context.version() >= 2, () -> text + " is applied before the switch to its version");
            return ledger.apply(context, text);
        }
    }

    static Command<Ledger, View> command(String text) {
        return SimRelease.isOfSecondVersion(text) ? new Newer(text) : new Line(text);
    }

    /**
     * The command of a timer.
     *
     * @param by the index of the command that set the timer
     */
    record Alarm(long by) implements Command<Ledger, Void> {
        @Override
        public Void apply(Ledger ledger, Context context) {
            ledger.oracle.commands.put(context.index(), this);
            ledger.times.fired(ledger.node, by, context);
            ledger.apply(context, "timer of " + by);
            return null;
        }
    }

    /** The query for the present view. */
    record Look() implements Query<Ledger, View> {
        @Override
        public View ask(Ledger ledger) {
            return ledger.view;
        }
    }

    /** The query for a view with at least some number of commands. */
    record Reached(long count) implements Query<Ledger, Optional<View>> {
        @Override
        public Optional<View> ask(Ledger ledger) {
            return Optional.of(ledger.view).filter(view -> view.count >= count);
        }
    }

    /** The state of a part that version 2 adds. No client uses it. */
    static final class Added {}

    private static final StateMachine<Added> ADDED = StateMachine.of(Added::new);

    private final NodeId node;
    private final SimRelease release;
    private final AppliedOracle oracle;
    private final TimeOracle times;
    private final int ballast;
    private final boolean hasAlarms;
    private final boolean isRemote;
    private final Optional<StateMachine<?>> part;
    private View view = View.EMPTY;
    private boolean otherwise;
    /** True after a command that only the next release knows. */
    private boolean extended;

    Ledger(NodeId node, SimRelease release, SimWorld world) {
        this.node = node;
        this.release = release;
        this.oracle = world.applied;
        this.times = world.times;
        this.ballast = world.setup.ballast();
        this.hasAlarms = Randomness.of(world.setup.seed(), "alarms").chance(0.3);
        this.isRemote = world.hasRemoteLedger;
        this.part = world.setup.part();
    }

    /** Describes the application. The simulator keeps this object to observe the state. */
    StateMachine<Ledger> machine() {
        return describe(StateMachine.of(() -> this).snapshots(this));
    }

    /** Describes the application with this object as the open transaction of a store. */
    StateMachine<Ledger> storedIn(Store.Opener<Ledger> store) {
        return describe(StateMachine.stored(store));
    }

    private StateMachine<Ledger> describe(StateMachine<Ledger> empty) {
        StateMachine<Ledger> first = empty.command(1, Line.class, release.commands())
                .value(2, View.class)
                .command(3, Alarm.class);
        StateMachine<Ledger> all = part.map(other -> first.with(5, other)).orElse(first);
        if (isRemote) {
            all = all.query(7, Look.class).query(8, Reached.class).keepingResults();
        }
        return release.hasSecondVersion()
                ? all.version(2).command(4, Newer.class).with(6, ADDED)
                : all;
    }

    private View apply(Context context, String command) {
        // Version 2 counts differently, so a replica without it would soon have another state.
        boolean isSecond = release.hasSecondVersion() && context.version() == 2;
        view = view.then(isSecond ? command + "!" : command);
        extended |= SimRelease.isOfNewType(command);
        oracle.applied(node, context.index(), command, view);
        times.applied(node, command, context);
        return view;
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
            times.set(index, delay + (isDate ? context.date().toEpochMilli() : context.time()), isDate);
        }
    }

    @Override
    public void save(Ledger state, OutputStream out) throws IOException {
        save(view, extended, out);
    }

    /** Writes a state. The next release uses a negative count, which the current release never does. */
    private void save(View now, boolean ofNextFormat, OutputStream out) throws IOException {
        DataOutputStream data = new DataOutputStream(out);
        data.writeLong(ofNextFormat ? ~now.count : now.count);
        data.writeLong(now.digest);
        data.write(new byte[otherwise ? ballast + 1 : ballast]);
    }

    @Override
    public Ledger load(InputStream in) throws IOException {
        read(in);
        oracle.restored(node, view);
        return this;
    }

    void clear() {
        view = View.EMPTY;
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
        in.skipNBytes(ballast);
    }

    @Override
    public Optional<Frozen> freeze(Ledger state) {
        View now = view;
        boolean ofNextFormat = extended;
        return Optional.of(out -> save(now, ofNextFormat, out));
    }

    /** Adds a byte to each later snapshot, so that it differs from those of other replicas. */
    void saveOtherwise() {
        otherwise = true;
    }

    /** Returns the present view. */
    public View view() {
        return view;
    }
}

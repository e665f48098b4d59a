package io.quorate.system.sim.failing;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.Report;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import io.quorate.internal.state.TrialContext;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** An application whose commands write, set a timer, and then throw in some releases. Its state lists all effects. */
public final class Shop {
    /** Stands in the state while a command is half done. */
    static final String HALF = "half";

    /** The releases. A name that begins with one of their prefixes throws, and one that begins with "bad" throws in all. */
    public enum Release {
        FIXED(),
        BUGGY("bug"),
        /** Has a fault of its own, too, which only one node may have. */
        QUIRKY("bug", "odd");

        private final String prefixes;

        Release(String... prefixes) {
            this.prefixes = String.join(" ", prefixes);
        }

        void check(String name) {
            if (name.startsWith("bad") || (name.length() >= 3 && prefixes.contains(name.substring(0, 3)))) {
                throw new ArithmeticException("cannot handle " + name);
            }
        }
    }

    public final List<String> lines = new ArrayList<>();
    final Release release;

    /** Gets the name of each command or migration that the release can handle in a trial, and may throw. */
    private final Consumer<String> inTrial;

    /** Gets the index of each command or migration whose effect this process may show. */
    private final LongConsumer shown;

    /** Gets the name of each command or migration that the release can handle, and may throw. */
    private Consumer<String> always = name -> {};

    public Shop(Release release) {
        this(release, name -> {}, index -> {});
    }

    private Shop(Release release, Consumer<String> inTrial, LongConsumer shown) {
        this.release = release;
        this.inTrial = inTrial;
        this.shown = shown;
    }

    private void check(String name, Context context) {
        release.check(name);
        always.accept(name);
        if (context instanceof TrialContext trial) {
            AtomicBoolean isConfirmed = new AtomicBoolean();
            trial.whenConfirmed(() -> isConfirmed.set(true));
            if (!isConfirmed.get()) {
                inTrial.accept(name);
            }
            long index = context.index();
            trial.whenConfirmed(() -> shown.accept(index));
        }
    }

    /** Adds a name, and returns its position. A name that ends with {@code +OTHER} sets a timer for that other name. */
    public record Put(String name) implements Command<Shop, Integer> {
        @Override
        public Integer apply(Shop shop, Context context) {
            shop.lines.add(HALF);
            if (name.contains("+")) {
                context.after(Duration.ofMillis(30), new Put(name.substring(name.indexOf('+') + 1)));
            }
            shop.check(name, context);
            shop.lines.set(shop.lines.size() - 1, name);
            return shop.lines.size() - 1;
        }
    }

    /** A command of version 2, which needs its migration. */
    record Refund() implements Command<Shop, Boolean> {
        @Override
        public Boolean apply(Shop shop, Context context) {
            return shop.lines.contains("migrated");
        }
    }

    /** A query of version 2. */
    record Size() implements Query<Shop, Integer> {
        @Override
        public Integer ask(Shop shop) {
            return shop.lines.size();
        }
    }

    /** Reports all effects. */
    public record Lines() implements Report<Shop, List<String>> {
        @Override
        public List<String> ask(Shop shop) {
            return shop.view();
        }
    }

    /** The state of a part. */
    static final class Till {
        long sum;
    }

    /** Adds an amount, and then throws if it was negative. */
    record Pay(long amount) implements Command<Till, Long> {
        @Override
        public Long apply(Till till, Context context) {
            till.sum += amount;
            if (amount < 0) {
                throw new IllegalArgumentException("a negative amount");
            }
            return till.sum;
        }
    }

    static final StateMachine<Till> TILL = StateMachine.of(Till::new).command(1, Pay.class);

    public static SnapshotFormat<Shop> format(Release release) {
        return format(() -> new Shop(release));
    }

    private static SnapshotFormat<Shop> format(Supplier<Shop> shops) {
        return new SnapshotFormat<>() {
            @Override
            public void save(Shop shop, OutputStream out) throws IOException {
                shop.write(out);
            }

            @Override
            public Shop load(InputStream in) throws IOException {
                Shop shop = shops.get();
                shop.read(in);
                return shop;
            }
        };
    }

    /** Returns version 1 of the application, without {@code failingAlone}. */
    public static StateMachine<Shop> plain(Release release, boolean isStored) {
        return plain(release, isStored, name -> {});
    }

    static StateMachine<Shop> plain(Release release, boolean isStored, Consumer<String> inTrial) {
        return plain(release, isStored, inTrial, index -> {});
    }

    static StateMachine<Shop> plain(Release release, boolean isStored, Consumer<String> inTrial, LongConsumer shown) {
        return firstVersion(() -> new Shop(release, inTrial, shown), isStored);
    }

    /** Returns the corrected release for one process, which counts its attempts at "bug" and fails in the first. */
    static StateMachine<Shop> throwingOnce(boolean isStored, AtomicInteger attempts) {
        Supplier<Shop> shops = () -> {
            Shop shop = new Shop(Release.FIXED);
            shop.always = name -> {
                if (name.equals("bug") && attempts.incrementAndGet() == 1) {
                    throw new StackOverflowError();
                }
            };
            return shop;
        };
        return firstVersion(shops, isStored);
    }

    private static StateMachine<Shop> firstVersion(Supplier<Shop> shops, boolean isStored) {
        StateMachine<Shop> empty = isStored
                ? StateMachine.stored(directory -> new ShopStore(directory, shops.get()))
                : StateMachine.of(shops).snapshots(format(shops));
        return empty.migration((shop, context) -> shop.lines.add("created"))
                .command(1, Put.class)
                .with(100, TILL);
    }

    /** Returns the buggy release for one process, with a store that cannot roll back, or a supplier that returns the same state. */
    static StateMachine<Shop> withoutUndo(boolean isStored) {
        Shop only = new Shop(Release.BUGGY);
        StateMachine<Shop> empty = isStored
                ? StateMachine.stored(directory -> new ShopStore(directory, only).withoutRollback())
                : StateMachine.of(() -> only).snapshots(format(Release.BUGGY));
        return empty.command(1, Put.class);
    }

    /** Adds version 2, whose migration writes, and then throws unless the release is corrected. */
    static StateMachine<Shop> second(StateMachine<Shop> first) {
        return first.version(2)
                .migration((shop, context) -> {
                    shop.lines.add("migrated");
                    shop.check("bug in the migration", context);
                })
                .command(2, Refund.class)
                .query(3, Size.class);
    }

    public List<String> view() {
        return List.copyOf(lines);
    }

    public void write(OutputStream to) throws IOException {
        DataOutputStream out = new DataOutputStream(to);
        out.writeInt(lines.size());
        for (String line : lines) {
            out.writeUTF(line);
        }
    }

    void read(InputStream from) throws IOException {
        DataInputStream in = new DataInputStream(from);
        for (int left = in.readInt(); left > 0; left--) {
            lines.add(in.readUTF());
        }
    }
}

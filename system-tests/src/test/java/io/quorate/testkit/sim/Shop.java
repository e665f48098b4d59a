package io.quorate.testkit.sim;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.Report;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** An application whose commands write, set a timer, and then throw in some releases. Its state lists all effects. */
final class Shop {
    /** Stands in the state while a command is half done. */
    static final String HALF = "half";

    /** The releases. A name that begins with one of their prefixes throws, and one that begins with "bad" throws in all. */
    enum Release {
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

    final List<String> lines = new ArrayList<>();
    final Release release;

    Shop(Release release) {
        this.release = release;
    }

    /** Adds a name, and returns its position. A name that ends with {@code +OTHER} sets a timer for that other name. */
    record Put(String name) implements Command<Shop, Integer> {
        @Override
        public Integer apply(Shop shop, Context context) {
            shop.lines.add(HALF);
            if (name.contains("+")) {
                context.after(Duration.ofMillis(30), new Put(name.substring(name.indexOf('+') + 1)));
            }
            shop.release.check(name);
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

    record Lines() implements Report<Shop, List<String>> {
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

    static SnapshotFormat<Shop> format(Release release) {
        return new SnapshotFormat<>() {
            @Override
            public void save(Shop shop, OutputStream out) throws IOException {
                shop.write(out);
            }

            @Override
            public Shop load(InputStream in) throws IOException {
                Shop shop = new Shop(release);
                shop.read(in);
                return shop;
            }
        };
    }

    /** Returns version 1 of the application, without {@code failingAlone}. */
    static StateMachine<Shop> plain(Release release, boolean isStored) {
        StateMachine<Shop> empty = isStored
                ? StateMachine.stored(directory -> new ShopStore(directory, release))
                : StateMachine.of(() -> new Shop(release)).snapshots(format(release));
        return empty.migration((shop, context) -> shop.lines.add("created"))
                .command(1, Put.class)
                .with(100, TILL);
    }

    /** Adds version 2, whose migration writes, and then throws unless the release is corrected. */
    static StateMachine<Shop> second(StateMachine<Shop> first) {
        return first.version(2)
                .migration((shop, context) -> {
                    shop.lines.add("migrated");
                    shop.release.check("bug in the migration");
                })
                .command(2, Refund.class)
                .query(3, Size.class);
    }

    List<String> view() {
        return List.copyOf(lines);
    }

    void write(OutputStream to) throws IOException {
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

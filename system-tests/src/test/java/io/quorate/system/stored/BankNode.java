package io.quorate.system.stored;

import io.quorate.Quorate;
import io.quorate.api.Replica;
import io.quorate.api.SnapshotFormat;
import io.quorate.benchmarks.stored.Database;
import io.quorate.benchmarks.stored.Table;
import io.quorate.benchmarks.stored.TableStore;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;

/** The process of one replica of the bank, whose exports and imports pass the {@link Trap}s. It ends with its input. */
final class BankNode {
    private BankNode() {}

    /** Takes the database, the configuration file and the name of the node. */
    public static void main(String[] args) throws IOException {
        Database database = Database.valueOf(args[0]);
        Replica<Table> replica =
                Quorate.start(Path.of(args[1]), Bank.machine(state -> new TrappedStore(database, state, args[2])));
        System.in.transferTo(OutputStream.nullOutputStream());
        System.err.println("the test has ended: " + replica.status());
        Runtime.getRuntime().halt(0);
    }

    private static final class TrappedStore extends TableStore {
        private final Path traps;
        private final String node;

        TrappedStore(Database database, Path state, String node) throws IOException {
            super(database, state);
            this.traps = state.getParent();
            this.node = node;
        }

        @Override
        public SnapshotFormat.Frozen freeze() throws IOException {
            SnapshotFormat.Frozen view = super.freeze();
            return new SnapshotFormat.Frozen() {
                @Override
                public void save(OutputStream target) throws IOException {
                    view.save(new FilterOutputStream(target) {
                        private long count;

                        @Override
                        public void write(int one) throws IOException {
                            Trap.EXPORT.pass(traps, node, ++count);
                            out.write(one);
                        }
                    });
                }

                @Override
                public void close() {
                    view.close();
                }
            };
        }

        @Override
        public void load(InputStream in) throws IOException {
            super.load(new InputStream() {
                private long count;

                @Override
                public int read() throws IOException {
                    Trap.IMPORT.pass(traps, node, ++count);
                    return in.read();
                }

                /** Returns single bytes, so that no buffer of the store reaches the trap before the rows do. */
                @Override
                public int read(byte[] bytes, int from, int length) throws IOException {
                    return super.read(bytes, from, Math.min(1, length));
                }
            });
        }
    }
}

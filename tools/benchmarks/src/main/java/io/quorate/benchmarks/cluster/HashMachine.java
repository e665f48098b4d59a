package io.quorate.benchmarks.cluster;

import io.quorate.api.Codec;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import io.quorate.benchmarks.trial.HashState;
import io.quorate.benchmarks.trial.Node;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** The state of all candidates, as an application of Quorate. */
public final class HashMachine implements SnapshotFormat<HashMachine> {
    private final HashState state = new HashState();

    /** The object that the benchmark keeps. It shows the state that was changed last, because a replica replaces its state in an undo. */
    private final HashMachine observed;

    private volatile HashState shown = state;

    public HashMachine() {
        observed = this;
    }

    private HashMachine(HashMachine observed) {
        this.observed = observed;
    }

    /**
     * A command that holds its bytes in the client and only their checksum in the state machine. The benchmark
     * therefore allocates one small object per command.
     */
    public static final class Hashed implements Command<HashMachine, Void> {
        private final byte[] bytes;
        private final long checksum;

        private Hashed(byte[] bytes, long checksum) {
            this.bytes = bytes;
            this.checksum = checksum;
        }

        public static Hashed of(byte[] bytes) {
            return new Hashed(bytes, 0);
        }

        @Override
        public Void apply(HashMachine machine, Context context) {
            machine.state.apply(checksum);
            machine.show();
            return null;
        }
    }

    /** Asks for the number of applied commands. A remote client can read only through a query. */
    public record Applied() implements Query<HashMachine, Long> {
        @Override
        public Long ask(HashMachine machine) {
            return machine.state().applied();
        }
    }

    public static final Codec<Hashed> CODEC = new Codec<>() {
        private final ThreadLocal<Checksum> checksum = ThreadLocal.withInitial(Checksum::new);

        @Override
        public byte[] encode(Hashed command) {
            return command.bytes;
        }

        @Override
        public Hashed decode(ByteBuffer bytes) {
            return new Hashed(NONE, checksum.get().of(bytes));
        }
    };

    /**
     * Calculates the CRC-32C of any buffer. CRC32C itself would copy a buffer without an accessible array each time.
     */
    private static final class Checksum {
        private final CRC32C crc = new CRC32C();
        private byte[] copy = new byte[1024];

        long of(ByteBuffer bytes) {
            int length = bytes.remaining();
            if (copy.length < length) {
                copy = new byte[length];
            }
            bytes.get(copy, 0, length);
            crc.reset();
            crc.update(copy, 0, length);
            return crc.getValue();
        }
    }

    private static final byte[] NONE = {};

    public Node.State state() {
        return shown.state();
    }

    private void show() {
        if (observed.shown != state) {
            observed.shown = state;
        }
    }

    /** Describes the application. Its state can be undone, like that of most users. The benchmark keeps this object to compare the states. */
    public StateMachine<HashMachine> machine() {
        return StateMachine.of(() -> new HashMachine(this))
                .command(1, Hashed.class, CODEC)
                .query(2, Applied.class)
                .snapshots(this);
    }

    @Override
    public void save(HashMachine machine, OutputStream out) throws IOException {
        Node.State now = machine.state.state();
        DataOutputStream data = new DataOutputStream(out);
        data.writeLong(now.applied());
        data.writeLong(now.hash());
        data.flush();
    }

    @Override
    public HashMachine load(InputStream in) throws IOException {
        DataInputStream data = new DataInputStream(in);
        HashMachine loaded = new HashMachine(observed);
        loaded.state.load(new Node.State(data.readLong(), data.readLong()));
        loaded.show();
        return loaded;
    }
}

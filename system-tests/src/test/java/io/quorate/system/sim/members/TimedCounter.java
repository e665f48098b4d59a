package io.quorate.system.sim.members;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import io.quorate.testkit.internal.engine.SlowTask;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** A replicated counter whose commands and snapshot loads take virtual time. */
final class TimedCounter {
    private final Host host;
    private long value;
    /** The bytes that the commands have added to each snapshot. */
    private int ballast;

    private TimedCounter(Host host) {
        this.host = host;
    }

    /** The properties of one machine. A scenario may change them at any time. */
    static final class Host {
        final StateMachine<TimedCounter> application = StateMachine.of(() -> new TimedCounter(this))
                .snapshots(new Format(this))
                .command(1, Add.class);

        long loadMillis;
        boolean runsOutOfHeap;
        /** The value at which the next command hangs for an hour. */
        long hangsAt = -1;
        /** The number of snapshots that the machine has begun to load. */
        int loads;
    }

    /** Takes some time, and enlarges the snapshots. The padding only enlarges the log. */
    record Add(int millis, int ballast, String padding) implements Command<TimedCounter, Long> {
        static Add taking(int millis) {
            return new Add(millis, 0, "");
        }

        @Override
        public Long apply(TimedCounter counter, Context context) {
            SlowTask.spend(1_000L * (counter.value == counter.host.hangsAt ? 3_600_000 : millis));
            counter.ballast += ballast;
            return ++counter.value;
        }
    }

    private record Format(Host host) implements SnapshotFormat<TimedCounter> {
        @Override
        public void save(TimedCounter counter, OutputStream out) throws IOException {
            DataOutputStream data = new DataOutputStream(out);
            data.writeLong(counter.value);
            data.writeInt(counter.ballast);
            data.write(new byte[counter.ballast]);
        }

        @Override
        public TimedCounter load(InputStream in) throws IOException {
            DataInputStream data = new DataInputStream(in);
            TimedCounter counter = new TimedCounter(host);
            counter.value = data.readLong();
            counter.ballast = data.readInt();
            data.skipNBytes(counter.ballast);
            host.loads++;
            SlowTask.spend(1_000 * host.loadMillis);
            if (host.runsOutOfHeap) {
                throw new OutOfMemoryError("the heap is too small");
            }
            return counter;
        }
    }
}

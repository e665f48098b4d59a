package io.quorate.testkit.internal.engine;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Machines that several simulated clusters share, in one virtual time. Each machine has one processor for the appliers of
 * its replicas, and one disk for their logs. Both serve one request at a time, in the order of arrival.
 */
public final class SharedMachines {
    /** Passes a group to the constructor of a cluster, whose published signature must not name this class. */
    private static final ThreadLocal<Group> CREATED = new ThreadLocal<>();

    private final SimScheduler scheduler;
    private final long syncMicros;
    private final long[] processorFreeAt;
    private final long[] diskFreeAt;
    /** The applier whose task runs now; null between tasks. */
    private Applier running;

    /** Creates idle machines, with numbers from 0. Each request to a disk takes {@code syncMicros}. */
    public SharedMachines(SimScheduler scheduler, int machines, long syncMicros) {
        this.scheduler = scheduler;
        this.syncMicros = syncMicros;
        processorFreeAt = new long[machines];
        diskFreeAt = new long[machines];
    }

    /** Returns the group of the cluster that this thread creates; empty outside of {@link Group#create}. */
    public static Optional<Group> created() {
        return Optional.ofNullable(CREATED.get());
    }

    /**
     * Charges the calling command to the processor of its machine. The present task of the applier has its effects at once,
     * but the next task waits until the processor has done this work.
     *
     * @return the time at which the work ends
     */
    public long compute(long micros) {
        long end = running.group.reserve(processorFreeAt, running.node, micros);
        running.pauseUntil(end);
        return end;
    }

    /** The replicas of one cluster. A replica takes no time of any machine until it is placed. */
    public final class Group {
        private final Map<String, Integer> places = new HashMap<>();

        /** Calls the constructor of a cluster, which then runs on these machines. */
        public <T> T create(Supplier<T> cluster) {
            CREATED.set(this);
            try {
                return cluster.get();
            } finally {
                CREATED.remove();
            }
        }

        public void place(String node, int machine) {
            places.put(node, machine);
        }

        public SimScheduler scheduler() {
            return scheduler;
        }

        public SimLane writer(String node) {
            return new SimLane(scheduler, () -> reserve(diskFreeAt, node, syncMicros) - scheduler.now());
        }

        public SimLane applier(String node) {
            return new Applier(this, node);
        }

        private long reserve(long[] freeAt, String node, long micros) {
            Integer machine = places.get(node);
            if (machine == null) {
                return scheduler.now();
            }
            freeAt[machine] = Math.max(freeAt[machine], scheduler.now()) + micros;
            return freeAt[machine];
        }
    }

    private final class Applier extends SimLane {
        private final Group group;
        private final String node;

        Applier(Group group, String node) {
            super(group.scheduler(), () -> 0);
            this.group = group;
            this.node = node;
        }

        @Override
        void run(Runnable task) {
            running = this;
            task.run();
            running = null;
        }
    }
}

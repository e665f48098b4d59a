package io.quorate.coordination.internal;

import io.quorate.api.Client;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** The held locks of a cluster. All methods block, and throw a {@link Failure} if the cluster does not answer. */
public abstract class LockTable {
    /** No request has this identity. */
    private static final UUID NOBODY = new UUID(0, 0);

    private static volatile Function<Client<?>, LockTable> factory;

    /** A request has not been decided. */
    public static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final boolean isPermanent;

        /** Creates a failure, which is permanent if a node has refused the request. */
        public Failure(String reason, boolean isPermanent) {
            super(reason);
            this.isPermanent = isPermanent;
        }

        /** True if a retry cannot help. */
        public boolean isPermanent() {
            return isPermanent;
        }
    }

    /** For the implementation only. */
    protected LockTable() {}

    /** Receives the implementation. Its types are private to their package, because they would be published otherwise. */
    public static void implementWith(Function<Client<?>, LockTable> implementation) {
        factory = implementation;
    }

    /** Returns the table of a client whose state machine includes that of the coordination, and so has loaded it. */
    public static LockTable of(Client<?> client) {
        return factory.apply(client);
    }

    /**
     * Reads some locks linearizably, in the order of their names.
     *
     * @param from the least name
     * @param skipped the number of locks to leave out at the beginning
     * @param max the greatest number of locks; the node may return fewer
     * @return empty only if there are no further locks
     */
    protected abstract List<HeldLock> page(String from, int skipped, int max);

    /** Removes a request from the queue of a lock, if it is still there. */
    protected abstract void withdraw(String name, UUID request);

    /** Lets the cluster decide a command that changes nothing. Its nodes know the fencing numbers afterwards. */
    void probe() {
        withdraw("", NOBODY);
    }

    /** Returns the lock with a name; empty if it is free. */
    Optional<HeldLock> find(String name) {
        return page(name, 0, 1).stream()
                .filter(lock -> lock.isCut() ? name.startsWith(lock.name()) : name.equals(lock.name()))
                .findFirst();
    }

    /** Lists the first locks whose names have a prefix. Each page has its own moment. */
    public List<HeldLock> list(String prefix, int max) {
        List<HeldLock> locks = read(prefix, max);
        if (locks.stream().allMatch(lock -> lock.number() > 0)) {
            return locks;
        }
        try {
            probe();
        } catch (Failure e) {
            return locks; // A client that may only read still sees the holders.
        }
        return read(prefix, max);
    }

    private List<HeldLock> read(String prefix, int max) {
        List<HeldLock> locks = new ArrayList<>();
        List<HeldLock> page = page(prefix, 0, max);
        while (!page.isEmpty()) {
            page.stream().filter(lock -> lock.name().startsWith(prefix)).forEach(locks::add);
            HeldLock last = page.get(page.size() - 1);
            if (locks.size() >= max || !last.name().startsWith(prefix)) {
                break;
            }
            // Cut names can be equal, so only their number tells where to continue.
            long seen = locks.stream()
                    .filter(lock -> lock.name().equals(last.name()))
                    .count();
            page = last.isCut()
                    ? page(last.name(), (int) seen, max - locks.size())
                    : page(last.name() + '\0', 0, max - locks.size());
        }
        return locks;
    }
}

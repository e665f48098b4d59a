package etcd;

import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** What the calls of a port share: the list of streams, and the memory for responses that clients have not read yet. Thread-safe. */
final class OpenCalls {
    private static final int UNREAD_BYTES = 128 << 20;
    /** Smaller responses need no reservation, so that stalled readers of large ones cannot stop all work. */
    private static final int SMALL_BYTES = 64 << 10;

    private final Set<Exchange<?, ?>> streams = ConcurrentHashMap.newKeySet();
    private final Semaphore room = new Semaphore(UNREAD_BYTES);

    void add(Exchange<?, ?> stream) {
        streams.add(stream);
    }

    void remove(Exchange<?, ?> stream) {
        streams.remove(stream);
    }

    List<Exchange<?, ?>> streams() {
        return List.copyOf(streams);
    }

    /** Returns the bytes to release once the client has the response; empty if there is no room for it. */
    OptionalInt reserve(int responseBytes) {
        int bytes = responseBytes <= SMALL_BYTES ? 0 : responseBytes;
        return room.tryAcquire(bytes) ? OptionalInt.of(bytes) : OptionalInt.empty();
    }

    void release(int bytes) {
        room.release(bytes);
    }
}

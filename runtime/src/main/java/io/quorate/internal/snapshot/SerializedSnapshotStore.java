package io.quorate.internal.snapshot;

import io.quorate.spi.SnapshotStore;
import io.quorate.spi.SnapshotStore.Draft;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/**
 * Lets several lanes call a store, one at a time. Most calls come from the lane for snapshots. The lane for exports
 * writes a frozen view. The lane of the applier writes a state that offers none, and loads snapshots.
 */
final class SerializedSnapshotStore {
    private SerializedSnapshotStore() {}

    static SnapshotStore of(SnapshotStore store) {
        return serialized(SnapshotStore.class, store, store);
    }

    /** Returns an object that holds the lock during each call. This includes the calls of the drafts that it returns. */
    private static <T> T serialized(Class<T> type, T real, Object lock) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            try {
                synchronized (lock) {
                    Object result = method.invoke(real, arguments);
                    return result instanceof Draft draft ? serialized(Draft.class, draft, lock) : result;
                }
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}

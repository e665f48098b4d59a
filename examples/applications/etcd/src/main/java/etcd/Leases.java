package etcd;

import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.LeaseRevokeResponse;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import io.quorate.api.Context;
import java.time.Duration;
import java.util.List;

/** The commands for leases. A lease is a timer that revokes it, so it survives restarts, and does not run out while the cluster is down. */
final class Leases {
    private static final long MIN_SECONDS = 2;
    private static final long MAX_SECONDS = 9_000_000_000L;

    private Leases() {}

    /** A lease, which ends when {@link Context#time} reaches {@code end}. */
    record Lease(long seconds, long end, long timer) {}

    private static long start(long id, long seconds, Keys keys, Context context) {
        Duration duration = Duration.ofSeconds(seconds);
        long timer = context.after(duration, new Revoke(id));
        keys.leases.put(id, new Lease(seconds, context.time() + duration.toMillis(), timer));
        return seconds;
    }

    record Grant(long wantedId, long seconds, long quota) implements Refusable<LeaseGrantResponse> {
        @Override
        public LeaseGrantResponse run(Keys keys, Context context) {
            Refusal.LEASE_TOO_LONG.when(seconds > MAX_SECONDS);
            Refusal.LEASE_EXISTS.when(keys.leases.containsKey(wantedId));
            Refusal.NO_SPACE.when(keys.usedBytes() + Keys.OVERHEAD > quota);
            // Unlike the index, the fencing number does not repeat after a restore.
            long id = wantedId != 0 ? wantedId : context.fencingNumber();
            while (keys.leases.containsKey(id)) {
                id += 1L << 48;
            }
            long granted = start(id, Math.max(MIN_SECONDS, seconds), keys, context);
            return LeaseGrantResponse.newBuilder()
                    .setHeader(keys.header())
                    .setID(id)
                    .setTTL(granted)
                    .build();
        }
    }

    record Renew(long id) implements Refusable<LeaseKeepAliveResponse> {
        @Override
        public LeaseKeepAliveResponse run(Keys keys, Context context) {
            LeaseKeepAliveResponse.Builder response = LeaseKeepAliveResponse.newBuilder();
            Lease lease = keys.leases.get(id);
            if (lease != null) {
                context.cancel(lease.timer);
                response.setTTL(start(id, lease.seconds, keys, context));
            }
            return response.setHeader(keys.header()).setID(id).build();
        }
    }

    record Revoke(long id) implements Refusable<LeaseRevokeResponse> {
        @Override
        public LeaseRevokeResponse run(Keys keys, Context context) {
            Refusal.LEASE_NOT_FOUND.when(!keys.leases.containsKey(id));
            context.cancel(keys.leases.remove(id).timer);
            long revision = keys.revision + 1;
            keys.keysOf(id).forEach(key -> keys.delete(key, revision));
            return LeaseRevokeResponse.newBuilder().setHeader(keys.header()).build();
        }
    }

    /** Changes nothing. It is a command only because a read cannot see the cluster's time. */
    record TimeToLive(long id, boolean withKeys) implements Refusable<LeaseTimeToLiveResponse> {
        @Override
        public LeaseTimeToLiveResponse run(Keys keys, Context context) {
            LeaseTimeToLiveResponse.Builder response =
                    LeaseTimeToLiveResponse.newBuilder().setTTL(-1);
            Lease lease = keys.leases.get(id);
            if (lease != null) {
                response.setGrantedTTL(lease.seconds)
                        .setTTL(Math.max(0, lease.end - context.time()) / 1_000)
                        .addAllKeys(withKeys ? keys.keysOf(id) : List.of());
            }
            return response.setHeader(keys.header()).setID(id).build();
        }
    }
}

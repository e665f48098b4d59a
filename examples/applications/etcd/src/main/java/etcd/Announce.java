package etcd;

import io.quorate.api.Command;
import io.quorate.api.Context;

/**
 * Records a node's URL, before the node opens its port.
 *
 * <p>If the cluster has lost writes, this command also lets the revision leap past all lost ones, and compacts the history. Watchers then
 * list again instead of keeping a stale cache. A restore shows in the cluster's name, and a first recovery in the fencing number. Only the
 * operator knows of later recoveries.
 */
record Announce(String node, String url, String cluster, int recoveries) implements Command<Keys, Void> {
    record Origin(String cluster, boolean hasLostWrites, int recoveries) {
        static final Origin NONE = new Origin("", false, 0);
    }

    @Override
    public Void apply(Keys keys, Context context) {
        Origin before = keys.origin;
        keys.origin = new Origin(
                cluster, context.fencingNumber() != context.index(), Math.max(recoveries, before.recoveries));
        if (!before.equals(Origin.NONE) && !before.equals(keys.origin)) {
            keys.revision = Math.max(keys.revision + 1, context.fencingNumber());
            new Compaction.Begin(keys.revision).run(keys, context);
        }
        keys.clientUrls.put(node, url);
        return null;
    }
}

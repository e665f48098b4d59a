package etcd;

import etcd.Keys.Position;
import io.etcd.jetcd.api.CompactionResponse;
import io.etcd.jetcd.api.KeyValue;
import io.quorate.api.Command;
import io.quorate.api.Context;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Forgets old versions. They become invisible at once, but a timer frees them in steps, so that other commands run in between. */
final class Compaction {
    static final int VERSIONS_PER_STEP = 1_000;

    private Compaction() {}

    /**
     * The state of the last compaction.
     *
     * @param revision the oldest revision that can be read
     * @param next where the next step continues
     * @param isRunning true while a timer for that step is pending
     */
    record Progress(long revision, Position next, boolean isRunning) {
        static final Progress NONE = new Progress(-1, Position.startOf(0), false);
    }

    record Begin(long revision) implements Refusable<CompactionResponse> {
        @Override
        public CompactionResponse run(Keys keys, Context context) {
            Progress last = keys.compaction;
            Refusal.COMPACTED.when(revision <= last.revision);
            Refusal.FUTURE_REVISION.when(revision > keys.revision);
            // The last compaction has kept the deletions of its own revision.
            Position next = Collections.min(List.of(last.next, Position.startOf(last.revision)));
            keys.compaction = new Progress(revision, next, true);
            if (!last.isRunning) {
                new Step().apply(keys, context);
            }
            return CompactionResponse.newBuilder().setHeader(keys.header()).build();
        }
    }

    record Step() implements Command<Keys, Void> {
        @Override
        public Void apply(Keys keys, Context context) {
            long revision = keys.compaction.revision;
            Position next = keys.compaction.next;
            for (int done = 0; done < VERSIONS_PER_STEP; done++) {
                Map.Entry<Position, KeyValue> change = keys.historyFrom(next).firstEntry();
                if (change == null || change.getKey().revision() > revision) {
                    keys.compaction = new Progress(revision, next, false);
                    return null;
                }
                Position position = change.getKey();
                keys.predecessorOf(position).ifPresent(keys::forget);
                // A watch may start at the compacted revision, and must see its deletions.
                if (Keys.isDeletion(change.getValue()) && position.revision() < revision) {
                    keys.forget(position);
                }
                next = new Position(position.revision(), position.number() + 1);
            }
            keys.compaction = new Progress(revision, next, true);
            context.after(Duration.ZERO, this);
            return null;
        }
    }
}

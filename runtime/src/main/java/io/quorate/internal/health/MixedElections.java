package io.quorate.internal.health;

import io.quorate.api.NodeId;
import io.quorate.internal.component.Component;
import io.quorate.internal.component.Note;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.logging.WarningLimiter;
import io.quorate.spi.support.Ticks;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reports nodes with another election plugin. They are not refused, because a rolling change of the plugin works. Owned by the loop. */
public final class MixedElections implements Component {
    private static final GuardedLogger LOG = new GuardedLogger(MixedElections.class);

    /** Longer than the pauses between the messages of an election. */
    private static final long MEMORY_TICKS = Ticks.ofMillis(5_000);

    private final NodeId self;
    private final WarningLimiter warnings = new WarningLimiter(LOG::warn);
    private final Map<NodeId, Long> heardAt = new TreeMap<>();
    private long now;

    public MixedElections(NodeId self) {
        this.self = self;
    }

    /** Notes messages that the election of this node does not know. */
    public void skipped(NodeId from) {
        heardAt.put(from, now);
        warnings.warn("election", () -> self + ": " + report());
    }

    @Override
    public void tick() {
        now++;
        if (!heardAt.isEmpty()) {
            heardAt.values().removeIf(last -> now - last > MEMORY_TICKS);
        }
    }

    @Override
    public Optional<Note> healthNote() {
        return Note.of("elections", heardAt.isEmpty() ? "" : report());
    }

    private String report() {
        return "the leader election of " + heardAt.keySet() + " differs from that of " + self
                + ", so the cluster may be"
                + " unable to replace its leader. Give all nodes the same quorate.leader-election, and the same release of that plugin";
    }
}

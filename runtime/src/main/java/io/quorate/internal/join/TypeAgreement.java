package io.quorate.internal.join;

import io.quorate.api.NodeId;
import io.quorate.api.StartException;
import io.quorate.internal.component.Note;
import io.quorate.internal.setup.RememberedTypes;
import io.quorate.internal.shape.Shape;
import io.quorate.internal.shape.ShapeEdits;
import io.quorate.internal.wire.RuntimeMessage.Types;
import io.quorate.spi.MalformedException;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.logging.WarningLimiter;
import io.quorate.spi.support.Ticks;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Compares the types of this release with those of the other members, and stores the types of all. If two nodes start
 * together with conflicting releases, only the release that has a quorum of its own goes on. Owned by the loop.
 */
public final class TypeAgreement {
    private static final GuardedLogger LOG = new GuardedLogger(TypeAgreement.class);
    /** Any program can invent node names. */
    private static final int MAX_NODES = 256;
    /** The time after which the members are told again, because any frame can be lost. */
    private static final int REPEAT_TICKS = Ticks.ofMillis(10_000);

    private final WarningLimiter warnings = new WarningLimiter(LOG::warn);
    private final NodeId self;
    private final Shape release;
    /** True if the directory has run this release. Then another member's shape is no better evidence than its own. */
    private final boolean isProven;

    private final int maxBytes;
    private final Consumer<byte[]> store;
    private final Consumer<Throwable> halt;
    /** The last message of each node, because most messages are repeated. */
    private final Map<NodeId, Types> heard = new TreeMap<>();
    /** The nodes with which this release conflicts, each with a text for the operator. */
    private final Map<NodeId, String> conflicts = new TreeMap<>();

    private Consumer<Shape> learner = learnt -> {};
    private Phase phase = Phase.FORMING;
    /** What the directory remembers once this replica takes part. */
    private Shape memory;

    private String storedText;
    private Types message;
    private long ticks;

    private enum Phase {
        /** Frames may still come from another cluster with the same name. */
        FORMING,
        ENTERING,
        TAKING_PART
    }

    /**
     * Creates the agreement of a release that fits its own directory.
     *
     * @param maxBytes the limit for the texts in a message
     * @param store writes a shape to the storage
     */
    public TypeAgreement(
            NodeId self, RememberedTypes types, int maxBytes, Consumer<byte[]> store, Consumer<Throwable> halt) {
        this.self = self;
        this.release = types.release();
        this.isProven = types.stored().hasRun(release);
        this.maxBytes = maxBytes;
        this.store = store;
        this.halt = halt;
        this.memory = types.stored().running(release);
        this.storedText = types.stored().text();
        this.message = limited(types.stored().sharedText(), isProven ? "" : release.sharedText());
    }

    private Types limited(String remembered, String proposed) {
        int bytes = (remembered + proposed).getBytes(StandardCharsets.UTF_8).length;
        if (bytes <= maxBytes) {
            return new Types(remembered, proposed);
        }
        warnings.warn(
                "size",
                () -> self
                        + ": other members cannot compare their types with those of this node, whose description has "
                        + bytes + " bytes; raise limits.message-bytes above that");
        return new Types("", "");
    }

    /** Sets the task that gets the remembered types whenever a member has added to them. */
    public void onLearning(Consumer<Shape> task) {
        learner = task;
    }

    /** Returns the message that tells other nodes the types of this one. */
    public Types message() {
        return message;
    }

    /** Advances time by one tick while this replica takes part. */
    public void tick(Consumer<Types> tellOthers) {
        if (++ticks % REPEAT_TICKS == 0) {
            tellOthers.accept(message);
        }
    }

    /** Begins to listen, because the directory belongs to a cluster. */
    public void enter() {
        phase = Phase.ENTERING;
    }

    /** Stores the types of this release. Before that, a release that the members refuse leaves no trace. */
    public void takePart() {
        phase = Phase.TAKING_PART;
        Map<NodeId, Types> earlier = new TreeMap<>(heard);
        heard.clear();
        earlier.forEach(this::received);
        save();
    }

    private void save() {
        message = limited(memory.sharedText(), "");
        String text = memory.text();
        if (!text.equals(storedText)) {
            storedText = text;
            store.accept(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Compares the types of another node. Halts this replica before it takes part, if it would misread their data. */
    public void received(NodeId from, Types types) {
        if (heard.size() > MAX_NODES) {
            heard.clear();
            conflicts.clear();
        }
        if (phase == Phase.FORMING || types.equals(heard.put(from, types))) {
            return;
        }
        conflicts.remove(from);
        try {
            shapeOf(types.remembered()).ifPresent(theirs -> remembered(from, theirs));
            if (phase == Phase.TAKING_PART || !isProven) {
                shapeOf(types.proposed()).ifPresent(theirs -> proposed(from, theirs));
            }
        } catch (MalformedException e) {
            warnings.warn(
                    "text", () -> self + " cannot compare its types with those of " + from + ": " + e.getMessage());
        }
    }

    /** Returns empty for the usual case, in which there is nothing to compare. */
    private Optional<Shape> shapeOf(String text) {
        return text.isEmpty() || text.equals(release.sharedText()) ? Optional.empty() : Optional.of(Shape.parse(text));
    }

    private void remembered(NodeId from, Shape theirs) {
        ShapeEdits edits = ShapeEdits.ofMember(theirs, release);
        if (edits.isEmpty()) {
            learn(theirs);
        } else if (phase == Phase.ENTERING && !isProven) {
            halt.accept(new StartException(
                    StartException.Subject.TYPES,
                    self + " does not take part, because this release of the application would misread the data of "
                            + from + ". It has applied nothing. Start the release of " + from
                            + ", or correct these edits: " + edits.line()));
        } else if (phase == Phase.TAKING_PART && !edits.areAcceptedByWriter()) {
            String text = "the release of " + self + " conflicts with the types that " + from
                    + " remembers, so answers may"
                    + " differ; stop the wrong release, and replace the directories that remember it. " + edits.line();
            conflicts.put(from, text);
            LOG.error("{}: {}", self, text);
        }
    }

    private void learn(Shape theirs) {
        if (ShapeEdits.conflicts(theirs, memory).isEmpty()) {
            memory = memory.with(theirs, release);
            learner.accept(memory);
            if (phase == Phase.TAKING_PART) {
                save();
            }
        }
    }

    /** If this replica is starting, too, neither release is known to be right. The one with a quorum of its own wins. */
    private void proposed(NodeId from, Shape theirs) {
        ShapeEdits edits = ShapeEdits.ofMember(theirs, release);
        if (!edits.isEmpty() && !edits.areAcceptedByWriter()) {
            String text = from + " starts with other types; start the same release on all nodes. " + edits.line();
            conflicts.put(from, text);
            warnings.warn("start " + from, () -> self + ": " + text);
        }
    }

    /** Forgets a node, which may return with another release. */
    public void disconnected(NodeId node) {
        heard.remove(node);
        conflicts.remove(node);
    }

    /** True if the last message of a node has conflicted with this release. */
    boolean conflictsWith(NodeId node) {
        return conflicts.containsKey(node);
    }

    /** True if a node has told its types, and they have not conflicted with this release. */
    boolean agreesWith(NodeId node) {
        return heard.containsKey(node) && !conflictsWith(node);
    }

    /** Describes a conflict for the health. */
    Optional<Note> conflict() {
        return Note.of(
                "types",
                conflicts.isEmpty() ? "" : conflicts.values().iterator().next());
    }
}

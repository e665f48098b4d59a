package io.quorate.internal.data;

import io.quorate.api.NodeId;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.util.List;

/**
 * The entry that says what an exception does to the following commands, and which processes may apply them without a verdict. It holds
 * until the next such entry, but a failed command empties its list. Logs and snapshots contain it, so its format never changes.
 *
 * <p>The first one in a log is written when all members run Quorate 0.11.0 or later, and earlier releases cannot read it. Every stored
 * form that those releases lack begins after it.
 *
 * @param processes empty unless the rule is {@link Rule#FAIL}
 */
public record Trust(Rule rule, List<NodeProcess> processes) implements SystemEntry {
    /** The longest list. Further members follow verdicts. */
    public static final int MAX_PROCESSES = 128;

    /** The rules by their stored numbers. */
    private static final List<Rule> RULES = List.of(Rule.STOP, Rule.FAIL, Rule.FAIL_AND_DROP_TIMERS);

    /** What a command that throws does. */
    public enum Rule {
        /** It degrades its replica, because the state cannot be undone. Commands need no verdicts, and the entry is not a marker. */
        STOP,

        /** It fails alone. A timer that fails stays in the state. */
        FAIL,

        /** It fails alone, and a timer that fails is removed. */
        FAIL_AND_DROP_TIMERS
    }

    /** One start of a node. {@code start} is its random id, and the name serves only the messages to operators. */
    public record NodeProcess(NodeId node, long start) {}

    public Trust {
        processes = List.copyOf(processes);
    }

    /** True if this entry also acts as a {@link Marker}. */
    public boolean isMarker() {
        return rule != Rule.STOP;
    }

    /** Returns what holds after a failed command. */
    public Trust withoutProcesses() {
        return new Trust(rule, List.of());
    }

    public byte[] encode() {
        return SystemEntry.withLength(TRUST, this::write);
    }

    public WireOutput write(WireOutput out) {
        return out.number(RULES.indexOf(rule))
                .list(processes, (one, to) -> to.node(one.node).bits(one.start));
    }

    public static Trust read(WireInput in) {
        return new Trust(
                RULES.get(in.number(RULES.size() - 1)),
                in.list(MAX_PROCESSES, from -> new NodeProcess(from.node(), from.bits())));
    }
}

package io.quorate.internal.setup;

import java.util.List;
import java.util.Optional;

/**
 * How a node finds its cluster, and who changes the members.
 *
 * @param join addresses at which some member may listen, {@code host:port}
 * @param autopilot empty if only operators change the members
 */
public record MemberSettings(List<String> join, Optional<AutopilotSettings> autopilot) {
    public static final MemberSettings BY_HAND = new MemberSettings(List.of(), Optional.empty());

    /** Copies the list. */
    public MemberSettings {
        join = List.copyOf(join);
    }
}

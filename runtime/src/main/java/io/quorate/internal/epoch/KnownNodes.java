package io.quorate.internal.epoch;

import io.quorate.api.Member;
import java.util.List;

/**
 * The nodes in the configurations that a replica knows. A name can stand in several lists, for different directories.
 *
 * @param announced the members of a decided configuration that another node has announced, and that the log lacks
 * @param members the members of the newest configuration that the core uses
 * @param former the members of earlier configurations, the newest first
 * @param needsFormer true if this replica cannot take part without them: it lacks their entries, or their consent
 */
public record KnownNodes(List<Member> announced, List<Member> members, List<Member> former, boolean needsFormer) {
    public static final KnownNodes NONE = new KnownNodes(List.of(), List.of(), List.of(), false);
}

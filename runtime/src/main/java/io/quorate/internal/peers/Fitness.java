package io.quorate.internal.peers;

import io.quorate.api.Member;
import io.quorate.internal.peers.Usability.Use;

/** What a membership change asks {@link Usability} about a member, which may be this node. */
public interface Fitness {
    /** Returns what the member is good for. */
    Use of(Member member);

    /** Returns the same for a member that must have applied an index. That also proves a new process, without the usual wait. */
    Use of(Member member, long index);

    /** True if the member is connected, and has the entries that were decided a few seconds ago. It can then help to decide. */
    boolean hasLog(Member member);

    /** True if the member says that only a restart can make it serve. */
    boolean isDegraded(Member member);

    /** Returns the last entry that the member has applied, while it works off a backlog; otherwise 0. */
    long replayed(Member member);

    /** Returns why a member is neither usable nor recovering, and the remedy, as words that follow "because". */
    String trouble(Member member);
}

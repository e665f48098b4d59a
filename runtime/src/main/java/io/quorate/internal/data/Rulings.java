package io.quorate.internal.data;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What later entries of the log say about some earlier ones. Any thread may use it.
 *
 * @param verdicts by the index of their subjects
 * @param dropped the indexes in all {@link SystemEntry.Drop}s
 */
public record Rulings(Map<Long, SystemEntry.Verdict> verdicts, List<SystemEntry.Refusal> refusals, Set<Long> dropped) {
    public static final Rulings NONE = new Rulings(Map.of(), List.of());

    public Rulings(Map<Long, SystemEntry.Verdict> verdicts, List<SystemEntry.Refusal> refusals) {
        this(verdicts, refusals, Set.of());
    }

    /** True if the leader has dropped the command at an index. */
    public boolean drops(long index) {
        return !dropped.isEmpty() && dropped.contains(index);
    }

    /** True if one of the entries has failed. */
    public boolean hasFailure() {
        for (SystemEntry.Verdict verdict : verdicts.values()) {
            if (verdict.failure().isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** True if the leader has refused the command of a caller at an index. */
    public boolean refuses(long index, Caller caller) {
        return refusals.stream()
                .anyMatch(one -> one.first() <= index
                        && index <= one.last()
                        && one.caller().equals(caller));
    }
}

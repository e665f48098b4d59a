package io.quorate.internal.data;

import java.util.List;
import java.util.Map;

/**
 * What later entries of the log say about some earlier ones. Any thread may use it.
 *
 * @param verdicts by the index of their subjects
 */
public record Rulings(Map<Long, SystemEntry.Verdict> verdicts, List<SystemEntry.Refusal> refusals) {
    public static final Rulings NONE = new Rulings(Map.of(), List.of());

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

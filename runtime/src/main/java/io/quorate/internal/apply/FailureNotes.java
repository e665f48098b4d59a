package io.quorate.internal.apply;

import io.quorate.internal.state.ApplyFailure;
import io.quorate.internal.state.Failures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tells operators which entries have failed. Owned by the loop. */
public final class FailureNotes {
    private volatile Failures failures = Failures.NONE;

    public void applied(AppliedChunk chunk) {
        failures = chunk.failures();
    }

    /** Returns the number of entries that the cluster has skipped. Any thread may call this. */
    public long count() {
        return failures.count();
    }

    /** Returns the notes for the status of a replica that may be degraded. */
    public List<String> notes(Optional<ApplyFailure> degraded) {
        List<String> notes = new ArrayList<>();
        degraded.filter(failure -> !failure.values().isEmpty())
                .ifPresent(failure -> notes.add("the entry at index " + failure.index() + " is " + failure.values()));
        failures.command()
                .ifPresent(last ->
                        notes.add("entries that have failed alone: " + failures.count() + ". The last command was "
                                + last.text() + ". The log of a node that has tried it has the stack trace"));
        return notes;
    }
}

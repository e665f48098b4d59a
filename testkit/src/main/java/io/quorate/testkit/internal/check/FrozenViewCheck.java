package io.quorate.testkit.internal.check;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.testkit.internal.check.MachineCopy.Effect;
import io.quorate.testkit.internal.check.MachineCopy.Entry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Checks that a snapshot is unaffected by the commands that a replica applies while it writes the snapshot. */
final class FrozenViewCheck extends SequenceCheck {
    FrozenViewCheck(CheckedRun<?> run) {
        super(run, Optional.empty());
    }

    @Override
    Optional<String> violation(Sequence sequence) {
        boolean isOwnFormat = running.machine.snapshots().isPresent();
        if (!(isOwnFormat || running.machine.replacesValues()) || !replay(running, sequence.before())) {
            return Optional.empty();
        }
        for (Entry entry : sequence.after()) {
            Optional<ByteBuffer> expected = saveView(() -> true);
            Optional<ByteBuffer> written = saveView(() -> running.attempt(entry).isEmpty());
            if (expected.isEmpty() || written.isEmpty()) {
                break;
            } else if (!expected.equals(written)) {
                return Optional.of(name(entry) + " changes a value in place"
                        + Differences.namesOfFields(fields(expected.get()), fields(written.get()))
                        + ". A snapshot that began earlier contains this change, so a restart applies it twice.\n"
                        + (isOwnFormat
                                ? "Let SnapshotFormat.freeze copy this value, or return no view."
                                : "Replace the value with a changed copy, or remove replacingValues()."));
            }
        }
        return Optional.empty();
    }

    /** Freezes the state, takes a step, and then writes the view. Empty if there is no view, or if the step returns false. */
    private Optional<ByteBuffer> saveView(Supplier<Boolean> step) {
        Optional<Frozen> frozen = running.application.freeze();
        if (frozen.isEmpty()) {
            return Optional.empty();
        }
        try (Frozen view = frozen.get()) {
            if (!step.get()) {
                return Optional.empty();
            }
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            view.save(bytes);
            return Optional.of(ByteBuffer.wrap(bytes.toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Map<String, String> fields(ByteBuffer snapshot) {
        running.restart(new Effect(ByteBuffer.allocate(0), snapshot, Map.of(), 0, running.version(), snapshot));
        return Texts.ofStoredFields(running);
    }
}

package io.quorate.testkit.internal.check;

import io.quorate.testkit.internal.check.MachineCopy.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A property that must hold for every sequence of commands. Out of order, a command may throw, which ends the sequence. */
abstract class SequenceCheck {
    private static final int SHOWN_STEPS = 20;

    final MachineCopy<?> running;
    private final int version;
    private final Optional<String> point;

    /**
     * Creates a check with a copy of its own.
     *
     * @param point what happens between the two halves of a sequence, if that matters for a failure
     */
    SequenceCheck(CheckedRun<?> run, Optional<String> point) {
        this.running = new MachineCopy<>(run.machine);
        this.version = run.firstVersion();
        this.point = point;
    }

    /** Describes how a sequence violates the property; empty if it does not. */
    abstract Optional<String> violation(Sequence sequence);

    /** Fails with the shortest violating part of a sequence that it can find. */
    final void check(Sequence sequence) {
        violation(sequence).ifPresent(found -> {
            Sequence shortest = sequence.shrink(shorter -> violation(shorter).isPresent());
            throw failure(violation(shortest).orElse(found), shortest);
        });
    }

    final AssertionError failure(String violation, Sequence sequence) {
        return new AssertionError(violation + "\nThis sequence shows it: " + text(sequence));
    }

    /** Applies entries to an empty state. Returns false if one of them throws. */
    final boolean replay(MachineCopy<?> copy, List<Entry> entries) {
        copy.reset(version);
        return entries.stream().allMatch(entry -> copy.attempt(entry).isEmpty());
    }

    final String name(Entry entry) {
        return entry.command().isEmpty()
                ? "the switch to the newest version"
                : Texts.part(running.command(entry).toString(), 0);
    }

    private String text(Sequence sequence) {
        List<String> steps =
                new ArrayList<>(sequence.all().stream().map(this::name).toList());
        point.ifPresent(step -> steps.add(sequence.before().size(), step));
        int hidden = Math.max(0, steps.size() - SHOWN_STEPS);
        return (hidden > 0 ? hidden + " earlier steps, " : "") + String.join(", ", steps.subList(hidden, steps.size()));
    }
}

package io.quorate.testkit.internal.check;

import java.util.List;
import java.util.Optional;

/** Fails on the certain mistakes among those of which a node warns. */
final class SurveyCheck extends SequenceCheck {
    private SurveyCheck(CheckedRun<?> run) {
        super(run, Optional.empty());
    }

    static void checkGivenOrder(CheckedRun<?> run) {
        run.mistake().ifPresent(found -> fail(run, new Sequence(run.upTo(found.index()), List.of()), found.text()));
    }

    /** Fails with a mistake that a sequence has shown. A change of an object outside the state may not be repeatable. */
    static void fail(CheckedRun<?> run, Sequence sequence, String mistake) {
        if (sequence.size() == 0 || !run.restarted.canReset()) {
            throw new AssertionError(mistake);
        }
        SurveyCheck check = new SurveyCheck(run);
        check.check(sequence);
        throw check.failure(mistake, sequence);
    }

    /** Needs a new copy, because a survey reports each mistake only once. */
    @Override
    Optional<String> violation(Sequence sequence) {
        try (MachineCopy<?> copy = new MachineCopy<>(running.machine)) {
            copy.startSurvey();
            return replay(copy, sequence.all()) ? copy.mistake().map(MachineCopy.Finding::text) : Optional.empty();
        }
    }
}

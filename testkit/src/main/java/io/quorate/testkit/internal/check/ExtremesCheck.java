package io.quorate.testkit.internal.check;

import io.quorate.api.Command;
import io.quorate.api.StateMachine;
import java.util.ArrayList;
import java.util.List;

/** Finds commands that throw for {@link ExtremeValues}. */
public final class ExtremesCheck {
    private ExtremesCheck() {}

    /** Implements {@code StateMachineCheck.extremes}. */
    public static void run(StateMachine<?> machine, List<? extends Command<?, ?>> commands) {
        try (MachineCopy<?> restarted = new MachineCopy<>(machine)) {
            apply(restarted, commands);
            for (int i = 0; i < commands.size(); i++) {
                for (Command<?, ?> extreme : ExtremeValues.of(commands.get(i), restarted.application.commands())) {
                    List<Command<?, ?>> changed = new ArrayList<>(commands);
                    changed.set(i, extreme);
                    changed.add(i, extreme);
                    survive(
                            restarted,
                            changed,
                            "Command " + (i + 1) + " was replaced by " + Texts.part(extreme.toString(), 0));
                }
            }
        }
    }

    private static CheckedRun<?> apply(MachineCopy<?> restarted, List<? extends Command<?, ?>> commands) {
        return new CheckedRun<>(restarted, CheckedHistory.newest(restarted.machine, commands.size()), commands);
    }

    private static void survive(MachineCopy<?> restarted, List<Command<?, ?>> commands, String change) {
        try {
            CheckedRun<?> run = apply(restarted, commands);
            restarted.restart(run.effect(run.log().size()));
            if (run.machine.store().isPresent()) {
                repeatOnTrial(run);
            }
        } catch (AssertionError | RuntimeException | OutOfMemoryError | StackOverflowError e) {
            throw new AssertionError(
                    change + ", and applied twice. Then: " + (e instanceof AssertionError ? e.getMessage() : e)
                            + "\nIf the value is never valid, refuse it in the constructor of the record.",
                    e);
        }
    }

    /** Finds the values that a store refuses on trial, and otherwise changes silently. */
    private static void repeatOnTrial(CheckedRun<?> run) {
        try (MachineCopy<?> copy = new MachineCopy<>(run.machine)) {
            copy.begin(run.firstVersion());
            copy.application.stored().orElseThrow().store().onTrial(true);
            for (MachineCopy.Entry entry : run.log()) {
                copy.attempt(entry).ifPresent(refusal -> {
                    throw new AssertionError(
                            run.name(entry) + " passes a value that the database cannot keep: " + refusal, refusal);
                });
            }
        }
    }
}

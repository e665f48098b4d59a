package io.quorate.testkit.internal.check;

import io.quorate.api.StateMachine;
import io.quorate.testkit.internal.check.MachineCopy.Effect;
import io.quorate.testkit.internal.check.MachineCopy.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that commands have the same effects on other replicas, which have other hash codes, clocks and static fields. */
final class ReplicaCheck {
    /** With two keys, every second copy has another order. */
    private static final int COPIES = 8;

    private final StateMachine<?> machine;
    private final OutsideDataCheck<?> outside;
    private final List<StateMachine<?>> reloaded = new ArrayList<>();

    ReplicaCheck(StateMachine<?> machine, OutsideDataCheck<?> outside) {
        this.machine = machine;
        this.outside = outside;
        for (int i = 1; i < COPIES; i++) {
            ReloadedMachine.of(machine).ifPresent(reloaded::add);
        }
    }

    /** Applies everything again, as other replicas do. */
    void checkGivenOrder(CheckedRun<?> run) {
        long began = System.currentTimeMillis();
        while (System.currentTimeMillis() <= began) {
            Thread.onSpinWait(); // Otherwise, the other copies could read the same time.
        }
        for (int i = 0; i < COPIES; i++) {
            boolean isReloaded = i > 0 && i <= reloaded.size() && ReloadedMachine.isExact(machine);
            StateMachine<?> other = isReloaded ? reloaded.get(i - 1) : machine;
            try (MachineCopy<?> copy = new MachineCopy<>(other)) {
                Effect first = run.guarded(copy, Entry.BEGINNING, () -> copy.begin(run.firstVersion()));
                if (!machine.migrations().isEmpty()) {
                    compare(run, Entry.BEGINNING, first);
                }
                run.log().forEach(entry -> compare(run, entry, copy.apply(entry)));
            }
        }
    }

    private void compare(CheckedRun<?> run, Entry entry, Effect effect) {
        Effect expected = run.effect(entry.index());
        if (!effect.agreesWith(expected)) {
            throw new AssertionError(run.name(entry) + differs(run, entry, expected, effect));
        }
    }

    private String differs(CheckedRun<?> run, Entry entry, Effect one, Effect other) {
        return " has another effect on another replica."
                + new Differences(run.restarted).between(entry, one, other, Differences.VALUES) + outside.causes();
    }

    /** Compares copies with reloaded classes among themselves, because they need not be exact copies of the application. */
    void checkOtherProcesses(CheckedRun<?> run, List<Entry> entries) {
        if (reloaded.isEmpty()) {
            return;
        }
        new OtherProcesses(run, false).check(new Sequence(List.of(), entries));
        if (!outside.causes().isEmpty()) {
            SequenceCheck restarts = new OtherProcesses(run, true);
            for (int point = 1; point <= entries.size() / 2; point++) {
                restarts.check(new Sequence(entries.subList(0, point), entries.subList(point, entries.size())));
            }
        }
    }

    /** Hands a snapshot from one process to the others, and applies the remaining commands in all of them. */
    private final class OtherProcesses extends SequenceCheck {
        private final CheckedRun<?> run;
        private final boolean needsFreshStatics;

        OtherProcesses(CheckedRun<?> run, boolean needsFreshStatics) {
            super(
                    run,
                    needsFreshStatics ? Optional.of("a restart from a snapshot in a new process") : Optional.empty());
            this.run = run;
            this.needsFreshStatics = needsFreshStatics;
        }

        @Override
        Optional<String> violation(Sequence sequence) {
            try {
                Stream<StateMachine<?>> machines = needsFreshStatics
                        ? Stream.of(machine, machine).flatMap(original -> ReloadedMachine.of(original).stream())
                        : reloaded.stream();
                return compareCopies(
                        machines.<MachineCopy<?>>map(MachineCopy::new).toList(), sequence);
            } catch (RuntimeException | AssertionError | LinkageError e) {
                return Optional.empty(); // A command throws out of order, or a value cannot pass between class loaders.
            }
        }

        private Optional<String> compareCopies(List<MachineCopy<?>> copies, Sequence sequence) {
            MachineCopy<?> first = copies.get(0);
            if (!replay(first, sequence.before())) {
                return Optional.empty();
            }
            Effect snapshot = first.effect();
            copies.forEach(copy -> copy.restart(snapshot));
            for (Entry entry : sequence.after()) {
                List<Effect> effects =
                        copies.stream().map(copy -> copy.apply(entry)).toList();
                for (Effect other : effects) {
                    if (!other.agreesWith(effects.get(0))) {
                        return Optional.of(name(entry) + differs(run, entry, effects.get(0), other));
                    }
                }
            }
            return Optional.empty();
        }
    }
}

package io.quorate.testkit.internal.check;

import io.quorate.testkit.internal.check.LoadedObjects.Split;
import io.quorate.testkit.internal.check.MachineCopy.Effect;
import io.quorate.testkit.internal.check.MachineCopy.Entry;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks that commands have the same effects on a replica that has restarted from a snapshot. */
final class RestartCheck extends SequenceCheck {
    private static final String DIFFERS = " has another effect after a restart from a snapshot.";
    private static final int MAX_WATCHED = 1_000;

    private final MachineCopy<?> restarted;
    private final Differences differences;

    RestartCheck(CheckedRun<?> run) {
        super(run, Optional.of("a restart from a snapshot"));
        restarted = run.restarted;
        differences = new Differences(restarted);
    }

    /** Applies each of the given commands after a restart. This also works for a store. */
    static void checkGivenOrder(CheckedRun<?> run) {
        MachineCopy<?> restarted = run.restarted;
        for (Entry entry : run.log()) {
            restarted.restart(run.effect(entry.index() - 1));
            Effect effect = applyAsExpected(run, entry);
            Effect again = run.guarded(restarted, entry, () -> {
                restarted.restart(effect);
                return restarted.effect();
            });
            if (!again.state().equals(effect.state())) {
                throw new AssertionError(
                        "The snapshot after " + run.name(entry) + " has other bytes when it is loaded and saved again."
                                + changeByLoad(run, entry)
                                + "\nThe snapshot format must write all values in a fixed order. Codecs, mappings, record constructors and"
                                + " @AfterLoad methods must not change stored values.");
            }
        }
    }

    private static Effect applyAsExpected(CheckedRun<?> run, Entry entry) {
        Effect expected = run.effect(entry.index());
        try {
            Effect effect = run.restarted.apply(entry);
            if (!effect.agreesWith(expected)) {
                throw new AssertionError(run.name(entry)
                        + DIFFERS
                        + new Differences(run.restarted).between(entry, expected, effect, RestartCauses.UNKNOWN));
            }
            return effect;
        } catch (AssertionError | RuntimeException e) {
            if (run.restarted.canReset() && entry.command().isPresent()) {
                new RestartCheck(run).check(new Sequence(run.upTo(entry.index() - 1), List.of(entry)));
            }
            throw e;
        }
    }

    private static String changeByLoad(CheckedRun<?> run, Entry entry) {
        if (!run.restarted.canReset()) {
            return "";
        }
        RestartCheck check = new RestartCheck(run);
        check.replay(check.running, run.upTo(entry.index()));
        return Differences.ofFields(Texts.ofStoredFields(check.running), Texts.ofStoredFields(run.restarted), "")
                .orElse("");
    }

    @Override
    Optional<String> violation(Sequence sequence) {
        try {
            if (!restartAfter(sequence.before())) {
                return Optional.empty();
            }
            for (Entry entry : sequence.after()) {
                Optional<Throwable> thrown = running.attempt(entry);
                Optional<Throwable> thrownAfterRestart = restarted.attempt(entry);
                if (thrown.isPresent() != thrownAfterRestart.isPresent()) {
                    return Optional.of(onlyOneThrows(sequence, entry, thrown, thrownAfterRestart));
                } else if (thrown.isPresent()) {
                    break;
                }
                Effect one = running.effect();
                Effect other = restarted.effect();
                if (!one.agreesWith(other)) {
                    return Optional.of(
                            name(entry) + DIFFERS + differences.between(entry, one, other, "") + causes(sequence));
                }
            }
            return Optional.empty();
        } catch (SnapshotFailure e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Returns a warning for each shared collection that one of the entries changes, and that a snapshot would have split. */
    Set<String> splitsThatChange(List<Entry> entries, VisibleContent content) {
        Set<String> warnings = new TreeSet<>();
        replay(running, List.of());
        for (Entry entry : entries) {
            restarted.restart(running.effect());
            List<Split> splits = new LoadedObjects(running, restarted)
                    .splits.stream()
                            .filter(split -> LoadedObjects.isContainer(split.object()))
                            .limit(MAX_WATCHED)
                            .toList();
            List<String> before =
                    splits.stream().map(split -> content.of(split.object())).toList();
            if (running.attempt(entry).isPresent()) {
                break;
            }
            for (int k = 0; k < splits.size(); k++) {
                if (!content.of(splits.get(k).object()).equals(before.get(k))) {
                    warnings.add("commands change a shared collection or array. "
                            + splits.get(k).text());
                }
            }
        }
        return warnings;
    }

    private boolean restartAfter(List<Entry> entries) {
        boolean isPossible = replay(running, entries);
        if (isPossible) {
            restarted.restart(running.effect());
        }
        return isPossible;
    }

    private String onlyOneThrows(
            Sequence sequence, Entry entry, Optional<Throwable> without, Optional<Throwable> with) {
        Throwable thrown = without.or(() -> with).orElseThrow();
        return name(entry) + DIFFERS + "\nIt throws " + thrown + ", but only on the replica that has "
                + (with.isPresent() ? "restarted." : "not restarted.")
                + causes(sequence);
    }

    private String causes(Sequence sequence) {
        restartAfter(sequence.before());
        return RestartCauses.of(running, restarted);
    }
}

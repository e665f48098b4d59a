package io.quorate.testkit.internal.check;

import io.quorate.api.Query;
import io.quorate.testkit.internal.check.MachineCopy.Effect;
import io.quorate.testkit.internal.check.MachineCopy.Entry;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Checks that a read changes nothing, returns no part of the state, and has the same answer after a restart. */
final class ReadCheck<S> {
    private static final String INDEX =
            "\nThe read uses something that the snapshot lacks: rebuild transient fields in a method with @AfterLoad.";

    private final CheckedRun<S> run;
    private final MachineCopy<S> restarted;
    private final String name;
    private final Function<? super S, ?> read;

    ReadCheck(CheckedRun<S> run, String name, Function<? super S, ?> read) {
        this.run = run;
        this.restarted = run.restarted;
        this.name = name;
        this.read = read;
    }

    void check() {
        readAfterRestarts();
        compareAnswers();
    }

    /** Two copies that never restart show if the text of an answer can be compared at all. */
    private void compareAnswers() {
        try (MachineCopy<S> running = new MachineCopy<>(run.machine);
                MachineCopy<S> other = new MachineCopy<>(run.machine)) {
            running.begin(run.firstVersion());
            other.begin(run.firstVersion());
            for (Entry entry : run.log()) {
                restarted.restart(running.apply(entry));
                other.apply(entry);
                if (!isReadable(entry)) {
                    continue;
                }
                String expected = Texts.of(running.application.ask(read));
                String answer = Texts.of(restarted.application.ask(read));
                if (!answer.equals(expected)
                        && Texts.of(other.application.ask(read)).equals(expected)) {
                    throw new AssertionError(
                            name + " has another answer after " + run.name(entry) + " and a restart from a snapshot."
                                    + Differences.ofTexts("The answer", expected, answer, INDEX)
                                    + RestartCauses.changed(running, restarted));
                }
            }
        }
    }

    /** A read may need the newest schema. */
    private boolean isReadable(Entry entry) {
        return run.effect(entry.index()).version() == run.machine.version();
    }

    private Object askAfter(Entry entry) {
        try {
            return restarted.application.ask(read);
        } catch (RuntimeException e) {
            throw new AssertionError(name + " throws after " + run.name(entry) + ": " + e, e);
        }
    }

    private void readAfterRestarts() {
        for (Entry entry : run.log().stream().filter(this::isReadable).toList()) {
            restarted.restart(run.effect(entry.index()));
            Object answer = askAfter(entry);
            checkUnchanged(entry);
            KeptResultsCheck.checkIsCopy(
                    restarted, () -> "The answer of " + name + " after " + run.name(entry), answer);
        }
    }

    private void checkUnchanged(Entry entry) {
        Effect effect = run.effect(entry.index());
        if (!restarted.state().equals(effect.state())) {
            Map<String, String> changed = Texts.ofStoredFields(restarted);
            restarted.restart(effect);
            throw new AssertionError(
                    name + " changes the state after " + run.name(entry)
                            + Differences.namesOfFields(Texts.ofStoredFields(restarted), changed) + "."
                            + "\nThe other replicas would not have this change. Use a command instead. In a map with access order, even get is a change.");
        }
    }

    /** Checks that sample queries leave the last state as it is. They may throw, because their values are guessed. */
    static <S> void checkQueries(CheckedRun<S> run, List<Query<?, ?>> queries) {
        if (queries.isEmpty() || run.log().isEmpty()) {
            return;
        }
        Entry last = run.log().get(run.log().size() - 1);
        run.restarted.restart(run.effect(last.index()));
        for (Query<?, ?> query : queries) {
            String name = "The query " + query;
            try {
                run.restarted.application.answer(query);
            } catch (RuntimeException e) {
                if (String.valueOf(e.getMessage()).startsWith("a read has changed")) {
                    throw new AssertionError(name + " throws after " + run.name(last) + ": " + e, e);
                }
            }
            new ReadCheck<>(run, name, state -> null).checkUnchanged(last);
        }
    }
}
